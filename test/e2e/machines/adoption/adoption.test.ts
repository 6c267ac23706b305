import { writeFileSync } from "fs";
import { join } from "path";
import { eventually } from "../../../support/eventually";
import { newKeyPair } from "../../../support/keys/ssh-keys";
import { describeMachines, Machine, VendorRepository } from "../../../support/machine";
import { temporaryFolder } from "../../../support/tools";
import { Cluster } from "../cluster";
import { printFigure } from "../figures";
import { hostKey } from "../running-cluster";
import { stoppedSince } from "../starts";
import { writeToZooKeeper } from "../watchers";
import { AdoptedProject } from "./adopted-project";
import { bookRepository, buildByHand, emptyMachines, PASSWORDS } from "./book-cluster";
import { differences, Files, filesOf, packagesOf, workloadOf } from "./observations";

const ORIGINALS = "/var/lib/mesos-constructs/adopted";

/** The files that a preview lists for a machine, in the form of `differences()`. */
function previewed(preview: string, { hostname }: Machine): string[] {
  const section = preview.split("\n\n").find((text) => text.split("\n  ")[0].includes(hostname)) ?? "";
  return [...section.matchAll(/^ +(change|create|delete) +(\S*[^/ ]) /gm)].map(([, verb, path]) => `${verb} ${path}`).sort();
}

