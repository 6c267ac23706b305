import { JsonMap, stringify } from "@iarna/toml";
import { GENERATED, systemdUnit } from "../machine/files/formats";
import { escapeReferences } from "../machine/files/reference-escapes";
import { MachineFile, MachineFragment, MachineRole } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { sandbox } from "../machine/services/sandbox";
import { certificateFiles, serviceSubject } from "../mesos/security/certificate-fragments";
import { InstalledTelegraf } from "../packages/telegraf-packages";
import { ALARM_METRICS, CAPACITY_METRICS, healthMeasurement, MetricsModel, TEAM_TAG } from "./mesos-metrics-model";

export const SERVICE = "telegraf";
export const USER = "telegraf";

const HOME = "/etc/telegraf";
const CONFIGURATION = `${HOME}/telegraf.conf`;

/** Telegraf reads all files in this directory. */
export const DIRECTORY = `${HOME}/telegraf.d`;

/** CA certificates that verify the daemons. */
export const CA_FILE = `${HOME}/ca.pem`;

/** Contains one file for each secret, with its name. */
export const SECRETS = `${HOME}/secrets`;

/** Telegraf passes the metrics of this measurement to Prometheus with their original names. */
export const UNCHANGED_NAMES = "prometheus";

const TLS_FILES = certificateFiles(SERVICE);

/** Telegraf on the machines of one group. */
export interface Collector {
  readonly model: MetricsModel;
  readonly installed: InstalledTelegraf;
  /** AWS region, if these machines send metrics to CloudWatch. */
  readonly region?: string;
  /** URL of the proxy for CloudWatch. Inputs never use it. */
  readonly proxy?: string;
  /** Whether these machines have metrics for alarms. */
  readonly alarmed: boolean;
  /** Whether these machines count the failures of teams. The outputs of other machines omit that tag, so a team does not update them. */
  readonly hasTeams?: boolean;
}

/** Telegraf and its outputs. Other roles add its inputs. */
export function telegrafRole(name: string, os: OperatingSystem, collector: Collector): MachineRole {
  return { name, configure: (machine) => configure(os, collector, machine) };
}

function configure(os: OperatingSystem, collector: Collector, machine: MachineFacts): MachineFragment {
  const { hostname, shared } = machine;
  const { program, ...software } = collector.installed;
  const { ca, discovery, interval, prometheus } = collector.model;
  const certificate = discovery?.certificates?._of(serviceSubject(os, SERVICE, USER), machine);
  return {
    ...software,
    users: [{ name: USER, home: HOME }],
    directories: [{ path: DIRECTORY, mode: "0755", owner: "root", purge: true }],
    files: [
      tomlFile(CONFIGURATION, {
        // Auto Scaling tags only new instances. With the name in a file, a pool renews its machines when their tags change.
        global_tags: (shared ?? discovery) && { pool: shared?.name, cluster_name: discovery?.clusterName },
        agent: {
          hostname,
          interval: `${interval}s`,
          flush_interval: `${interval}s`,
          // Machines must not all send at the same time.
          flush_jitter: `${Math.floor(interval / 5)}s`,
        },
      }),
      tomlFile(`${DIRECTORY}/outputs.conf`, { outputs: outputs(collector, shared === undefined ? "host" : "pool") }),
      ...(ca === undefined ? [] : [{ path: CA_FILE, content: ca }]),
    ],
    // The inputs that need the CA declare its file.
    ...(certificate && { secretFiles: certificate.secretFiles?.filter(({ path }) => path !== TLS_FILES.authority) }),
    units: [{ name: `${SERVICE}.service`, content: unit(os, program) }],
    services: [{ name: SERVICE, state: "started" }],
    ports: prometheus === undefined ? [] : [{ port: prometheus.port, what: "Telegraf for Prometheus" }],
  };
}

type InputOptions = Readonly<Record<string, unknown>> & { readonly tags?: object };

/**
 * Returns the file of one input. Its metrics get the tag `cluster`, and undefined options are omitted.
 *
 * @param tables further tables of the file
 */
