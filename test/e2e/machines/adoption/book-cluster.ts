import { cpSync, readFileSync } from "fs";
import { join } from "path";
import { daemonScript, FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { eventually } from "../../../support/eventually";
import { Bench, buildPackagesLayer, Machine, openVpc, VendorRepository, vendorRepository, Vpc } from "../../../support/machine";
import { debianImage, once } from "../../../support/machine/base";
import { INTERNET } from "../../../support/machine/internet";
import { Cluster } from "../cluster";

const DOMAIN = "example.internal";
const hosts = (...numbers: readonly number[]) => numbers.map((n) => ({ hostname: `ubuntu16${n}`, privateIp: `10.20.0.${n}` }));
const MASTERS = hosts(70, 71, 72);

/** Every password of the cluster, by its variable in by-hand.sh. */
export const PASSWORDS = {
  AGENT_PASSWORD: "agent-Kq7vPz",
  MARATHON_PASSWORD: "marathon-Xw3nRt",
  ADMIN_PASSWORD: "admin-Hd8sLm",
  DATABASE_PASSWORD: "database-Bf5yGc",
};

export const MARATHON_VERSION = "1.7.189";

export const MARATHON_UNIT = `[Unit]
Description=Marathon (simulated)
[Service]
WorkingDirectory=/usr/share/marathon
EnvironmentFile=/etc/default/marathon
ExecStart=/usr/share/marathon/bin/marathon
Restart=always
RestartSec=60
User=marathon
LimitNOFILE=1024
[Install]
WantedBy=multi-user.target
`;

const MARATHON_JAR = `usr/share/marathon/lib/mesosphere.marathon.marathon-${MARATHON_VERSION}.jar`;

const JAVA = "/usr/lib/jvm/java-8-openjdk-amd64/bin/java";

/** The process looks like a JVM, but its Java is a copy of Python. That accepts the options that start with -X. */
const MARATHON_LAUNCHER = `#!/bin/bash
options=$(printf '%s\\n' $JAVA_OPTS | grep -e ^-X)
keep_state=yes elect_leader=yes simulated_version=${MARATHON_VERSION} exec ${JAVA} $options /${MARATHON_JAR}
`;

function marathonFiles(): Record<string, string> {
  const modules = ["applications.py", "election.py", "logback.py", "scheduler.py", "state.py"];
  return {
    "usr/share/marathon/bin/marathon": MARATHON_LAUNCHER,
    [MARATHON_JAR]: daemonScript("simulated-marathon/marathon"),
    ...Object.fromEntries(modules.map((name) => [`usr/share/marathon/lib/${name}`, daemonScript(`simulated-marathon/${name}`)])),
    "lib/systemd/system/marathon.service": MARATHON_UNIT,
    "etc/default/marathon": "MARATHON_MESOS_USER=root\n",
  };
}

/**
 * A mirror of what the book installs: Mesos, Debian's ZooKeeper server, Marathon, and a fake Java 8.
 *
 * @param change adds or replaces files
 */
export async function bookRepository(change?: (fakes: FakeDownloads) => void): Promise<VendorRepository> {
  const fakes = new FakeDownloads();
  try {
    const script = "../../../e2e/machines/adoption/zookeeper-packages.sh";
    const zooKeeper = await once(
      "zookeeper-packages",
      script,
      {},
      [readFileSync(join(__dirname, "zookeeper-packages.sh"))],
      await debianImage(),
    );
    cpSync(zooKeeper, fakes.folder, { recursive: true });
    fakes.package("openjdk-8-jre-headless", "8u402-ga", {}, `install -D /usr/bin/python3 ${JAVA}`);
    const user = "id marathon || useradd --system --user-group marathon";
    fakes.package(
      "marathon",
      `${MARATHON_VERSION}-0.1.20190125223314.ubuntu1604`,
      marathonFiles(),
      user,
      "openjdk-8-jre-headless",
    );
    change?.(fakes);
    return await vendorRepository({ more: fakes.folder });
  } finally {
    fakes.remove();
  }
}

const agentHosts = (count: number) => hosts(...Array.from({ length: count }, (_, index) => 73 + index));

/** Machines in one open network, with their names in DNS. The operator can log in as `admin`. */
export function bookNetwork(publicKey: string, agents: number): Vpc {
  const all = [...MASTERS, ...agentHosts(agents)];
  const vpc = openVpc(all.map((host) => ({ ...host, publicKey, userData: `#cloud-config\nhostname: ${host.hostname}\n` })));
  const ssh = { protocol: "tcp", fromPort: 22, toPort: 22 };
  return {
    ...vpc,
    domainName: DOMAIN,
    zones: [DOMAIN, "20.10.in-addr.arpa"],
    records: all.flatMap(({ hostname, privateIp }) => [
      { name: `${hostname}.${DOMAIN}`, type: "A", values: [privateIp] },
      { name: `${privateIp.split(".").reverse().join(".")}.in-addr.arpa`, type: "PTR", values: [`${hostname}.${DOMAIN}`] },
    ]),
    rules: [...vpc.rules, { direction: "ingress", securityGroup: "sg-open", peer: `${INTERNET.operator}/32`, ...ssh }],
  };
}

/**
 * Three machines for ZooKeeper and masters, and others for agents. They have only their operating system.
 *
 * @param image a folder with additional files for the machines
 */
export async function emptyMachines(vendor: VendorRepository, publicKey: string, agents = 1, image?: string): Promise<Cluster> {
  const layers = [image, await buildPackagesLayer()].filter(Boolean).join(":");
  const bench = await Bench.start(bookNetwork(publicKey, agents), { vendor, image: layers });
  const masters = MASTERS.map(({ hostname }) => hostname);
  await bench.powerOn();
  const names = agentHosts(agents).map(({ hostname }) => [hostname, {}]);
  return new Cluster(bench, { ensemble: masters, masters, agents: Object.fromEntries(names) });
}

/** Follows the book, with Marathon on the first master. Resolves when the application runs. */
export async function buildByHand(cluster: Cluster, vendor: VendorRepository): Promise<void> {
  const variables = {
    ...PASSWORDS,
    MASTERS: MASTERS.map(({ privateIp }) => privateIp).join(" "),
    REPOSITORY: vendor.uri,
    REPOSITORY_KEY: vendor.publicKey,
    // On cgroup version 1, clusterd's agent aborts without such an isolator.
    ISOLATION: process.env.MESOS_DEBS ? "cgroups/cpu,cgroups/mem" : "posix/cpu,posix/mem",
  };
  const assignments = Object.entries(variables).map(([name, value]) => `${name}='${value}'`);
  const functions = readFileSync(join(__dirname, "by-hand.sh"), "utf8");
  const type = (machines: readonly Machine[], commands: string) =>
    Promise.all(
      machines.map(async (machine) => {
        const { status, output } = await machine.try([...assignments, functions, commands].join("\n"), { timeoutSeconds: 900 });
        if (status !== 0) {
          throw new Error(`on ${machine.hostname}, exit status ${status}: ${commands}\n${output.slice(-4000)}`);
        }
      }),
    );
  const [first, second] = cluster.masters;
  await Promise.all(cluster.bench.machines.map((machine) => machine.cloudInit()));
  await Promise.all([
    type(cluster.masters, "install_mesos; start_zookeeper; start_master"),
    type(cluster.agents, "install_mesos; start_agent"),
  ]);
  await cluster.formed(600);
  await type([first], "start_marathon; fill_cluster");
  await type([second], "forget_restart");
  await eventually(300, async () => expect(await askMarathon(cluster, "/v2/deployments")).toEqual([]));
}

export async function askMarathon<T>({ masters: [first] }: Cluster, path: string): Promise<T> {
  const url = `http://${first.privateIp}:8080${path}`;
  return JSON.parse(await first.run(`curl -sSf --max-time 60 --user admin:${PASSWORDS.ADMIN_PASSWORD} '${url}'`)) as T;
}
