import { createHash } from "crypto";
import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import {
  ClusterSecurity,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosResources,
  NodeGroup,
  OperatingSystem,
  Size,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { program } from "../../../../lib/bundler/program";
import { renderCloudConfig } from "../../../../lib/cloud-init/render";
import { shellQuote } from "../../../../lib/machine/files/formats";
import { VendorKey } from "../../../fakes/vendors/vendor-key";
import { newNetwork } from "../../../support/cluster";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { savedDirectory } from "../../../support/inputs/user-files";
import {
  Bench,
  buildDebian13,
  describeMachines,
  Machine,
  openVpc,
  repacked,
  vendorRepository,
  VendorRepository,
} from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { machineOf } from "../../../support/stacks/one-machine";
import { benchStack } from "../bench-stack";
import { RunningCluster, SshAccess } from "../running-cluster";
import { stoppedSince } from "../starts";
import { runningTask, RunningTask } from "../tasks";
import { mirror } from "./mirror";

interface Settings {
  readonly version: string;
  readonly maxClientCnxns?: number;
}

const OLD_VERSION = "1.11.0-0.8.0";
const NEW_VERSION = "1.11.0-0.9.0";
const VOTERS = ["node-1", "node-2", "node-3"];
const AGENT = "agents-0001";
const TRAEFIK = "10.20.0.200";

/** The stack is for the system that users get, so the machines have exactly its user data. */
const clusterStack =
  (vendor: VendorRepository) =>
  ({ version, maxClientCnxns }: Settings, { publicKey, access }: SshAccess) => {
    const stack = benchStack();
    const machines = {
      operatingSystem: OperatingSystem.UBUNTU_24_04,
      image: MachineImage.ami("ami-1"),
      keyName: new KeyPair(stack, "Operator", { keyName: "operator", publicKey }).keyName,
      sshCidrs: [`${INTERNET.operator}/32`],
      access,
    };
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), ...machines, size: 3, hostnamePrefix: "node" });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(256), maxClientCnxns });
    const packages = MesosPackages.clusterd({ repository: mirror(vendor), version });
    const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security: ClusterSecurity.open() });
    const resources = MesosResources.parse("cpus:2;mem:1024;disk:2048");
    const agents = new MesosAgentPool(stack, "Agents", { masters, ...machines, size: 1, resources });
    const traefik = { domain: "apps.internal", addresses: [TRAEFIK], cidrBlocks: [`${TRAEFIK}/32`] };
    TraefikDiscovery.fromTraefikDiscoveryAttributes(stack, "Traefik", traefik).resolveOn(agents.nodes);
    return stack;
  };

describeWithTerraform("with Terraform", () => describeMachines("a cluster for Ubuntu 24.04 on Debian 13", describeCluster));

describeMachines("a failed boot on Debian 13", () => {
  test("names its step and its cause from the journal, if cloud-init's log is lost", async () => {
    const config = machineOf(OperatingSystem.UBUNTU_24_04, { packages: [{ name: "no-such-package" }] });
    const losesLog = "bootcmd:\n- ln -sf /dev/null /var/log/cloud-init-output.log\n";
    const userData = renderCloudConfig(config).replace(/^bootcmd:\n|$(?![^])/m, losesLog);
    const bench = await Bench.start(openVpc([{ hostname: "zk-1", userData }]), { base: await buildDebian13() });
    try {
      await bench.keepingLogs("a failed boot on Debian 13", async () => {
        const [machine] = bench.machines;
        machine.expectBrokenBoot();
        await machine.powerOn();
        await machine.cloudInitEnded();
        expect(await machine.run("cat /var/log/cloud-init-output.log")).toBe("");
        expect(await machine.run(`python3 -c ${shellQuote(program("update/first_boot.py"))}`)).toMatch(
          /^stopped while installing .*Unable to locate package no-such-package/,
        );
      });
    } finally {
      await bench.stop();
    }
  }, 3_000_000);
});