export function inputFile(
  { cluster }: MetricsModel,
  name: string,
  plugin: string,
  options: InputOptions,
  tables = {},
): MachineFile {
  return tomlFile(`${DIRECTORY}/${name}.conf`, {
    ...tables,
    inputs: { [plugin]: [{ ...options, tags: { cluster, ...options.tags } }] },
  });
}

function tomlFile(path: string, document: object): MachineFile {
  // The serializer rejects undefined values.
  const plain = JSON.parse(JSON.stringify(document)) as JsonMap;
  return { path, content: `# ${GENERATED}\n${escapeReferences(stringify(plain), "json")}` };
}

/** @param source the tag that tells machines apart in CloudWatch, which charges for every host name that an Auto Scaling group has had */
function outputs({ model, region, alarmed, proxy, hasTeams }: Collector, source: "host" | "pool"): object {
  const { graphites, prometheus, cloudWatch, discovery, interval } = model;
  const teamTags = hasTeams === true ? [TEAM_TAG] : [];
  const forAlarms = [
    ...Object.values(ALARM_METRICS),
    ...(model.alarms?.dashboard === true ? Object.values(CAPACITY_METRICS) : []),
  ];
  const outputsByPlugin: Record<string, object[]> = {
    graphite: graphites.map(({ to, port, prefix }) => ({
      servers: [`${to.host}:${port}`],
      prefix,
      // The default template includes the state of a member, so names would change with the leader.
      template: ["host", "measurement", ...teamTags, "field"].join("."),
      // All disks of a machine would have one name, and so would all series of a metric of Traefik.
      namedrop: discovery === undefined ? model.alarms && ["disk"] : ["disk", UNCHANGED_NAMES],
    })),
    prometheus_client: [prometheus ?? []].flat().map(({ port }) => ({
      listen: `:${port}`,
      metric_version: 2,
      // Drop the metrics of a stopped daemon after three collections.
      expiration_interval: `${3 * interval}s`,
      string_as_label: false,
      ...(discovery?.certificates && { tls_cert: TLS_FILES.certificate, tls_key: TLS_FILES.key }),
    })),
    cloudwatch:
      region === undefined || cloudWatch === undefined
        ? []
        : cloudWatchOutputs(cloudWatch, region, alarmed ? forAlarms : [], { common: ["cluster", ...teamTags], source }, proxy),
  };
  return Object.fromEntries(Object.entries(outputsByPlugin).filter(([, tables]) => tables.length > 0));
}

/** Metrics for alarms have no dimension for the machine: the maximum of all members is the value of the leader. */
function cloudWatchOutputs(
  to: NonNullable<MetricsModel["cloudWatch"]>,
  region: string,
  alarmMetrics: readonly string[],
  tags: { readonly common: readonly string[]; readonly source: string },
  proxy?: string,
): object[] {
  const { namespace, metrics } = to;
  const output = { region, namespace, http_proxy_url: proxy };
  const forAlarms = {
    namepass: ["mesos", "zookeeper", "disk", healthMeasurement("*")],
    fieldinclude: alarmMetrics,
    taginclude: tags.common,
  };
  return [
    ...(alarmMetrics.length === 0 ? [] : [{ ...output, ...forAlarms }]),
    ...(metrics.length === 0 ? [] : [{ ...output, fieldinclude: metrics, taginclude: [...tags.common, tags.source] }]),
  ];
}

function unit(os: OperatingSystem, program: string): string {
  return systemdUnit({
    Unit: {
      Description: "Metrics of this machine's daemons (Telegraf)",
      Documentation: "https://docs.influxdata.com/telegraf/v1/",
      After: "network-online.target",
      Wants: "network-online.target",
    },
    Service: {
      User: USER,
      ExecStart: `${program} --config ${CONFIGURATION} --config-directory ${DIRECTORY}`,
      Restart: "always",
      RestartSec: 5,
      // Telegraf locks memory pages with secrets.
      LimitMEMLOCK: 8 * 1024 * 1024,
      ...sandbox(os),
    },
    Install: { WantedBy: "multi-user.target" },
  });
}
