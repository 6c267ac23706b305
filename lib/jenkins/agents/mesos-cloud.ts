import { Document, visit } from "yaml";
import { hasToken } from "../../core/tokens";
import { GENERATED } from "../../machine/files/formats";
import { escapeReferences, jsonText } from "../../machine/files/reference-escapes";
import { element, XmlElement, xmlDocument } from "../../machine/files/xml";
import { ZkConnection } from "../../mesos/security/zk-authentication";
import { isAtLeast, MesosPlugin } from "../plugins/jenkins-plugins";
import { RELAY_URL } from "../relay";
import { AgentTemplate } from "./agent-template-model";

/** The cloud that Jenkins starts its agents in: the Mesos cluster. */
export interface MesosCloud {
  readonly plugin: MesosPlugin;
  readonly frameworkName: string;
  readonly role: string;
  readonly agentUser: string;
  readonly masters: ZkConnection;
  readonly jenkinsUrl: string;
  readonly onDemandRegistration: boolean;
  readonly templates: readonly AgentTemplate[];
}

/** Returns the cloud for plugin 2.0, which the plugin configuration-as-code configures. */
export function cloudYaml(cloud: MesosCloud): string {
  const mesos = {
    mesosMasterUrl: RELAY_URL,
    frameworkName: cloud.frameworkName,
    // Without an ID, the plugin registers a new framework at each start, and Mesos keeps the old one for a week.
    frameworkId: cloud.frameworkName,
    role: cloud.role,
    agentUser: cloud.agentUser,
    jenkinsURL: cloud.jenkinsUrl,
    mesosAgentSpecTemplates: cloud.templates.map((template) => ({
      label: template.label,
      mode: template.mode,
      cpus: String(template.cpus),
      mem: String(template.mem),
      disk: String(template.disk),
      // Each agent has one executor. With more, the plugin would start too few agents for the queue.
      minExecutors: 1,
      maxExecutors: 1,
      // An agent counts as idle while it starts.
      idleTerminationMinutes: Math.max(1, template.idleTermination),
      jnlpArgs: template.jnlpArgs.join(" "),
      agentAttributes: Object.entries(template.attributes)
        .map((attribute) => attribute.join(":"))
        .join(","),
      additionalURIs: template.additionalUris,
      ...(template.dockerImage === undefined
        ? {}
        : {
            containerInfo: {
              type: "DOCKER",
              dockerImage: template.dockerImage,
              networking: template.networking,
              dockerForcePullImage: template.forcePullImage,
              dockerPrivilegedMode: template.privileged,
              isDind: false,
              volumes: template.volumes,
            },
          }),
    })),
  };

  const document = new Document({ jenkins: { clouds: [{ mesos }] } }, { version: "1.1" });
  document.commentBefore = ` ${GENERATED}`;
  visit(document, {
    Scalar(_, scalar) {
      // Only double quotes can hold every value of a reference.
      if (typeof scalar.value === "string" && hasToken(scalar.value)) {
        scalar.type = "QUOTE_DOUBLE";
      }
    },
  });
  return escapeReferences(document.toString({ lineWidth: 0 }), "json");
}

const PACKAGE = "org.jenkinsci.plugins.mesos";

/** Returns the cloud for plugin 0.14.0 to 1.0.0, in the form that Jenkins stores: elements are the fields of the plugin's classes. */
export function cloudXml(
  cloud: MesosCloud,
  master: string,
  nativeLibraryPath: string,
  credentialsId: string | undefined,
): string {
  return xmlDocument({
    name: `${PACKAGE}.MesosCloud`,
    content: fields({
      name: "MesosCloud",
      nativeLibraryPath,
      master,
      description: GENERATED,
      frameworkName: cloud.frameworkName,
      role: cloud.role,
      slavesUser: cloud.agentUser,
      credentialsId,
      // A constant ID, so that the start script replaces the previous cloud.
      cloudID: cloud.frameworkName,
      // Builds survive a restart of their Mesos agent. These versions register a new framework at each start, so Mesos accepts a new value.
      checkpoint: true,
      onDemandRegistration: cloud.onDemandRegistration,
      jenkinsURL: cloud.jenkinsUrl,
      slaveInfos: cloud.templates.map((template) => slaveInfo(template, cloud.plugin)),
    }),
  });
}

function slaveInfo(template: AgentTemplate, { version }: MesosPlugin): XmlElement {
  const { attributes, dockerImage } = template;
  return {
    name: `${PACKAGE}.MesosSlaveInfo`,
    content: fields({
      slaveCpus: template.cpus,
      diskNeeded: isAtLeast(version, "0.15.0") ? template.disk : undefined,
      slaveMem: template.mem,
      executorCpus: template.executorCpus,
      minExecutors: template.minExecutors,
      maxExecutors: template.maxExecutors,
      executorMem: template.executorMem,
      remoteFSRoot: "jenkins",
      idleTerminationMinutes: template.idleTermination,
      jvmArgs: template.jvmArgs.join(" "),
      jnlpArgs: template.jnlpArgs.join(" "),
      defaultSlave: false,
      slaveAttributesString: Object.keys(attributes).length === 0 ? undefined : jsonText(attributes),
      containerInfo:
        dockerImage === undefined
          ? undefined
          : fields({
              type: "DOCKER",
              dockerImage,
              volumes: template.volumes.map((volume) => item("Volume", volume)),
              networking: template.networking,
              useCustomDockerCommandShell: false,
              dockerPrivilegedMode: template.privileged,
              dockerForcePullImage: template.forcePullImage,
              dockerImageCustomizable: false,
            }),
      additionalURIs: template.additionalUris.map((uri) => item("URI", uri)),
      mode: template.mode,
      labelString: template.label,
    }),
  };
}

/** An object of a class inside MesosSlaveInfo. XStream writes the $ in its name as _-. */
function item(className: string, content: object): XmlElement {
  return { name: `${PACKAGE}.MesosSlaveInfo_-${className}`, content: fields(content) };
}

/** Returns the fields of an object as elements, without undefined ones. */
function fields(object: object): XmlElement[] {
  return Object.entries(object).flatMap(([name, value]) => element(name, value));
}