function describeCluster(): void {
  let running: RunningCluster<Settings>;
  let task: RunningTask;

  beforeAll(async () => {
    const vendor = await vendorRepository({ more: repacked(savedDirectory({}), "aventer-mesos", OLD_VERSION) });
    running = await RunningCluster.startUpdated<Settings>({
      stack: clusterStack(vendor),
      settings: { version: OLD_VERSION },
      members: { ensemble: VOTERS, masters: VOTERS, agents: { [AGENT]: {} } },
      vendor,
      base: await buildDebian13(),
    });
    // The task's framework is a unit of this test, which the library does not know.
    const exception = "$nrconf{override_rc}{qr(^framework-)} = 0;";
    await running.machine(AGENT).run(`echo '${exception}' > /etc/needrestart/conf.d/test.conf`);
    task = await running.bench.keepingLogs("a task on Debian 13", () => runningTask(running.cluster, "survivor"));
  }, 3_000_000);
  afterAll(() => running?.stop());

  const observe = (name: string, body: () => Promise<void>) => test(name, () => running.bench.keepingLogs(name, body));
  const onEach = (look: (machine: Machine) => Promise<void>) =>
    Promise.all(running.bench.machines.map(look)).then(() => undefined);
  const versionOf = (machine: Machine, name: string) => machine.run(`dpkg-query -W -f='\${Version}' ${name}`);
  const servicesOf = ({ hostname }: Machine) => (hostname === AGENT ? ["mesos-agent"] : ["mesos-master", "zookeeper"]);

  observe("boots without a warning of cloud-init", () =>
    onEach(async (machine) => {
      expect(await machine.run(". /etc/os-release && echo $ID $VERSION_ID")).toBe("debian 13\n");
      const { errors, log } = await machine.cloudInit();
      expect([errors, log.match(/.*(WARNING|DEPRECATED|Traceback).*/g)]).toEqual([[], null]);
    }),
  );

  observe("resolves names through systemd-resolved, also those of dnsmasq", async () => {
    await onEach(async (machine) => {
      expect(await machine.run("systemctl is-active systemd-resolved; grep ^nameserver /etc/resolv.conf")).toBe(
        "active\nnameserver 127.0.0.53\n",
      );
      expect(await machine.run("hostname -f")).toBe(`${machine.hostname}.mesos.example.internal\n`);
      for (const { hostname, privateIp } of running.bench.machines) {
        const found = await machine.run(`getent ahostsv4 ${hostname}.mesos.example.internal; getent hosts ${privateIp}`);
        expect(new Set(found.match(/^\S+/gm))).toEqual(new Set([privateIp]));
        expect(found.trim().split("\n").at(-1)?.split(/\s+/)[1]).toBe(`${hostname}.mesos.example.internal`);
      }
    });
    expect(await running.machine(AGENT).run("getent hosts web.apps.internal")).toMatch(`${TRAEFIK} `);
  });

  observe(
    "gets a security update of a library, after which needrestart restarts sshd and no service of the cluster",
    async () => {
      const begun = Date.now();
      await onEach(async (machine) => {
        const units = "unattended-upgrades apt-daily.timer apt-daily-upgrade.timer";
        expect(await machine.run(`systemctl is-active ${units}`)).toBe("active\n".repeat(3));
        // needrestart makes systemd execute itself again, which would disconnect a systemctl that waits.
        await machine.run("systemctl start apt-daily && systemctl start --no-block apt-daily-upgrade");
        await machine.run('until jobs=$(systemctl list-jobs --no-legend 2>&1) && [ -z "$jobs" ]; do sleep 1; done');
        expect([await versionOf(machine, "zlib1g"), await versionOf(machine, "aventer-mesos")]).toEqual([
          expect.stringMatching(/\+security1$/),
          OLD_VERSION,
        ]);
        const hasOldLibrary = async (service: string) =>
          /libz\.so.*\(deleted\)/.test(await machine.run(`cat /proc/$(systemctl show -p MainPID --value ${service})/maps`));
        const services = servicesOf(machine);
        expect(await Promise.all(["ssh", ...services].map(hasOldLibrary))).toEqual([false, ...services.map(() => true)]);
      });
      expect(await stoppedSince(running.bench.machines, begun)).toEqual([]);
      await task.stillRuns();
    },
  );

  observe("changes a package and a setting in a rolling update, which restarts each service once", async () => {
    const begun = Date.now();
    await running.deploy({ version: NEW_VERSION, maxClientCnxns: 99 });
    const stopped = await stoppedSince(running.bench.machines, begun);
    const all = running.bench.machines.flatMap((machine) => servicesOf(machine).map((name) => `${machine.hostname} ${name}`));
    expect([...stopped].sort()).toEqual(all.sort());
    const turns = stopped.map((each) => each.split(" ")[0]).filter((name, index, names) => name !== names[index - 1]);
    expect(turns).toEqual([...VOTERS.map(() => expect.stringMatching(/^node-/)), AGENT]);
    expect(await running.cluster.missing()).toEqual([]);
    await task.stillRuns();
    await onEach(async (machine) => {
      expect(await versionOf(machine, "aventer-mesos")).toBe(NEW_VERSION);
      await machine.checkSoundness();
    });
    expect(await running.machine(VOTERS[0]).run("cat /etc/zookeeper/conf/zoo.cfg")).toContain("maxClientCnxns=99");
  });

  describe("with apt 3, which verifies signatures with sqv", () => {
    const [LIST, KEY] = ["/etc/apt/sources.list.d/signed.list", "/signed/key.asc"];
    let key: VendorKey;
    let other: VendorKey;

    beforeAll(() => {
      [key, other] = [new VendorKey(), new VendorKey()];
    });
    afterAll(() => [key, other].forEach((each) => each?.remove()));

    /** Runs a script with the functions of programs, on a machine that has one more repository. */
    async function withRepository(
      files: { key: string; published?: string },
      signer: string,
      programs: string[],
      script: string,
    ) {
      const release = `Date: Wed, 01 Jan 2020 00:00:00 UTC\nSHA256:\n ${createHash("sha256").digest("hex")} 0 Packages\n`;
      const texts = {
        "key.asc": files.key,
        "published.asc": files.published ?? "",
        InRelease: key.gpg(["--clearsign"], release),
      };
      const { output } = await running.machine(AGENT).try(`set -eu
        trap 'rm -r /signed ${LIST}' EXIT
        mkdir -p /signed/new /signed/state/downloads && cd /signed && touch Packages
        ${Object.entries(texts)
          .map(([name, text]) => `printf %s ${shellQuote(text)} > ${name}`)
          .join("\n")}
        echo 'deb [signed-by=${KEY},${signer}] copy:/signed ./' > ${LIST}
        echo ${LIST} > state/files
        echo file:/signed/published.asc > state/downloads/${KEY.replaceAll("/", "_")}
        NEW=/signed/new ATTEMPT=/signed/attempt STATE=/signed/state step=testing
        log() { :; }
        ${program(...programs)}
        ${script}`);
      return output;
    }

    test.each<[string, () => [string, string], string]>([
      ["an expired key", () => [key.expired, key.fingerprint], "A signing key has expired"],
      ["a replaced key", () => [other.valid, other.fingerprint], "key is missing or wrong"],
      ["a key that is not pinned", () => [key.valid, other.fingerprint], "key is missing or wrong"],
      ["a web page in place of the key", () => ["<html>", key.fingerprint], "key is missing or wrong"],
    ])("a step names %s", async (_, given, fix) => {
      const [text, signer] = given();
      const script = 'retry apt-get -qq update || echo "fix: $fix"';
      expect(await withRepository({ key: text }, signer, ["installed/software/retry.sh"], script)).toMatch(
        new RegExp(`^fix: .*${fix}`, "m"),
      );
    });

    test.each<[string, () => string, string]>([
      ["leaves out the repository if the published key has expired too", () => key.expired, "signed\n"],
      ["leaves out the repository if the published key is a different one", () => other.valid, "signed\n"],
      ["renews the key", () => key.valid, ""],
    ])("for an expired key, reboot --upgrade %s", async (_, published, leftOut) => {
      const programs = ["installed/software/retry.sh", "update/software/downloads.sh", "cli/reboot/apt.sh"];
      const script = 'read_despite_expired_keys && { cat "$NEW/expired" 2> /dev/null || true; }';
      expect(await withRepository({ key: key.expired, published: published() }, key.fingerprint, programs, script)).toBe(leftOut);
    });
  });
}
