import {
  Capacity,
  ClusterSecurity,
  DockerEngine,
  JavaRuntime,
  JenkinsMesos,
  JenkinsPackages,
  JenkinsTls,
  MachineDefaultsProps,
  MachineImage,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MesosPackages,
  MetricsDestination,
  MetronomeService,
  NativeJavaLibrary,
  NodeGroup,
  OperatingSystem,
  PackageRepository,
  RepositoryKey,
  Secret,
  Size,
  TelegrafPackages,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { Download, FakeDownloads, JENKINS_POSTINST, JENKINS_UNIT, recordingProgram } from "../../../fakes/vendors/fake-downloads";
import { packFakeTelegraf } from "../../../fakes/vendors/fake-telegraf";
import { newNetwork } from "../../../support/cluster";
import { VendorRepository } from "../../../support/machine";
import { benchStack } from "../bench-stack";
import { WORKERS } from "../topologies/worker";

/** Only the company's authority vouches for this server. */
export const SERVER = "https://packages.example.com";

/** Agents ask the client only for its version and for their containers. */
const DOCKER = {
  "usr/bin/docker":
    '#!/bin/sh\ncase "$*" in *--version) echo "Docker version 20.10.24, build 297e128" ;; *) echo "CONTAINER ID" ;; esac\n',
  "lib/systemd/system/docker.service": "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n",
};

export function downloads(fakes: FakeDownloads) {
  fakes.package("docker.io", "99", DOCKER); // The version is above Debian's.
  const jenkins = { "usr/bin/jenkins": recordingProgram("jenkins"), "lib/systemd/system/jenkins.service": JENKINS_UNIT };
  fakes.package("jenkins", "2.541.3", jenkins, JENKINS_POSTINST);
  packFakeTelegraf(fakes, { "usr/bin/telegraf": "#!/bin/sh\nexec sleep infinity\n" });
  const plugin = (name: string) => ({ name, version: "1.0.0", ...fakes.file(`${name}.hpi`, `plugin ${name}`) });
  const withTls = ({ url, sha256 }: Download) => ({ url: url.replace(/.*\/vendor/, SERVER), sha256 });
  return {
    marathon: withTls(fakes.archive("marathon", { marathon: "echo-api" })),
    metronome: fakes.archive("metronome", { metronome: "run-dump" }),
    plugins: ["mesos", "credentials", "metrics"].map(plugin),
    library: fakes.archive("libmesos", {}, { "lib/libmesos.so": "" }),
    traefik: fakes.file("traefik", recordingProgram("traefik")),
  };
}

/** One machine with all services that a hardened cluster lets share one. Metronome, one agent, and a spot pool have their own. */
export function closedStack(vendor: VendorRepository, files: ReturnType<typeof downloads>, company: MachineDefaultsProps) {
  const stack = benchStack({
    operatingSystem: OperatingSystem.DEBIAN_12,
    image: MachineImage.ami("ami-1"),
    ...company,
  });
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const key = RepositoryKey.fromUrl(`${SERVER}/key.asc`);
  const repository = PackageRepository.apt({ uri: vendor.uri, suite: "./", key });
  const packages = MesosPackages.clusterd({ repository });
  const nodes = new NodeGroup(stack, "Node", { network, size: 1, instanceType: "m6i.2xlarge" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    security: ClusterSecurity.closed({ parameters: "/c" }),
  });
  const withDocker = { masters, packages, docker: DockerEngine.distribution() };
  new MesosAgentPool(stack, "Agents", withDocker);
  const capacity = Capacity.spot({ instanceTypes: ["m6i.large", "m5.large"] });
  new MesosAgentPool(stack, "Workers", { ...withDocker, ...WORKERS, capacity });
  const framework = { masters, java: JavaRuntime.distribution(17), nativeJavaLibrary: NativeJavaLibrary.archive(files.library) };
  new MetronomeService(stack, "Metronome", { ...framework, size: 1, archive: { version: "0.6.70", ...files.metronome } });
  new JenkinsMesos(stack, "Jenkins", {
    ...framework,
    nodes,
    httpPort: 8180,
    tls: JenkinsTls.none(),
    administrator: { password: Secret.unsafePlainText("administrator") },
    packages: JenkinsPackages.stable({ version: "2.541.3", repository }),
    plugins: files.plugins,
    agentTemplates: [{ label: "java", cpus: 1, mem: Size.gibibytes(1) }],
  });
  new MesosMetrics(stack, "Metrics", {
    masters,
    packages: TelegrafPackages.repository({ repository }),
    destinations: [MetricsDestination.prometheus()],
  });
  const marathon = new MarathonService(stack, "Marathon", {
    ...framework,
    packages: MarathonPackages.archive({ version: "1.11.24", ...files.marathon }),
  });
  new TraefikDiscovery(stack, "Traefik", {
    marathon,
    nodes,
    domain: "marathon",
    privateZone: false,
    binary: { version: "1.7.33", ...files.traefik },
  });
  return stack;
}
