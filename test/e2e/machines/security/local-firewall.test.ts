import { MachineImage, MesosAgentPool, MesosPackages, OperatingSystem } from "../../../../lib";
import { renderScript } from "../../../../lib/in-place-update/render-script";
import { fillPlaceholders } from "../../../../lib/machine/placeholders";
import { metadataFirewall } from "../../../../lib/mesos/security/local-firewall";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { eventually } from "../../../support/eventually";
import {
  Bench,
  buildPackagesLayer,
  describeMachines,
  Machine,
  vendorRepository,
  VendorRepository,
} from "../../../support/machine";
import { INTERNET, LINK_LOCAL } from "../../../support/machine/internet";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { machineConfigs } from "../../../support/stacks/machine-configs";
import { Cluster } from "../cluster";
import { HOSTNAME, oneMachine } from "../one-machine";
import { mirror } from "../software/mirror";

const OS = OperatingSystem.DEBIAN_12;
const AGENT = "agent-0001";
const IPV6 = "fd00:ec2::254";

/** A container behind a bridge, as CNI and Docker create it. The bench has no IPv6, so a second namespace serves that metadata address. */
const NAMESPACES = `set -e
for name in container ec2; do
  ip netns add $name
  ip link add $name up type bridge
  ip link add to-$name up master $name type veth peer name eth0 netns $name
  ip -n $name link set eth0 up
done
address() { ip addr add $2/$4 dev $1 nodad; ip -n $1 addr add $3/$4 dev eth0 nodad; ip -n $1 route add default via $2; }
address container 192.168.9.1 192.168.9.2 24
address container fd00:9::1 fd00:9::2 64
address ec2 fd00:ec2::1 ${IPV6} 64
echo 'table ip bridges { chain out { type nat hook postrouting priority 100; ip saddr 192.168.9.2 masquerade; }; }' >> /etc/nftables.conf
tail -n 1 /etc/nftables.conf | nft -f -
systemd-run -p NetworkNamespacePath=/run/netns/ec2 python3 -c "
import socket
server = socket.create_server(('${IPV6}', 80), family=socket.AF_INET6)
while True: server.accept()[0].close()"`;

/** A cluster with only the firewalls of a closed one. */
function newCluster(vendor: VendorRepository, isEnforced: boolean) {
  const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
  const { stack, masters } = oneMachine(OS, packages);
  Object.assign(masters._security, { taskUser: "tasks", closed: { isEnforced } });
  for (const name of ["first", "second"]) {
    masters.nodes._machines.add({ role: { name, configure: () => metadataFirewall(OS) }, volumes: [], connectsTo: [] });
  }
  new MesosAgentPool(stack, "Agent", {
    masters,
    packages,
    zoneAware: false,
    operatingSystem: OS,
    image: MachineImage.ami("ami-1"),
  });
  return stack;
}

describeMachines("the local firewall", describeFirewall);

function describeFirewall(): void {
  let vendor: VendorRepository;
  let aws: FakeAws;
  let bench: Bench;
  let master: Machine;
  let agent: Machine;

  const observe = (name: string, body: () => Promise<void>) => test(name, () => bench.keepingLogs(`firewall ${name}`, body));

  /** The destinations that a user or the container can connect to. */
  const reached = async (client: string, machine = agent) => {
    const prefix = client === "container" ? "ip netns exec container" : `runuser -u ${client} --`;
    const targets = {
      metadata: `${LINK_LOCAL.metadata}/80`,
      ipv6: `${IPV6}/80`,
      zookeeper: `${master.privateIp}/2181`,
      master: `${master.privateIp}/5050`,
      web: `${INTERNET.webServer}/80`,
    };
    const probes = Object.entries(targets).map(
      ([name, to]) => `! ${prefix} timeout 20 bash -c ': < /dev/tcp/${to}' 2> /dev/null || echo ${name}`,
    );
    return (await machine.run(probes.join("\n"))).trim().replaceAll("\n", " ");
  };
  const ALL = "metadata ipv6 zookeeper master web";
  const ofTasks = async () => [await reached("tasks"), await reached("container")];

  const update = async (isEnforced: boolean) => {
    const [[, config]] = [...machineConfigs(newCluster(vendor, isEnforced))].filter(([path]) => path.includes("/Agent/"));
    const script = fillPlaceholders(renderScript(config), () => /Block_Store_(\w+)/.exec(agent.userData)?.[1])
      .replaceAll("10.20.0.5", agent.privateIp)
      .replaceAll("known-after-apply", master.privateIp);
    await agent.run(`cat > /run/update <<'UPDATE'\n${script}UPDATE\nsh /run/update < /dev/null`);
  };

  beforeAll(async () => {
    [vendor, aws] = [await vendorRepository(), await FakeAws.start()];
    bench = await Bench.start(plannedVpc(newCluster(vendor, true)), { vendor, image: await buildPackagesLayer() });
    await aws.listenAt([{ namespace: bench.namespaces.router, address: LINK_LOCAL.metadata, port: 80 }]);
    [master, agent] = [bench.machine(HOSTNAME), bench.machine(AGENT)];
    await bench.powerOn();
    await bench.keepingLogs("firewall", async () => {
      await new Cluster(bench, { ensemble: [HOSTNAME], masters: [HOSTNAME], agents: { [AGENT]: {} } }).formed(180);
      await agent.run(NAMESPACES);
      // Later updates compare with what this one records.
      await update(true);
    });
  });
  afterAll(async () => {
    await bench?.stop();
    await aws?.stop();
  });

  observe("blocks tasks and containers, and admits root and Telegraf", async () => {
    await eventually(30, async () => expect(await reached("root")).toBe(ALL));
    expect(await reached("telegraf")).toBe("metadata ipv6 web");
    expect(await ofTasks()).toEqual(["web", "web"]);
  });

  observe("keeps unprivileged services from the masters' role", async () => {
    expect(await reached("zookeeper", master)).toBe("zookeeper master web");
    expect(await reached("telegraf", master)).toBe("metadata zookeeper master web");
  });

  observe("survives the distribution's nftables.service and its own stop", async () => {
    for (const command of ["start nftables", "reload nftables", "stop nftables", "start nftables", "stop local-firewall"]) {
      await agent.run(`systemctl ${command}`);
      expect([command, await reached("tasks")]).toEqual([command, "web"]);
    }
    expect(await agent.run("systemctl start local-firewall && nft list tables")).toContain("table ip bridges");
  });

  observe("is removed and added by updates in place", async () => {
    await update(false);
    expect(await ofTasks()).toEqual([ALL, ALL]);
    expect(await agent.run("find /etc /usr/local -name 'local-firewall*'")).toBe("");
    await update(true);
    expect(await ofTasks()).toEqual(["web", "web"]);
  });

  observe("is active after a reboot", async () => {
    await agent.reboot();
    await agent.settled(120);
    expect([await reached("root"), await reached("tasks")]).toEqual(["metadata zookeeper master web", "web"]);
  });

  observe("keeps the previous rules and starts no guarded service if the rules are invalid", async () => {
    for (const [machine, service] of [
      [agent, "mesos-agent"],
      [master, "zookeeper"],
    ] as const) {
      await machine.run("echo invalid >> /etc/local-firewall.nft");
      await machine.try(`timeout 30 systemctl restart ${service}`);
      expect(await machine.run(`systemctl show -p MainPID ${service}`)).toBe("MainPID=0\n");
      expect(await reached("nobody", machine)).not.toContain("metadata");
    }
  });
}
