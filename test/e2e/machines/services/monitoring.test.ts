/** @needs MESOS_DEBS DCOS_INSTALLER TELEGRAF */
import { ChildProcess, execFile, spawn } from "child_process";
import { openSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import {
  ClusterSecurity,
  Duration,
  MachineImage,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MesosPackages,
  MetricsDestination,
  NodeGroup,
  OperatingSystem,
  Size,
  TelegrafPackages,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { connect, trust } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { Download, FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { generateSecrets } from "../../../support/aws/generate-secrets";
import { newNetwork } from "../../../support/cluster";
import { eventually } from "../../../support/eventually";
import {
  Bench,
  buildPackagesLayer,
  describeMachines,
  Machine,
  vendorRepository,
  VendorRepository,
} from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { plannedObjects } from "../../../support/plan/planned-objects";
import { plannedRoles } from "../../../support/plan/planned-roles";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import {
  configurePrometheus,
  Ec2Instance,
  grafanaPanels,
  plannedInstances,
  prometheusProgram,
  WITHOUT_PROXY,
} from "../../../support/services/prometheus";
import { realTraefikRelease } from "../../../support/services/real-traefik";
import { temporaryFolder } from "../../../support/tools";
import { benchStack } from "../bench-stack";
import { printFigure } from "../figures";
import { useRealInstaller } from "../platform/real-installer";
import { awsCertificate, DOMAIN } from "../security/closed-cluster";
import { mirror } from "../software/mirror";
import { Worker, WORKERS } from "../topologies/worker";
import { packTelegraf } from "./real-telegraf";

const CLUSTER = "production";

/** A hardened cluster with one machine of each kind: a voter with Marathon, a Traefik, and an agent with `scaling`. */
function monitoredStack(vendor: VendorRepository, dcosInstallerUrl: string, traefik: Download) {
  const stack = benchStack({ operatingSystem: OperatingSystem.DEBIAN_12, image: MachineImage.ami("ami-1") });
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const repository = mirror(vendor);
  const packages = MesosPackages.clusterd({ repository });
  const nodes = new NodeGroup(stack, "Node", { network, size: 1, instanceType: "m6i.2xlarge" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
  const security = ClusterSecurity.closed({ parameters: "/c" });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security });
  const marathon = new MarathonService(stack, "Marathon", { masters, dcosInstallerUrl, heapSize: Size.mebibytes(256) });
  new MesosMetrics(stack, "Metrics", {
    masters,
    marathons: [marathon],
    interval: Duration.seconds(10),
    packages: TelegrafPackages.repository({ repository }),
    destinations: [MetricsDestination.prometheus({ clusterName: CLUSTER, cidrBlocks: [`${INTERNET.operator}/32`] })],
  });
  new MesosAgentPool(stack, "Workers", { masters, packages, ...WORKERS });
  new TraefikDiscovery(stack, "Traefik", { marathon, size: 1, privateZone: false, binary: { version: "2.11.2", ...traefik } });
  return stack;
}

interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

describeMachines("a real Prometheus and a real Telegraf", () => {
  const fakes = new FakeDownloads();
  const folder = temporaryFolder();
  const parameters: Record<string, string> = {};
  let aws: FakeAws;
  let bench: Bench;
  let node: Machine;
  let instances: Ec2Instance[];
  let enter: string[];
  let stopEc2: (() => void) | undefined;
  let prometheus: ChildProcess | undefined;

  beforeAll(async () => {
    const installer = useRealInstaller(fakes.folder);
    const [release] = realTraefikRelease().values();
    const traefik = fakes.file("traefik.tar.gz", release);
    packTelegraf(fakes, join(folder, "bin"));
    const vendor = await vendorRepository({ more: fakes.folder });
    const stack = monitoredStack(vendor, installer, traefik);
    instances = plannedInstances(stack);
    await generateSecrets(stack, parameters);
    const certificate = awsCertificate(folder);
    const image = join(folder, "image");
    trust(image, certificate);
    aws = await FakeAws.start();
    await aws.setUp({ parameters, instances: plannedRoles(stack), s3: { objects: plannedObjects(stack) } });
    bench = await Bench.start(plannedVpc(stack, { hasS3: true }), { vendor, image: `${image}:${await buildPackagesLayer()}` });
    await connect(aws, bench, certificate.file);
    node = bench.machine("node-1");
    await startPrometheus();
    await bench.keepingLogs("monitoring", async () => {
      const worker = new Worker(bench, aws, stack);
      await Promise.all([bench.powerOn(), worker.launch()]);
      for (const machine of [...bench.machines, worker.machine]) {
        expect({ machine: machine.hostname, errors: (await machine.cloudInit()).errors }).toMatchObject({ errors: [] });
      }
    });
  });
  afterAll(async () => {
    prometheus?.kill();
    stopEc2?.();
    await bench?.stop();
    await aws?.stop();
    fakes.remove();
    jest.restoreAllMocks();
  });

  /** Prometheus runs where the operators are. That network has no resolver, so Prometheus gets its own /etc/hosts. */
  async function startPrometheus(): Promise<void> {
    enter = ["nsenter", `--net=${bench.namespaces.internet}`];
    const { file, stop } = await configurePrometheus(folder, { instances, enter, authority: parameters["/c/tls/authority"] });
    stopEc2 = stop;
    const hosts = join(folder, "hosts");
    const lines = instances.map(({ privateIp, privateDnsName, tags }) => `${privateIp} ${privateDnsName} ${tags.Name}\n`);
    writeFileSync(hosts, lines.join(""));
    const withHosts = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', hosts];
    const options = [`--config.file=${file}`, `--storage.tsdb.path=${folder}/data`, "--web.listen-address=127.0.0.1:9090"];
    const [program, ...args] = [
      ...enter,
      ...withHosts,
      "setpriv",
      "--pdeathsig=TERM",
      prometheusProgram("prometheus"),
      ...options,
    ];
    prometheus = spawn(program, args, { env: WITHOUT_PROXY, stdio: ["ignore", "ignore", openSync(join(folder, "log"), "w")] });
  }

  async function api<T>(path: string, ...options: string[]): Promise<T> {
    const [program, ...args] = [...enter, "curl", "-qfsS", "-m", "20", ...options, `http://127.0.0.1:9090/api/v1/${path}`];
    const { stdout } = await promisify(execFile)(program, args, { env: WITHOUT_PROXY }).catch((error: Error) => {
      throw new Error(`${error.message}${readFileSync(join(folder, "log"), "utf8").slice(-2000)}`);
    });
    return JSON.parse(stdout).data;
  }

  const query = async (expression: string) =>
    (await api<{ result: Sample[] }>("query", "--data-urlencode", `query=${expression}`)).result;
  const valuesBy = async (label: string, expression: string) =>
    Object.fromEntries((await query(expression)).map(({ metric, value }) => [metric[label], Number(value[1])]));
  const alerts = async (selector = "") => Object.keys(await valuesBy("alertname", `ALERTS${selector}`)).sort();

  /** Without a target, each later test would only wait for its timeout. */
  let lacksTarget = false;
  const observe = (name: string, body: () => Promise<void>) =>
    test(name, async () => {
      expect({ lacksTarget }).toEqual({ lacksTarget: false });
      await bench.keepingLogs(name, body);
    });

  function deploy(id: string, cpus: number): Promise<string> {
    const application = JSON.stringify({ id, cpus, mem: 32, cmd: "sleep infinity" });
    const login = `admin:${parameters["/c/frameworks/marathon/admin"]}`;
    const url = `https://node-1.${DOMAIN}:8443/v2/apps/${id}`;
    return node.run(`curl -fsSk -m 60 -u '${login}' -X PUT -H 'Content-Type: application/json' -d '${application}' ${url}`);
  }

  observe("finds every machine, and verifies its certificate", async () => {
    type Target = { labels: Record<string, string>; health: string; lastError: string; scrapeUrl: string };
    const worker = instances.at(-1) as Ec2Instance;
    const healthy = (name: string) => `https://${name}:9273/metrics up `;
    lacksTarget = true;
    await eventually(150, async () => {
      const { activeTargets } = await api<{ activeTargets: Target[] }>("targets");
      const found = activeTargets.map((each) => [each.labels.instance, `${each.scrapeUrl} ${each.health} ${each.lastError}`]);
      expect(Object.fromEntries(found)).toEqual({
        "node-1": healthy(`node-1.${DOMAIN}`),
        "traefik-1": healthy(`traefik-1.${DOMAIN}`),
        [worker.id]: healthy(worker.privateDnsName),
      });
    });
    lacksTarget = false;
  });

  observe("has no alert for the healthy cluster", async () => {
    await eventually(300, async () => {
      const expected = { masters: 1, zookeeper: 1, agents: 1, marathon: 1, metronome: 0, traefik: 1 };
      expect(await valuesBy("of", "mesos:expected")).toEqual(expected);
      // A new Prometheus shows no alerts at first, so their absence alone proves nothing.
      expect(await valuesBy("instance", "mesos_framework_leader")).toEqual({ "node-1": 1 });
      expect(await valuesBy("instance", "mesos_master_slaves_active")).toEqual({ "node-1": 1 });
      expect(await alerts()).toEqual([]);
    });
  });

  observe("has data for every query of the dashboard", async () => {
    await deploy("idle", 0.1);
    await bench.machine("traefik-1").run("curl -s http://127.0.0.1/");
    const queries = grafanaPanels().flatMap(({ targets }) => targets.map(({ expr }) => expr.replaceAll("$cluster", CLUSTER)));
    await eventually(120, async () => {
      const results = await Promise.all(queries.map(query));
      const hasData = (samples: Sample[]) => samples.some(({ value }) => Number.isFinite(Number(value[1])));
      expect(queries.filter((_, index) => !hasData(results[index]))).toEqual([]);
      expect(await valuesBy("instance", "mesos_master_tasks_running")).toEqual({ "node-1": 1 });
    });
    const series = await valuesBy("instance", "scrape_samples_post_metric_relabeling");
    printFigure(`${queries.length} queries have data; series for each machine: ${JSON.stringify(series)}`);
  });

  observe("has the metrics that the guide names, and none with the ID of a framework", async () => {
    const names = await api<string[]>("label/__name__/values");
    const guide = readFileSync(join(__dirname, "../../../../docs/monitoring.md"), "utf8");
    const documented = guide.match(/(?<=`)(mesos|zookeeper|disk|traefik|marathon)_\w+(?=`)/g) ?? [];

    expect(documented.length).toBeGreaterThan(5);
    expect(documented.filter((name) => !names.includes(name))).toEqual([]);
    expect(names.filter((name) => name.startsWith("mesos_master_frameworks_marathon"))).toEqual([]);
  });

  observe("runs Telegraf without errors", async () => {
    for (const machine of [...bench.machines, ...bench.launched]) {
      expect(await machine.run("journalctl --quiet --unit=telegraf --since=-30s --output=cat")).not.toContain(" E! ");
    }
  });

  observe("fires an alert for an application without an instance", async () => {
    const start = Date.now();
    await deploy("too-large", 5000);
    await eventually(120, async () => expect(await alerts()).toEqual(["MesosApplicationDown"]));
    // The start of any application can make this alert pending.
    await eventually(240, async () => expect(await alerts('{alertstate="firing"}')).toEqual(["MesosApplicationDown"]));
    printFigure(`the alert fired ${Math.round((Date.now() - start) / 1000)} s after the application's deployment`);
  });

  observe("raises an alert when the running master has logged that it cannot write", async () => {
    expect(await valuesBy("instance", "registrar_health_failing")).toEqual({ "node-1": 0 });

    // A single master has no other replica to lose, so the test writes the line. Mesos names all its logs alike.
    await node.run(`log=$(readlink -f /var/log/mesos/mesos-master.INFO | sed s/INFO/ERROR/)
      echo 'E20270104 20:41:17.000001  4711 registrar.cpp:567] Registrar aborting: version mismatch' >> "$log"`);
    await eventually(120, async () => expect(await alerts()).toContain("MesosLeaderCannotWrite"));
  });

  observe("fires an alert when the master stops", async () => {
    const start = Date.now();
    await node.run("systemctl stop mesos-master");
    await eventually(300, async () =>
      expect(await alerts('{alertstate="firing"}')).toEqual(expect.arrayContaining(["MesosMasterDown", "MesosNoLeader"])),
    );
    printFigure(`the alerts fired ${Math.round((Date.now() - start) / 1000)} s after the master had stopped`);
    const { alerts: firing } = await api<{ alerts: Array<{ annotations: { description: string } }> }>("alerts");

    expect(firing.map(({ annotations }) => annotations.description)).toContain(
      `Mesos cluster ${CLUSTER}: No master leads, so no task can start. Run \`./mesos status\`.`,
    );
  });
});
