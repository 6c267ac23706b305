import { masterUrlFor } from "../../frameworks/framework-role";
import { combineFragments, MachineFragment, MachineRole, SecretFile } from "../../machine/machine-fragment";
import { MachineFacts } from "../../machine/placeholders";
import { Secret } from "../../machine/secrets/secret";
import { secretFile } from "../../machine/secrets/secret-files";
import { libprocessCertificate } from "../../mesos/security/libprocess-tls";
import { launchOptions } from "../../packages/java-launch";
import { processFragment } from "../../settings/pass-through";
import { keystoreFragment } from "../access/server-tls";
import { cloudXml } from "../agents/mesos-cloud";
import { yamlFiles } from "../casc/configuration-as-code";
import { jenkinsHealth } from "../health";
import { JenkinsModel } from "../jenkins-model";
import { jobXml } from "../jobs/job";
import { gitPackages } from "../jobs/pipeline";
import { RELAY_PORT, relaySettings } from "../relay";
import { InstalledJenkins, jenkinsService } from "./jenkins-service";
import { CLOUD_FILE, CONFIGURATION, HOME, JOBS, MESOS_SECRET_FILE, PASSWORD_FILE, SCRIPTS } from "./paths";
import { CREDENTIALS_ID, FIRST_CONFIGURATION, startScripts } from "./start-scripts";

/** Returns what the Jenkins controller adds to its machine. */
export function jenkinsRole(name: string, installed: InstalledJenkins, model: JenkinsModel): MachineRole {
  return { name, configure: (machine) => configure(installed, model, machine) };
}

function configure(installed: InstalledJenkins, model: JenkinsModel, machine: MachineFacts): MachineFragment {
  const { jenkins, java, library } = installed;
  const certificate = libprocessCertificate(installed, "jenkins", "jenkins", machine);
  const scripts = startScripts(model);
  const javaOpts = [...launchOptions(java.version), ...model.javaOpts];
  const service = jenkinsService(installed, { ...model, javaOpts }, Object.keys(scripts), machine);
  const health = jenkinsHealth(model, Object.keys(scripts), machine);
  const yaml = yamlFiles(model);

  return combineFragments(
    { files: yaml.files },
    mesosConnection(installed, model),
    certificate,
    model.tls === undefined ? {} : keystoreFragment(model.tls),
    health,
    processFragment("jenkins", model.process),
    {
      repositories: jenkins.repositories,
      // Jenkins draws charts, but headless Java packages have no fonts.
      packages: [...jenkins.packages, { name: "fontconfig" }, ...java.packages, ...gitPackages(model.jobs)],
      directories: [
        { path: CONFIGURATION, mode: "0755", owner: "root" },
        ...yaml.directories,
        { path: `${HOME}/plugins`, mode: "0755", owner: "jenkins" },
        { path: SCRIPTS, mode: "0755", owner: "jenkins" },
      ],
      files: [
        ...service.files,
        { path: `${CONFIGURATION}/config.xml`, content: FIRST_CONFIGURATION },
        ...Object.entries(scripts).map(([script, content]) => ({ path: `${CONFIGURATION}/${script}.groovy`, content })),
        ...model.jobs.map((job) => ({ path: `${JOBS}/${job.name}.xml`, content: jobXml(job) })),
      ],
      secretFiles: secretFiles(model),
      downloads: [
        ...java.downloads,
        ...model.plugins.map(({ name: plugin, url, sha256 }) => ({
          url,
          sha256,
          path: `${HOME}/plugins/${plugin}.jpi`,
          kind: "file" as const,
          owner: "jenkins",
        })),
      ],
      dropIns: service.dropIns,
      services: [{ name: "jenkins", state: "started" }],
      volumes: [{ name: "jenkins", mountPoint: HOME, mode: "0755", owner: "jenkins", before: "jenkins" }],
      ports: [
        { port: model.httpPort, what: "Jenkins" },
        { port: model.slaveAgentPort, what: "Jenkins' inbound agents" },
        library === undefined
          ? { port: RELAY_PORT, what: "Jenkins' relay to the leading master", fixed: true }
          : { port: model.libprocessPort, what: "Jenkins' libprocess" },
      ],
      heaps: [{ what: "Jenkins", size: model.heapSize }],
    },
  );
}

/** Returns the settings with which the plugin reaches the masters. */
function mesosConnection({ library, libprocessTls }: InstalledJenkins, model: JenkinsModel): MachineFragment {
  const { cloud, authentication } = model;
  if (library === undefined) {
    const hasTls = libprocessTls !== undefined;
    return {
      packages: hasTls ? [{ name: "openssl" }] : [],
      files: [relaySettings(model, hasTls)],
    };
  }
  // Mesos' library reads a URL with a password from a file.
  const masters = masterUrlFor("jenkins", "jenkins", cloud.masters);
  const credentialsId = authentication === undefined ? undefined : CREDENTIALS_ID;
  return combineFragments(library.fragment, {
    files: [{ path: CLOUD_FILE, content: cloudXml(cloud, masters.url, library.path, credentialsId) }],
    secretFiles: masters.secretFiles,
  });
}

function secretFiles({ administrator, authentication }: JenkinsModel): SecretFile[] {
  const file = (path: string, secret: Secret) => secretFile("jenkins", "jenkins", path, secret);
  return [
    file(PASSWORD_FILE, administrator.password),
    ...(authentication === undefined ? [] : [file(MESOS_SECRET_FILE, authentication.secret)]),
  ];
}
