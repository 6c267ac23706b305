import { masterUrlFor } from "../frameworks/framework-role";
import { httpHealthCheck } from "../machine/health-check";
import { combineFragments, MachineFile, MachineFragment, MachineRole, SecretFile } from "../machine/machine-fragment";
import { MachineFacts } from "../machine/placeholders";
import { Secret } from "../machine/secret";
import { secretFile } from "../machine/secret-files";
import { libprocessCertificate } from "../mesos/security/libprocess-tls";
import { launchOptions } from "../packages/java-launch";
import { InstalledLibrary } from "../packages/native-java-library";
import { processFragment } from "../settings/pass-through";
import { HOME, JenkinsModel } from "./jenkins-model";
import { CONFIGURATION, InstalledJenkins, jenkinsService, SCRIPTS } from "./jenkins-service";
import { isPipeline, jobXml } from "./job";
import { MASTERS_FILE, RELAY_PORT, RELAY_SCRIPT } from "./leader-relay";
import { cloudXml, cloudYaml } from "./mesos-cloud";
import { gitPackages } from "./pipeline";
import { pipelinesScript } from "./pipeline-files";
import { repairScript } from "./plugin-repairs";
import {
  CLOUD_FILE,
  cloudScript,
  CREDENTIALS_ID,
  FIRST_CONFIGURATION,
  JOBS,
  jobsScript,
  MESOS_SECRET_FILE,
  PASSWORD_FILE,
  securityScript,
} from "./start-scripts";

/** Returns what the Jenkins controller adds to its machine. */
export function jenkinsRole(name: string, installed: InstalledJenkins, model: JenkinsModel): MachineRole {
  return { name, configure: (machine) => configure(installed, model, machine) };
}

function configure(installed: InstalledJenkins, model: JenkinsModel, machine: MachineFacts): MachineFragment {
  const { jenkins, java, library } = installed;
  const certificate = libprocessCertificate(installed, "jenkins", "jenkins", machine);
  const service = jenkinsService(installed, { ...model, javaOpts: [...launchOptions(java.version), ...model.javaOpts] }, machine);
  const repairs = repairScript(model);
  // Plugins that use Mesos' library read a URL with a password from a file.
  const masters = masterUrlFor("jenkins", "jenkins", model.cloud.masters);
  return combineFragments(library?.fragment ?? {}, certificate, processFragment("jenkins", model.process), {
    repositories: jenkins.repositories,
    // Jenkins draws charts, but headless Java packages have no fonts.
    packages: [...jenkins.packages, { name: "fontconfig" }, ...java.packages, ...gitPackages(model.jobs)],
    directories: [
      { path: CONFIGURATION, mode: "0755", owner: "root" },
      { path: `${HOME}/plugins`, mode: "0755", owner: "jenkins" },
      { path: SCRIPTS, mode: "0755", owner: "jenkins" },
    ],
    files: [
      ...service.files,
      { path: `${CONFIGURATION}/config.xml`, content: FIRST_CONFIGURATION },
      { path: `${CONFIGURATION}/security.groovy`, content: securityScript(model) },
      ...cloudFiles(model, library, masters.url),
      ...jobFiles(model),
      ...(repairs === undefined ? [] : [{ path: `${CONFIGURATION}/repairs.groovy`, content: repairs }]),
    ],
    secretFiles: [...secretFiles(model), ...(library === undefined ? [] : masters.secretFiles)],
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
    // Jenkins returns 503 until it has started.
    health: [httpHealthCheck("jenkins", machine, { scheme: "http", port: model.httpPort, path: "/login" })],
  });
}

function cloudFiles(model: JenkinsModel, library: InstalledLibrary | undefined, masterUrl: string): MachineFile[] {
  const { cloud, authentication } = model;
  if (library === undefined) {
    return [
      { path: `${CONFIGURATION}/jenkins.yaml`, content: cloudYaml(cloud) },
      { path: MASTERS_FILE, content: `${cloud.masters.zkUrl}\n` },
      { path: `${CONFIGURATION}/relay.groovy`, content: RELAY_SCRIPT },
    ];
  }
  const credentialsId = authentication === undefined ? undefined : CREDENTIALS_ID;
  return [
    { path: CLOUD_FILE, content: cloudXml(cloud, masterUrl, library.path, credentialsId) },
    { path: `${CONFIGURATION}/cloud.groovy`, content: cloudScript(model) },
  ];
}

function jobFiles({ jobs }: JenkinsModel): MachineFile[] {
  const files = jobs.map((job) => ({ path: `${JOBS}/${job.name}.xml`, content: jobXml(job) }));
  const content = jobsScript(jobs) + pipelinesScript(JOBS, jobs.filter(isPipeline));
  return jobs.length === 0 ? [] : [...files, { path: `${CONFIGURATION}/jobs.groovy`, content }];
}

function secretFiles({ administrator, authentication }: JenkinsModel): SecretFile[] {
  const file = (path: string, secret: Secret) => secretFile("jenkins", "jenkins", path, secret);
  return [
    file(PASSWORD_FILE, administrator.password),
    ...(authentication === undefined ? [] : [file(MESOS_SECRET_FILE, authentication.secret)]),
  ];
}
