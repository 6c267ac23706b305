import { readFileSync } from "fs";
import { join } from "path";
import { Testing } from "cdktf";
import { adoptedHostsOf, DeployedStack } from "../../../cli/cluster/cluster";
import { checkScripts } from "../../../cli/commands/adopt/preview/check-scripts";
import {
  AdoptedSettings,
  ClusterSecurity,
  ExistingHostsProps,
  JavaRuntime,
  Launcher,
  MarathonApplication,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosResources,
  NativeJavaLibrary,
  OperatingSystem,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { shellQuote } from "../../../lib/machine/files/formats";
import { KEEP_VALUE } from "../../../lib/workloads/definitions/kept-values";
import { emptyStack, newHosts } from "../../support/stacks/hosts";
import { Run, Sandbox } from "../sandbox";

export const PASSWORD = "hunter-2";

/** The stack of one host that runs everything. */
export function adoptingStack(
  packages = MesosPackages.mesosphere({ version: "1.11.0" }),
  props: Partial<ExistingHostsProps> = {},
  ofZooKeeper: AdoptedSettings[] = [],
) {
  const stack = emptyStack();
  const hosts = [{ hostname: "host-1", address: "10.10.0.1", fqdn: "10.10.0.1" }];
  const nodes = newHosts(stack, [], { operatingSystem: OperatingSystem.DEBIAN_12, hosts, adopted: true, ...props });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, adoptedSettings: ofZooKeeper });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    workDir: "/var/lib/master",
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { nodes, masters, workDir: "/var/lib/agent", ...AGENT });
  const marathon = new MarathonService(stack, "Marathon", {
    nodes,
    masters,
    packages: MarathonPackages.archive({ version: "1.8.222", url: "file:///opt/marathon-1.8.222" }),
    java: JavaRuntime.archive({ version: 8, url: "file:///opt/jdk" }),
    nativeJavaLibrary: NativeJavaLibrary.file("/opt/jdk/libmesos.so"),
    resilientApplications: false,
    readyForSecrets: false,
    httpCredentials: { user: "admin", password: Secret.fromFile("/etc/default/marathon", { pattern: "CREDENTIALS=admin:(.*)" }) },
  });
  new MarathonApplication(stack, "Web", { marathon, id: "/web", cmd: "serve", env: { DB_PASSWORD: KEEP_VALUE } });
  return stack;
}

const AGENT = {
  resources: MesosResources.parse("cpus:2;mem:512;disk:100"),
  attributes: { disk: "ssd" },
  flags: { launcher: Launcher.POSIX },
};

/** The script of the check, as the preview reads it from the synthesized stack, and that of the update. */
export async function scriptsOf(stack = adoptingStack()): Promise<{ check: string; update: string }> {
  const synthesized = {
    name: "test",
    json: JSON.parse(Testing.synth(stack)),
    hasAmbiguousRegion: false,
    synthesized: new Date(),
  };
  const deployed = new DeployedStack("/nonexistent", undefined);
  const hosts = await adoptedHostsOf(synthesized, deployed);
  const check = (await checkScripts(synthesized, deployed, hosts))(hosts[0]);
  return { check, update: `set -- update\n${check}` };
}

const FILES = {
  "/etc/zookeeper/conf_example/zoo.cfg": "tickTime=2000\ndataDir=/var/lib/zookeeper\nclientPort=2181\n",
  "/etc/zookeeper/conf_example/myid": "1\n",
  "/etc/zookeeper/conf_example/environment": "NAME=zookeeper\n",
  "/var/lib/zookeeper/version-2/log.1": "znodes",
  "/var/lib/agent/meta/boot_id": "1",
  "/etc/mesos/zk": "zk://localhost:2181/mesos\n",
  "/etc/mesos-master/quorum": "1\n",
  "/etc/default/mesos": "API_TOKEN=plum pie\n",
  "/etc/mesos-master/quorum.dpkg-dist": "1\n",
  "/etc/mesos-slave/attributes": "disk:ssd\n",
  "/etc/mesos-slave/resources/cpus": "2\n",
  "/etc/default/marathon": `# It was ${PASSWORD}.\nMARATHON_HTTP_CREDENTIALS=admin:${PASSWORD}\n`,
  "/etc/systemd/system/mesos-slave.service.d/reset.conf": "[Service]\nExecStartPre=/bin/rm /var/lib/agent/meta/slaves/latest\n",
  "/etc/systemd/system/mesos-slave.service.d/limits.conf": "[Service]\nTasksMax=infinity\n",
  "/etc/systemd/system/mesos-slave.service": "[Service]\nExecStart=/usr/sbin/mesos-slave\n",
  "/etc/hosts": "127.0.0.1 localhost\n",
  "/opt/marathon-1.8.222/lib/marathon.jar": "",
  "/opt/jdk/bin/java": "",
};

