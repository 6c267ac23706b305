import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import {
  ClusterSecurity,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../../../lib";
import { renderScript } from "../../../../lib/in-place-update/render-script";
import { fillPlaceholders } from "../../../../lib/machine/placeholders";
import { missingLibrary, programWithLibrary, putProgram } from "../../../support/builds/mesos-build";
import { newNetwork } from "../../../support/cluster";
import { Bench, describeMachines, VendorRepository, vendorRepository } from "../../../support/machine";
import { buildPackagesLayer } from "../../../support/machine/base";
import { dependenciesOf, mesosDebFile } from "../../../support/machine/mesos-debs";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { machineConfigs } from "../../../support/stacks/machine-configs";
import { MACHINE } from "../../../support/stacks/one-machine";
import { output } from "../../../support/tools";
import { benchStack } from "../bench-stack";
import { Cluster } from "../cluster";
import { RunningTask, runningTask } from "../tasks";
import { mirror } from "./mirror";

let folder: string;

const shell = (script: string) => output("sh", ["-ec", `cd ${folder}; ${script}`]);

function packed(name: string) {
  const file = `served/${name}.tar.gz`;
  const sha256 = shell(`mkdir -p served; tar --sort=name --mtime=2020-01-01 -czf ${file} ${name}; sha256sum ${file}`).slice(
    0,
    64,
  );
  return { url: `http://packages.example.com/vendor/${name}.tar.gz`, sha256 };
}

/** The packaged daemons without units and start script, and a helper program that needs a library of the build. */
function mesosBuild(name: string, prefix: "/opt/mesos" | "/usr/local", { withLibrary = true } = {}): MesosPackages {
  const deb = mesosDebFile("aventer-mesos");
  shell(`dpkg-deb -x ${deb} deb
    mv deb/usr ${name}; cd ${name}
    rm -r lib/systemd bin/mesos-init-wrapper
    # Binaries allow only a replacement of the same length, which these prefixes have.
    grep -rlF /usr/libexec/mesos . | LC_ALL=C xargs sed -i s,/usr/libexec/mesos,${prefix}/libexec,g
    (cd libexec; find mesos -type f -exec ln -s {} . ';')
    mkdir sbin; mv bin/mesos-master bin/mesos-agent sbin
    touch lib/${name}.build`);
  putProgram(folder, `${name}/libexec/mesos/mesos-fetcher`, programWithLibrary());
  if (withLibrary) {
    putProgram(folder, `${name}/lib/libmissing.so.1`, missingLibrary());
  }
  return MesosPackages.archive({
    version: "1.11.0",
    clusterdRelease: "0.9.0",
    prefix,
    runtimePackages: dependenciesOf(deb),
    ...packed(name),
  });
}

/** Debian's server in the layout of a release. */
function zooKeeperRelease(layer: string): ZooKeeperPackages {
  shell(`mkdir -p zookeeper/lib; cp ${layer}/usr/share/java/zookeeper.jar zookeeper/lib/zookeeper-3.8.0.jar
    for jar in zookeeper-jute slf4j-api metrics-core snappy-java; do cp ${layer}/usr/share/java/$jar.jar zookeeper/lib; done`);
  return ZooKeeperPackages.archive({ version: "3.8.0", ...packed("zookeeper") });
}

const MISSING = "libexec/mesos/mesos-fetcher needs libmissing.so.1, which this machine lacks";

describeMachines("a cluster from archives", () => {
  let builds: Record<"master" | "first" | "second" | "broken", MesosPackages>;
  let release: ZooKeeperPackages;
  let vendor: VendorRepository;
  let cluster: Cluster;
  let task: RunningTask;

  function stackWith(packages: MesosPackages) {
    const stack = benchStack();
    const machines = {
      network: newNetwork(stack),
      operatingSystem: OperatingSystem.DEBIAN_12,
      image: MachineImage.ami("ami-1"),
      size: 1,
    };
    const [nodes, agent, broken] = ["Master", "Agent", "Broken"].map((id) => new NodeGroup(stack, id, machines));
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, packages: release, heapSize: Size.mebibytes(128) });
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper,
      packages: builds.master,
      cluster: "built * here",
      security: ClusterSecurity.open(),
    });
    new MesosAgentPool(stack, "Agents", {
      nodes: agent,
      masters,
      packages,
      zoneAware: false,
      attributes: { disk: "ssd", rack: "a" },
    });
    new MesosAgentPool(stack, "BrokenAgents", { nodes: broken, masters, packages: builds.broken });
    return stack;
  }

  function updateAgent(packages: MesosPackages) {
    const [agent] = cluster.agents;
    const [config] = [...machineConfigs(stackWith(packages)).values()].filter(({ hostname }) => hostname === agent.hostname);
    const [volume] = /vol[0-9a-f]{8,}/.exec(agent.userData) as RegExpExecArray;
    return agent.try(fillPlaceholders(renderScript(config), () => volume).replaceAll(MACHINE.privateIp, agent.privateIp));
  }

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "archives-"));
    const image = await buildPackagesLayer();
    release = zooKeeperRelease(image);
    builds = {
      master: mesosBuild("master", "/opt/mesos"),
      first: mesosBuild("first", "/usr/local"),
      second: mesosBuild("second", "/usr/local"),
      broken: mesosBuild("broken", "/usr/local", { withLibrary: false }),
    };
    vendor = await vendorRepository({ more: join(folder, "served") });
    const bench = await Bench.start(plannedVpc(stackWith(builds.first)), { vendor, image });
    cluster = new Cluster(bench, { ensemble: ["master-1"], masters: ["master-1"], agents: { "agent-1": {} } });
    await bench.keepingLogs("archives", async () => {
      bench.machine("broken-1").expectBrokenBoot();
      await bench.powerOn();
      for (const machine of [...cluster.masters, ...cluster.agents]) {
        expect((await machine.cloudInit()).errors).toEqual([]);
      }
      await cluster.formed(180);
      task = await runningTask(cluster, "survivor");
      // Later updates compare with what this one records.
      expect(await updateAgent(builds.first)).toMatchObject({ status: 0 });
    });
  });
  afterAll(async () => {
    await cluster?.bench.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  const observe = (name: string, body: () => Promise<void>) => test(name, () => cluster.bench.keepingLogs(name, body));
  const agentProcess = () => cluster.agents[0].run("ps -ww -o pid=,args= $(systemctl show -p MainPID --value mesos-agent)");
  const agentFlags = async () => (await cluster.get<{ flags: object }>(cluster.agents[0], "/flags"))?.flags;
  const succeeded = { status: 0, output: expect.stringContaining("restarting mesos-agent") };

  observe("passes the flags to the daemons, and finds the build's libraries", async () => {
    const [master] = cluster.masters;
    expect(await cluster.get(master, "/flags")).toMatchObject({
      flags: { cluster: "built * here", quorum: "1", log_dir: "/var/log/mesos", webui_dir: "/opt/mesos/share/mesos/webui" },
    });
    expect(await agentFlags()).toMatchObject({ attributes: "disk:ssd;rack:a" });
    expect(await master.run("env -i /opt/mesos/libexec/mesos/mesos-fetcher /opt")).toBe("mesos\nzookeeper\n");
  });

  observe("stops a boot and names the missing library", async () => {
    const broken = cluster.bench.machine("broken-1");
    expect(await broken.run("journalctl -u cloud-final -o cat | grep ^mesos-constructs:")).toContain(
      `stopped while checking the archive in /usr/local: ${MISSING}`,
    );
    expect((await broken.services())["mesos-agent"]).toMatchObject({ enabled: "masked", active: "inactive" });
  });

  observe("keeps the installed build if a new one lacks a library", async () => {
    await cluster.agents[0].run("touch /usr/local/lib/foreign.build");
    const before = await agentProcess();
    expect(await updateAgent(builds.broken)).toMatchObject({ status: 1, output: expect.stringContaining(MISSING) });
    expect(await agentProcess()).toBe(before);
    expect(await cluster.agents[0].run("cd /usr; echo local*/lib/*.build")).toBe(
      "local/lib/first.build local/lib/foreign.build\n",
    );
  });

  observe("replaces a build in place, and keeps tasks and other files in the prefix", async () => {
    expect(await updateAgent(builds.second)).toMatchObject(succeeded);
    expect(await cluster.agents[0].run("cd /usr/local/lib; echo *.build")).toBe("foreign.build second.build\n");
    await task.stillRuns();
    expect((await updateAgent(builds.second)).output).toContain("nothing to change");
  });

  observe("changes to packages and back with the same flags, and keeps tasks", async () => {
    const flags = await agentFlags();
    await cluster.agents[0].run(`mkdir -p /run/systemd/system/mesos-agent.service.d; cd /run/systemd/system/mesos-agent.service.d
        printf '[Service]\\nExecStartPre=/bin/sh -c "ldconfig -p > /run/libraries-at-start"' > libraries.conf`);
    expect(await updateAgent(MesosPackages.clusterd({ repository: mirror(vendor) }))).toMatchObject(succeeded);
    expect(await agentProcess()).toContain(" /usr/bin/mesos-agent ");
    // The package's daemon must not load the build's libraries, which have the same names.
    expect(await cluster.agents[0].run("sed -n /libmissing/p /run/libraries-at-start")).toBe("");
    // The order of attributes is undefined with clusterd's start script.
    expect(await agentFlags()).toEqual({
      ...flags,
      attributes: expect.stringMatching(/^(disk:ssd;rack:a|rack:a;disk:ssd)$/),
    });
    expect(await updateAgent(builds.second)).toMatchObject(succeeded);
    expect(await agentProcess()).toContain(" /usr/local/sbin/mesos-agent ");
    await task.stillRuns();
  });
});
