import { ConfigurationError } from "../core/errors";
import { checkUnprivilegedPort } from "../core/ports";
import { Size } from "../core/size";
import { FrameworkModel, resolveFramework } from "../frameworks/framework-model";
import { checkSecret } from "../machine/secrets/secret";
import { ZkConnection } from "../mesos/security/zk-authentication";
import { checkValue, checkVersion } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { httpsArguments, resolveServerTls, ServerTls } from "./access/server-tls";
import { teamUrl } from "./access/team-url";
import type { JenkinsAgentTemplate } from "./agents/agent-template";
import { agentTimeout, resolveTemplates } from "./agents/agent-template-model";
import { MesosCloud } from "./agents/mesos-cloud";
import { ConfigurationAsCode, readConfigurationAsCode } from "./casc/configuration-as-code";
import { JENKINS_VARIABLES, jenkinsArguments } from "./controller/pass-through";
import type { JenkinsAdministrator, JenkinsMesosProps } from "./jenkins-mesos-props";
import { checkJobs, Job } from "./jobs/job";
import { checkPipelines } from "./jobs/pipeline";
import { isAtLeast, listedPlugins, PluginSet, ResolvedPlugin } from "./plugins/jenkins-plugins";
import { ENDLESS_RETRIES } from "./relay";

export interface JenkinsContext {
  readonly jenkinsVersion: string;
  /** The result of `pluginNames`. */
  readonly lockedPlugins?: PluginSet;
  /** Fully qualified host name of the machine. */
  readonly fqdn: string;
  readonly masters: ZkConnection;
  readonly agentJavaVersion: number;
  /** Version of the masters, unless they are imported. */
  readonly mesosVersion?: string;
  /** Whether the machine has a certificate for the cluster. */
  readonly hasClusterTls?: boolean;
}

/** A Jenkins with all defaults. */
export interface JenkinsModel extends Pick<
  FrameworkModel,
  "heapSize" | "javaOpts" | "process" | "libprocessPort" | "authentication"
> {
  readonly version: string;
  readonly args: readonly string[];
  readonly httpPort: number;
  readonly slaveAgentPort: number;
  /** The URL for people. */
  readonly url: string;
  /** The URL of the machine, for build agents. */
  readonly endpoint: string;
  readonly tls?: ServerTls;
  readonly administrator: Required<JenkinsAdministrator>;
  readonly plugins: readonly ResolvedPlugin[];
  readonly cloud: MesosCloud;
  readonly jobs: readonly Job[];
  /** The part of `javaOpts` that the library adds for Jenkins. */
  readonly ownJavaOpts: readonly string[];
  readonly configurationAsCode?: ConfigurationAsCode;
}

const USER = literal(
  text(/^[a-z_][a-z0-9_-]{0,31}$/, "a user name of at most 32 lower-case letters, digits, and _ -", "jenkins"),
);
/** The plugin rejects other roles. */
const ROLE = literal(text(/^(\*|(?!\.\.?$)[\w.][\w.-]*)$/, "* or a role of letters, digits, and . _ -", "ci"));

/** It leaves room for applications on a small agent. */
const AGENT_TEMPLATE: JenkinsAgentTemplate = { label: "mesos", cpus: 0.5, mem: Size.gibibytes(1) };

/** The load balancer keeps an idle connection for 60 seconds. If Jenkins closed it earlier, some requests would fail with status 502. */
const KEEP_ALIVE_MILLISECONDS = 120_000;