const PACKAGES = "python3 curl openssl libsasl2-modules default-jre-headless liblog4j1.2-java libslf4j-java libzookeeper-java";

const ZK = "zk://localhost:2181";
const ARGUMENTS = {
  zookeeper: ["/etc/zookeeper/conf/zoo.cfg"],
  "mesos-master": [`--zk=${ZK}/mesos`, "--quorum=1", "--work_dir=/var/lib/master"],
  "mesos-slave": [
    ...[`--master=${ZK}/mesos`, "--work_dir=/var/lib/agent", "--launcher=posix", "--isolation=process"],
    ...["--resources=mem:512;cpus(*):2;disk:100", "--attributes=disk:ssd"],
  ],
  marathon: ["--zk", `${ZK}/marathon`, "--http_credentials", `admin:${PASSWORD}`],
};

export const WEB = {
  id: "/web",
  cmd: "serve",
  env: { DB_PASSWORD: PASSWORD },
  portDefinitions: [{ port: 10000, name: "default", protocol: "tcp" }],
};

const ANSWERS = {
  login: Buffer.from(`admin:${PASSWORD}`).toString("base64"),
  "/metrics/snapshot": { "registrar/log/recovered": 1 },
  "/slaves": { slaves: [{ hostname: "10.10.0.1", active: true }] },
  "/state": { hostname: "10.10.0.1", frameworks: [] },
  "/v2/apps/web": { app: WEB },
};

/** How the daemons differ from those that the stack describes. Later arguments win. */
export interface Differences {
  readonly args?: Partial<typeof ARGUMENTS>;
  readonly answers?: object;
  /** This daemon starts only after the script has seen that its unit restarts. */
  readonly restarting?: keyof typeof ARGUMENTS;
}

/** A host that somebody has set up by hand. Its daemons only listen and answer. */
export class HandBuiltHost extends Sandbox {
  public constructor(root: string) {
    super(root);
    this.run("true");
    Object.entries(FILES).forEach(([path, content]) => this.write(path, content));
    PACKAGES.split(" ").forEach((name) => this.write(`/fake/packages/${name}`, "1\n"));
    this.write("/fake/packages/mesos", "1.11.0-2.0.1\n");
    Object.keys(ARGUMENTS).forEach((name) => this.write(`/fake/active/${name}.service`, ""));
    this.write("/tmp/daemons.py", readFileSync(join(__dirname, "daemons.py")));
    this.run("sh", "-c", "ln -s conf_example /etc/zookeeper/conf && ln -s /etc/zookeeper/conf/myid /var/lib/zookeeper/myid");
  }

  /** Runs a script while the daemons run. */
  public applyBesideDaemons(script: string, { args = {}, answers, restarting }: Differences = {}): Run {
    this.write("/fake/answers.json", JSON.stringify({ ...ANSWERS, ...answers }));
    const starts = Object.entries(ARGUMENTS).map(([name, words]) => {
      const all = [...words, ...(args[name as keyof typeof args] ?? [])].map(shellQuote);
      const command = `python3 -S /tmp/daemons.py ${name} ${all.join(" ")}`;
      if (name === restarting) {
        this.write(`/fake/restarting/${name}.service`, "");
        return `(while [ -e /fake/restarting/${name}.service ]; do /usr/bin/sleep 0.05; done; exec ${command}) &`;
      }
      return `${command} &\nuntil rm /run/listens-${name} 2> /dev/null; do /usr/bin/sleep 0.05; done`;
    });
    const setup = ["mkdir -p /proc", "mount -t proc proc /proc", "ip link set lo up", "ip address add 10.10.0.1/32 dev lo"];
    return this.apply([...setup, ...starts, script].join("\n"));
  }
}