/** Each test continues with the cluster of the previous one. */
describeMachines("the book's cluster, built by hand", () => {
  const home = temporaryFolder();
  let vendor: VendorRepository;
  let cluster: Cluster;
  let project: AdoptedProject;
  let byHand: { files: Files[]; packages: string[]; workload: Awaited<ReturnType<typeof workloadOf>> };
  let preview: string;

  const onAll = <T>(look: (machine: Machine) => Promise<T>) => Promise.all(cluster.bench.machines.map(look));
  const observe = (name: string, look: () => Promise<void>) => test(name, () => cluster.bench.keepingLogs(name, look), 1_800_000);
  const passwordsIn = (text: string) => Object.values(PASSWORDS).filter((password) => text.includes(password));

  beforeAll(async () => {
    const { privateKeyPath, publicKey } = newKeyPair(home);
    vendor = await bookRepository();
    cluster = await emptyMachines(vendor, publicKey);
    await cluster.bench.keepingLogs("the book's cluster", () => buildByHand(cluster, vendor));
    const knownHosts = await onAll(async (machine) => `${machine.privateIp} ${await hostKey(machine)}\n`);
    writeFileSync(join(home, "known_hosts"), knownHosts.join(""));
    writeFileSync(join(home, "ssh_config"), `IdentityFile ${privateKeyPath}\nUserKnownHostsFile ${home}/known_hosts\n`);
    project = new AdoptedProject(home, cluster.bench.namespaces.internet, "mesosubuntu16");
    const workload = await eventually(120, async () => {
      const now = await workloadOf(cluster);
      expect(now).toMatchObject({
        tasks: [{ state: "TASK_RUNNING" }],
        processes: expect.stringMatching(/^\d+\n$/),
        weights: [{ role: "services", weight: 5 }],
        quotas: [{ role: "test" }],
      });
      return now;
    });
    byHand = { workload, files: await onAll(filesOf), packages: await onAll(packagesOf) };
  }, 1_800_000);
  afterAll(() => cluster?.bench.stop());

  /** Applies while a client writes to ZooKeeper, and checks that nothing is lost. Returns the stopped daemons, except for masters. */
  async function apply(what: string): Promise<string[]> {
    const begun = Date.now();
    const writer = await writeToZooKeeper(cluster.agents[0], cluster.ensemble);
    const output = await project.terraform.apply();
    const { acknowledged, lost, longestPause } = await writer.stop();
    printFigure(`${what}: ${acknowledged} writes, the longest pause ${longestPause.toFixed(1)} s`);
    expect(lost).toEqual([]);
    expect(acknowledged).toBeGreaterThan(10);
    expect(passwordsIn(output + JSON.stringify(await project.terraform.resources()))).toEqual([]);
    expect(await workloadOf(cluster)).toEqual(byHand.workload);
    const stopped = (await stoppedSince(cluster.bench.machines, begun)).sort();
    expect(stopped).toEqual([...new Set(stopped)]);
    // On a busy computer, a master can lose its session and exit before it is stopped.
    return stopped.filter((daemon) => !daemon.endsWith("mesos-master"));
  }

  observe("is read from one machine, without a change, into a project without passwords", async () => {
    const begun = Date.now();
    const output = await project.adopt(`admin@${cluster.masters[2].privateIp}`);
    expect(output).toContain("Read 4 machines: 3 ZooKeeper members, 3 masters, 1 agent, 1 Marathon instance, 1 application.");
    expect(await onAll(filesOf)).toEqual(byHand.files);
    expect(await stoppedSince(cluster.bench.machines, begun)).toEqual([]);
    expect(project.read("applications/web/server.json")).toContain('"DB_PASSWORD": "{{mesos-constructs:keep}}"');
    expect(passwordsIn(output + JSON.stringify(project.files()))).toEqual([]);
  });

  test("has each of its mistakes in the report", () => {
    const report = project.read("REPORT.md");
    const dangers = report.split(/^## /m).find((section) => section.startsWith("Dangers"));
    [
      "/etc/mesos/log_dir (/var/log/cluster) has no effect",
      "/etc/mesos/logging_level (WARNING) has no effect",
      "ZooKeeper never deletes old snapshots",
      "/etc/mesos/credentials has a password or a key, and its mode lets every user read it",
      "The master ignores the ACL action run_task.",
      "runs without offer_timeout, but /etc/mesos-master/offer_timeout has 5mins. On ubuntu1671.",
    ].forEach((mistake) => expect(dangers).toContain(mistake));
    expect(report).not.toMatch(/^## (Do this first|Left out|Not read|Not understood)/m);
  });

  observe("results in a project that compiles, synthesizes, and has a preview, as it is", async () => {
    project.install();
    await project.checkTypes();
    await project.synthesize();
    preview = await project.run("adopt", "--preview");
    expect(passwordsIn(preview)).toEqual([]);
    expect(await onAll(filesOf)).toEqual(byHand.files);
  });

  observe("is not changed on any machine if one fails its check", async () => {
    const [first] = cluster.masters;
    await first.run("mv /etc/marathon/mesos.secret /var/tmp");
    const { status, output } = await project.terraform.try("apply", "-auto-approve");
    await first.run("mv /var/tmp/mesos.secret /etc/marathon");
    expect(output).toContain("ubuntu1670: a secret is not available: cannot read /etc/marathon/mesos.secret");
    expect(status).toBe(1);
    expect(await onAll(filesOf)).toEqual(byHand.files);
  });

  observe("keeps its writes, IDs, task, and packages in the first apply, which stops no daemon twice", async () => {
    expect(await apply("adoption")).toEqual([
      ...cluster.ensemble.map(({ hostname }) => `${hostname} zookeeper`),
      "ubuntu1673 mesos-slave",
    ]);
    expect(await onAll(packagesOf)).toEqual(byHand.packages);
  });

  observe("has changed exactly as previewed, and keeps a copy of each old file", async () => {
    for (const [index, machine] of cluster.bench.machines.entries()) {
      const [before, after] = [byHand.files[index], await filesOf(machine)];
      const happened = differences(before, after).filter((line) => !line.includes(" /var/lib/mesos-constructs/"));
      expect(happened).toEqual(previewed(preview, machine));
      const old = happened.flatMap((line) => /^(?:change|delete) (.*)/.exec(line)?.[1] ?? []);
      expect(old).toContain("/etc/default/mesos");
      expect(old.map((path) => after[ORIGINALS + path])).toEqual(old.map((path) => before[path]));
    }
  });

  observe("works with status, drift, and logs", async () => {
    expect(await project.run("status", "--wait")).toContain("The cluster is healthy.");
    await project.run("drift");
    expect(await project.run("logs", "/web/server")).toContain(`serving as ${byHand.workload.processes}`);
  });

  observe("changes a flag in a rolling update", async () => {
    project.edit("main.ts", "authenticateAgents: true,", "authenticateAgents: true, offerTimeout: Duration.minutes(5),");
    await project.synthesize();
    expect(await apply("a flag")).toEqual([]);
    for (const master of cluster.masters) {
      expect(await cluster.get(master, "/flags")).toMatchObject({ flags: { offer_timeout: "5mins" } });
    }
  });

  observe("moves from Mesosphere's packages to clusterd, after an upgrade of its system", async () => {
    await onAll((machine) => machine.run("ln -sf ../usr/lib/os-release /etc/os-release"));
    const key = `RepositoryKey.fromText(${JSON.stringify(vendor.publicKey)})`;
    const clusterd = `MesosPackages.clusterd({ repository: PackageRepository.apt({ uri: "${vendor.uri}", suite: "./", key: ${key} }) })`;
    project.edit("main.ts", "UBUNTU_16_04", "DEBIAN_12");
    project.edit("main.ts", "  Secret,", "  Secret, PackageRepository, RepositoryKey,");
    project.edit("main.ts", 'MesosPackages.mesosphere({ version: "1.11.0-2.0.1" })', clusterd);
    project.edit("main.ts", "distribution(8)", 'archive({ version: 8, url: "file:///usr/lib/jvm/java-8-openjdk-amd64" })');
    // clusterd's library has no Java bindings, so operators keep a copy. The simulated Marathon loads none.
    project.edit("main.ts", "/usr/lib/libmesos.so", "/opt/libmesos.so");
    await project.synthesize();
    await apply("clusterd");
    for (const packages of await onAll(packagesOf)) {
      expect(packages.match(/^ii +(aventer-)?mesos .*/gm)).toEqual(["ii aventer-mesos 1.11.0-0.9.0"]);
    }
    const agents = await cluster.agents[0].run("ps -e -o args= | grep -oE '/usr/s?bin/mesos-(slave|agent)'");
    expect(agents).toBe("/usr/bin/mesos-agent\n");
  });

  observe("keeps running after a destroy", async () => {
    const [begun, files] = [Date.now(), await onAll(filesOf)];
    await project.terraform.run("destroy", "-auto-approve");
    expect(await project.terraform.resources()).toEqual([]);
    expect(await workloadOf(cluster)).toEqual(byHand.workload);
    expect(await stoppedSince(cluster.bench.machines, begun)).toEqual([]);
    expect(await onAll(filesOf)).toEqual(files);
  });
});
