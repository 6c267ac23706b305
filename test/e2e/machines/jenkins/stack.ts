import { copyFileSync, readdirSync, readFileSync } from "fs";
import { join } from "path";
import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  JavaRuntime,
  JenkinsMesos,
  JenkinsPackages,
  JenkinsPlugins,
  JenkinsTls,
  MachineContent,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Secret,
  Size,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { newNetwork } from "../../../support/cluster";
import { VendorRepository } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { benchStack } from "../bench-stack";
import { SshAccess } from "../running-cluster";
import { mirror } from "../software/mirror";

export const PASSWORD = { parameter: "/jenkins/password", value: "7administrator7" };

/** What team.yaml reads from a file. */
export const TEAM_SECRET = { parameter: "/jenkins/team", value: "7team7" };

/** No machine can resolve this name, so builds run only if their agents use the machine's address. */
export const TEAM_URL = "https://ci.example.com/";

/** A build of the job `long` runs until this file exists on its machine. */
export const RELEASE = "/var/tmp/release-build";

/** Serves the packages, Java, and the default plugins from the folder that JENKINS_FILES names. */
export function realJenkins(fakes: FakeDownloads, folder = process.env.JENKINS_FILES ?? "") {
  const debs = readdirSync(folder).filter((name) => name.endsWith(".deb"));
  if (!["jenkins_", "net-tools_"].every((start) => debs.some((name) => name.startsWith(start)))) {
    throw new Error(
      `JENKINS_FILES must name a folder with jenkins_*.deb, net-tools_*.deb, java.tar.gz, and plugins, got "${folder}"`,
    );
  }
  debs.forEach((deb) => copyFileSync(join(folder, deb), join(fakes.folder, deb)));
  const serve = (subfolder: string, name: string) => fakes.file(name, readFileSync(join(folder, subfolder, name)));
  return {
    java: JavaRuntime.archive({ version: 21, ...serve("", "java.tar.gz") }),
    plugins: JenkinsPlugins.MESOS_2_0.map((plugin) => ({ ...plugin, ...serve("plugins", `${plugin.name}.hpi`) })),
  };
}

/** A hardened cluster has three voters and two agents, and an open one has one of each. Only the closed one's Jenkins has TLS and a team's file. */
export const jenkinsStack =
  (isClosed: boolean, vendor: VendorRepository, files: ReturnType<typeof realJenkins>) =>
  (_: unknown, { publicKey, access }: SshAccess): TerraformStack => {
    const stack = benchStack(
      {
        operatingSystem: OperatingSystem.DEBIAN_12,
        image: MachineImage.ami("ami-1"),
        access,
      },
      "mesos",
    );
    const network = newNetwork(stack);
    const { keyName } = new KeyPair(stack, "Operator", { keyName: "operator", publicKey });
    const ssh = { keyName, sshCidrs: [`${INTERNET.operator}/32`] };
    const repository = mirror(vendor);
    const packages = MesosPackages.clusterd({ repository });
    const nodes = new NodeGroup(stack, "Node", { network, size: isClosed ? 3 : 1, ...ssh });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
    const security = isClosed ? ClusterSecurity.closed({ parameters: "/c" }) : ClusterSecurity.open();
    const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security });
    new MesosAgentPool(stack, "Agents", { masters, packages, size: isClosed ? 2 : 1, ...ssh });
    const forTeam = { tls: JenkinsTls.fromCluster(), url: TEAM_URL, configurationAsCode: [join(__dirname, "team.yaml")] };
    const jenkins = new JenkinsMesos(stack, "Jenkins", {
      masters,
      ...(isClosed ? forTeam : {}),
      ...ssh,
      ...files,
      packages: JenkinsPackages.stable({ repository }),
      administrator: { password: Secret.fromParameter(PASSWORD.parameter) },
      agentTemplates: [{ label: "mesos" }],
      jobs: [
        { name: "hello", label: "mesos", command: 'echo "Hello from $(id -un)"; env' },
        {
          name: "long",
          label: "mesos",
          command: `set +x; echo "running on $(hostname -s)"; until [ -e ${RELEASE} ]; do sleep 1; done`,
        },
      ],
      // These only save time.
      javaOpts: ["-XX:TieredStopAtLevel=1", "-Dhudson.slaves.NodeProvisioner.initialDelay=0"],
    });
    if (isClosed) {
      const file = { path: "/etc/jenkins/team-secret", owner: "jenkins", secret: Secret.fromParameter(TEAM_SECRET.parameter) };
      new MachineContent(stack, "Team", { nodes: jenkins.nodes, before: [jenkins], files: [file] });
    }
    return stack;
  };