export function resolveJenkins(
  path: string,
  props: Omit<JenkinsMesosProps, "masters"> & { readonly administrator: JenkinsAdministrator },
  { jenkinsVersion, lockedPlugins, fqdn, masters, agentJavaVersion, mesosVersion, hasClusterTls = false }: JenkinsContext,
): JenkinsModel {
  const { administrator, agentUser = "jenkins", role = "*", heapSize = Size.gibibytes(1), jobs = [] } = props;
  const { user = "admin" } = administrator;
  const framework = resolveFramework(
    path,
    { ...props, heapSize },
    { frameworkName: "jenkins", product: "Jenkins", libprocessPort: 9092, variables: [JENKINS_VARIABLES] },
  );

  const { mesos: plugin, installed } = lockedPlugins ?? listedPlugins(path, jenkinsVersion, props.plugins);
  checkPluginSupport(path, props, plugin, mesosVersion);
  const templates = resolveTemplates(path, plugin, agentJavaVersion, props.agentTemplates ?? [AGENT_TEMPLATE]);

  const httpPort = checkUnprivilegedPort(path, "httpPort", props.httpPort ?? 8080, "Jenkins");
  const slaveAgentPort = checkUnprivilegedPort(path, "slaveAgentPort", props.slaveAgentPort ?? 50_000, "Jenkins");
  const tls = resolveServerTls(path, props, { version: jenkinsVersion, plugin, templates, hasClusterTls });
  const scheme = tls === undefined ? "http" : "https";
  const endpoint = `${scheme}://${fqdn}:${httpPort}/`;
  const url = teamUrl(path, props, jenkinsVersion);

  checkValue(path, { "administrator.user": user, agentUser }, USER);
  checkValue(path, { role }, ROLE);
  checkJobs(
    path,
    jobs,
    templates.map(({ label }) => label),
  );

  const ownJavaOpts = [
    "-Djava.awt.headless=true",
    "-Djenkins.install.runSetupWizard=false",
    `-Djenkins.model.Jenkins.slaveAgentPort=${slaveAgentPort}`,
    "-Djenkins.model.Jenkins.slaveAgentPortEnforce=true",
    ...(plugin.isHttp ? [ENDLESS_RETRIES, ...agentTimeout(templates)] : []),
    // Otherwise, Jenkins sends its build agents to the URL for people, which has no port for them.
    ...(url === undefined ? [] : [`-Djenkins.agent.inboundUrl=${endpoint}`]),
  ];

  return {
    version: jenkinsVersion,
    args: [
      ...(tls === undefined ? [] : httpsArguments(httpPort)),
      ...(props.https === undefined ? [] : [`--${scheme}KeepAliveTimeout=${KEEP_ALIVE_MILLISECONDS}`]),
      ...jenkinsArguments(path, props, jenkinsVersion),
    ],
    process: framework.process,
    httpPort,
    slaveAgentPort,
    url: url ?? endpoint,
    endpoint,
    tls,
    heapSize,
    ownJavaOpts,
    javaOpts: [...ownJavaOpts, ...framework.javaOpts],
    administrator: { user, password: checkSecret(path, "administrator.password", administrator.password) },
    plugins: installed ?? [],
    cloud: {
      plugin,
      frameworkName: framework.frameworkName,
      role,
      agentUser,
      masters,
      jenkinsUrl: endpoint,
      onDemandRegistration: props.onDemandRegistration ?? true,
      templates,
    },
    configurationAsCode: readConfigurationAsCode(path, props, { mesos: plugin, installed }),
    jobs: [...jobs, ...checkPipelines(path, props, installed)],
    libprocessPort: framework.libprocessPort,
    authentication: framework.authentication,
  };
}

/** Checks that this version of the Mesos plugin works with the masters and the properties. */
function checkPluginSupport(
  path: string,
  props: Omit<JenkinsMesosProps, "masters">,
  plugin: MesosCloud["plugin"],
  mesosVersion: string | undefined,
): void {
  if (plugin.isHttp && mesosVersion !== undefined && !isAtLeast(mesosVersion, "1.9.0")) {
    throw new ConfigurationError(path, {
      what: `masters must run Mesos 1.9.0 or later for the mesos plugin ${plugin.version}`,
      got: mesosVersion,
      fix: "upgrade them, or use plugin 0.14.0 to 1.0.0",
    });
  }

  const { libprocessPort, nativeJavaLibrary, onDemandRegistration } = props;
  const forLibprocess = { libprocessPort, nativeJavaLibrary, onDemandRegistration };
  checkVersion(path, forLibprocess, "the mesos plugin", plugin.version, "<2.0.0");
}
