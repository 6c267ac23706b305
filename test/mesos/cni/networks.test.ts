import { ref, Token } from "cdktf";
import * as fc from "fast-check";
import {
  ClusterNetwork,
  CniNetwork,
  CniPlugins,
  Launcher,
  MesosAgentPool,
  MesosPackages,
  MesosResources,
  OperatingSystem,
} from "../../../lib";
import { withMasters } from "../clusters";
import { agent } from "./agents";

const SUBNET = { subnet: "172.16.28.0/24" };
const bridge = (name: string, props: object = {}) =>
  CniNetwork.bridge(name, { bridge: `${name}0`, ipam: { subnet: "172.16.28.0/24" }, ...props });
const withIpam = (ipam: object) => CniNetwork.bridge("test", { ipam: { ...SUBNET, ...ipam } });
const ubuntu16 = (version: string) => ({
  operatingSystem: OperatingSystem.UBUNTU_16_04,
  packages: MesosPackages.mesosphere({ version }),
});
const image = CniPlugins.directory("/opt/cni/bin");

describe("agents with CNI networks", () => {
  test("get one file for each network, both flags, the isolator, the plugins, and iptables", () => {
    const machine = agent({
      cniNetworks: [
        bridge("test"),
        CniNetwork.of("calico", { type: "calico", ipam: { type: "calico-ipam" }, datastore_type: "etcdv3" }),
      ],
      cniPlugins: [CniPlugins.distribution(), CniPlugins.directory("/opt/calico/bin")],
    });
    expect(machine.files.map(({ path }) => path).filter((path) => path.startsWith("/etc/mesos-cni/"))).toEqual([
      "/etc/mesos-cni/calico.json",
      "/etc/mesos-cni/test.json",
    ]);
    expect(JSON.parse(machine.file("/etc/mesos-cni/calico.json").content)).toEqual({
      cniVersion: "0.2.0",
      name: "calico",
      type: "calico",
      ipam: { type: "calico-ipam" },
      datastore_type: "etcdv3",
    });
    expect(machine.file("/etc/mesos-agent/network_cni_config_dir").content).toBe("/etc/mesos-cni\n");
    expect(machine.file("/etc/mesos-agent/network_cni_plugins_dir").content).toBe("/usr/lib/cni:/opt/calico/bin\n");
    expect(machine.file("/etc/mesos-agent/isolation").content).toBe("cgroups/cpu,cgroups/mem,network/cni\n");
    expect(machine.packages).toEqual(expect.arrayContaining(["containernetworking-plugins", "iptables"]));
  });

  test("get nothing for CNI without networks", () => {
    const machine = agent({ cniNetworks: [] });
    expect(machine.files.map(({ path }) => path).join()).not.toMatch(/cni/);
    expect(machine.packages).not.toContain("iptables");
    expect(machine.file("/etc/mesos-agent/isolation").content).toBe("cgroups/cpu,cgroups/mem\n");
  });

  test("install plugins from an archive if the distribution has no package", () => {
    const archive = CniPlugins.archive({
      url: "https://mirror.example.com/cni.tgz",
      sha256: "A".repeat(64),
      directory: "/opt/cni",
    });
    const { stack, masters } = withMasters();
    const pool = () => new MesosAgentPool(stack, "Old", { masters, ...ubuntu16("1.11.0"), cniNetworks: [bridge("test")] });
    expect(pool).toThrow(
      /\[.*Old\] CniPlugins.distribution\(\) requires .*: Ubuntu 22.04, Ubuntu 24.04, Debian 12.*, got "Ubuntu 16.04"; use `cniPlugins: \[CniPlugins.archive/,
    );
    const machine = agent({ cniNetworks: [bridge("test")], cniPlugins: [archive] });
    expect(machine.downloads).toEqual([`/opt/cni: unpacked from https://mirror.example.com/cni.tgz, SHA-256 ${"a".repeat(64)}`]);
    expect(machine.packages).not.toContain("containernetworking-plugins");
    expect(machine.packages).toContain("iptables");
  });

  test("enable IP forwarding before Docker starts", () => {
    const beside = agent({ cniNetworks: [bridge("test")], flags: { containerizers: ["docker", "mesos"] } });
    const unit = beside.file("/usr/local/lib/systemd/system/cni-forwarding.service").content;
    expect(unit).toContain("ExecStart=/sbin/sysctl -w net.ipv4.ip_forward=1\n");
    expect(beside.file("/etc/systemd/system/docker.service.d/cni.conf").content).toMatch(
      /\nWants=cni-forwarding.service\nAfter=cni-forwarding.service\n/,
    );
    const alone = agent({ cniNetworks: [bridge("test")] }).files.map(({ path }) => path);
    expect(alone.filter((path) => /docker|forwarding/.test(path))).toEqual([]);
  });

  test("can use a custom directory of networks with flags instead", () => {
    const flags = { networkCniConfigDir: "/etc/cni/net.d", networkCniPluginsDir: "/opt/cni/bin" };
    expect(agent({ flags }).file("/etc/mesos-agent/network_cni_config_dir").content).toBe("/etc/cni/net.d\n");
    expect(() => agent({ flags, cniNetworks: [bridge("test")] })).toThrow(/flags.networkCniConfigDir.*cniNetworks/);
  });

  test("require Mesos 1.1.0 for mapped ports and several directories of plugins", () => {
    const mapped = { cniNetworks: [CniNetwork.portMapper(bridge("web"))], cniPlugins: [image] };
    expect(() => agent({ ...ubuntu16("1.0.1"), ...mapped })).toThrow(
      'CniNetwork.portMapper() requires Mesos 1.1.0, got "Mesos 1.0.1"',
    );
    expect(() =>
      agent({ ...ubuntu16("1.0.1"), cniNetworks: [bridge("web")], cniPlugins: [image, CniPlugins.directory("/opt/b")] }),
    ).toThrow('cniPlugins with several directories requires Mesos 1.1.0, got "Mesos 1.0.1"');
  });

  test.each<[string, object, string]>([
    [
      "two networks with the same name",
      { cniNetworks: [bridge("a"), bridge("a")] },
      'names of cniNetworks must be unique, got "a"',
    ],
    [
      "two networks with the same bridge",
      { cniNetworks: [bridge("a", { bridge: "cni0" }), CniNetwork.of("b", { type: "bridge" })] },
      'bridges of cniNetworks must be unique, got "cni0"',
    ],
    [
      "overlapping subnets",
      { cniNetworks: [bridge("a"), CniNetwork.portMapper(bridge("b", { ipam: { subnet: "172.16.0.0/16" } }))] },
      'the subnet of the CNI network b must not overlap the CNI network a, 172.16.28.0/24, got "172.16.0.0/16"; use a free subnet',
    ],
    [
      "an overlapping subnet in a list of ranges",
      {
        cniNetworks: [
          bridge("a"),
          CniNetwork.of("b", {
            type: "ptp",
            ipam: { type: "host-local", ranges: [[{ subnet: "fd00::/64" }], [{ subnet: "172.16.28.128/25" }]] },
          }),
        ],
      },
      'the subnet of the CNI network b must not overlap the CNI network a, 172.16.28.0/24, got "172.16.28.128/25"',
    ],
    [
      "a subnet of the cluster",
      { cniNetworks: [bridge("a", { ipam: { subnet: "10.20.240.0/20" } })] },
      'the subnet of the CNI network a must not overlap the cluster\'s network, 10.20.0.0/16, got "10.20.240.0/20"',
    ],
    [
      "link-local addresses",
      { cniNetworks: [bridge("a", { ipam: { subnet: "169.254.0.0/17" } })] },
      "the CNI network a must not overlap the link-local addresses with the VPC's resolver, 169.254.0.0/16",
    ],
    [
      "Docker's default network",
      { cniNetworks: [bridge("a", { ipam: { subnet: "172.17.8.0/24" } })], flags: { containerizers: ["mesos", "docker"] } },
      "the CNI network a must not overlap Docker's default network, 172.17.0.0/16",
    ],
    ["plugins without networks", { cniPlugins: [image] }, "cniPlugins must not be empty, and requires cniNetworks"],
    [
      "networks without plugins",
      { cniNetworks: [bridge("a")], cniPlugins: [] },
      "cniPlugins must not be empty, and requires cniNetworks; omit it",
    ],
    [
      "an isolator that excludes CNI",
      {
        cniNetworks: [bridge("a")],
        flags: { isolation: ["cgroups/cpu", "cgroups/mem", "network/port_mapping"] },
        resources: MesosResources.parse("ephemeral_ports:[32768-57343]"),
        packages: MesosPackages.archive({
          version: "1.11.0",
          clusterdRelease: "0.9.0",
          url: "https://files.example.com/mesos.tgz",
          sha256: "a".repeat(64),
          portMappingIsolator: true,
        }),
      },
      'flags.isolation must contain at most one isolator network/*, got "network/port_mapping", "network/cni"',
    ],
    [
      "a launcher without namespaces",
      { cniNetworks: [bridge("a")], flags: { launcher: Launcher.POSIX } },
      "flags.networkCniConfigDir requires the launcher linux",
    ],
  ])("reject %s", (_, props, message) => {
    expect(() => agent(props)).toThrow(message);
  });

  test("check the subnets of an imported network", () => {
    const { stack, masters, network: cluster } = withMasters();
    const network = ClusterNetwork.fromAttributes(stack, "Company", {
      vpcId: cluster.vpcId,
      cidrBlock: "172.16.0.0/20",
      domainName: "mesos.example.internal",
      subnets: [{ subnetId: "subnet-1", availabilityZone: "eu-west-1a", cidrBlock: "172.16.4.0/24" }],
      zoneId: "Z1",
      reverseZoneId: "Z2",
    });
    const cniNetworks = [bridge("a", { ipam: { subnet: "172.16.5.0/24" } })];
    expect(() => new MesosAgentPool(stack, "Agents", { masters, network, cniNetworks })).toThrow(
      "must not overlap the cluster's network, 172.16.0.0/20",
    );
  });
});

describe("CniNetwork.bridge", () => {
  test.each<[string, () => CniNetwork, string]>([
    [
      "a name with a slash",
      () => bridge("a/b", { bridge: "b0" }),
      '[CniNetwork] name must be 1 to 64 letters, digits, and . _ -, starting with a letter or digit, got "a/b"',
    ],
    ["the name of a hidden file", () => CniNetwork.of(".a", { type: "bridge" }), 'starting with a letter or digit, got ".a"'],
    [
      "a long bridge name",
      () => bridge("a", { bridge: "mesos-cni-test-0" }),
      "[CniNetwork a] bridge must be an unused interface name",
    ],
    ["an interface of the machine", () => bridge("a", { bridge: "ens5" }), 'letters, digits, and . _ -, got "ens5"'],
    ["Docker's bridge", () => bridge("a", { bridge: "docker0" }), 'letters, digits, and . _ -, got "docker0"'],
    ["masquerading without a gateway", () => bridge("a", { isGateway: false, ipMasq: true }), "ipMasq requires isGateway"],
    [
      "a large mtu",
      () => bridge("a", { mtu: 65536 }),
      "mtu must be a whole number from 68 to 65535, got 65536; use a value such as 1500",
    ],
    ["a subnet without a prefix length", () => withIpam({ subnet: "172.16.28" }), "[CniNetwork test] ipam.subnet"],
    ["a subnet with host bits", () => withIpam({ subnet: "172.16.28.1/24" }), "172.16.28.0/24"],
    ["a subnet without host addresses", () => withIpam({ subnet: "172.16.28.0/31" }), "from /8 to /30"],
    [
      "the network address as the gateway",
      () => withIpam({ gateway: "172.16.28.0" }),
      "ipam.gateway must be a host address in the subnet 172.16.28.0/24",
    ],
    ["the broadcast address", () => withIpam({ rangeEnd: "172.16.28.255" }), "use an address from 172.16.28.1 to 172.16.28.254"],
    [
      "a range outside the subnet",
      () => withIpam({ rangeStart: "172.16.29.2" }),
      "ipam.rangeStart must be a host address in the subnet",
    ],
    [
      "a reversed range",
      () => withIpam({ rangeStart: "172.16.28.20", rangeEnd: "172.16.28.10" }),
      'ipam.rangeStart and ipam.rangeEnd leave no address for containers, got "172.16.28.20", "172.16.28.10"; use a larger range',
    ],
    ["a range with only the gateway", () => withIpam({ rangeEnd: "172.16.28.1" }), "leave no address for containers"],
    ["a route without a network", () => withIpam({ routes: [{ dst: "default" }] }), "ipam.routes.dst"],
    [
      "a next hop outside the subnet",
      () => withIpam({ routes: [{ dst: "0.0.0.0/0", gw: "10.0.0.1" }] }),
      "ipam.routes.gw must be a host address",
    ],
    ["the name of a DNS server", () => bridge("a", { dns: { nameservers: ["dns.example"] } }), "dns.nameservers"],
    [
      "an empty list of DNS servers",
      () => bridge("a", { dns: { nameservers: [] } }),
      "dns.nameservers must not be empty, because Mesos would ignore all of dns",
    ],
    [
      "two domains in one text",
      () => bridge("a", { dns: { nameservers: ["10.0.0.2"], search: ["a b"] } }),
      'dns.search[0] must be a domain, got "a b"; use a value such as example.internal',
    ],
  ])("rejects %s", (_, make, message) => {
    expect(make).toThrow(message);
  });

  test("passes Terraform references on", () => {
    const [subnet, gateway] = ["subnet", "gateway"].map((name) => Token.asString(ref(`var.${name}`)));
    const network = withIpam({ subnet, gateway, rangeStart: "10.0.0.1" });
    const { ipam } = JSON.parse(agent({ cniNetworks: [network] }).file("/etc/mesos-cni/test.json").content);
    expect(ipam).toMatchObject({ subnet: "${var.subnet}", gateway: "${var.gateway}", rangeStart: "10.0.0.1" });
  });

  test("accepts only host addresses as the gateway", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 22, max: 29 }), fc.integer({ min: -2, max: 1030 }), (length, offset) => {
        const size = 2 ** (32 - length);
        const text = (n: number) => `172.16.${128 + Math.floor(n / 256)}.${((n % 256) + 256) % 256}`;
        const make = () => withIpam({ subnet: `172.16.128.0/${length}`, gateway: text(offset) });
        if (offset >= 1 && offset <= size - 2) {
          expect(make).not.toThrow();
        } else {
          expect(make).toThrow("ipam.gateway must be a host address");
        }
      }),
    );
  });
});

describe("CniNetwork.portMapper", () => {
  test.each<[string, () => CniNetwork, string]>([
    ["a network with mapped ports", () => CniNetwork.portMapper(CniNetwork.portMapper(bridge("a"))), "already maps ports"],
    [
      "a long chain",
      () => CniNetwork.portMapper(bridge("a"), { chain: "M".repeat(29) }),
      "chain must be a name of 1 to 28 letters, digits, and _ -",
    ],
    [
      "a network name that is too long for a chain",
      () => CniNetwork.portMapper(bridge("a".repeat(23), { bridge: "a0" })),
      "chain must be a name of 1 to 28 letters",
    ],
    [
      "several excluded devices",
      () => CniNetwork.portMapper(bridge("a"), { excludeDevices: ["a0", "b0"] }),
      'excludeDevices must have at most one interface, got "a0", "b0"',
    ],
  ])("rejects %s", (_, make, message) => {
    expect(make).toThrow(message);
  });

  test("excludes no device of an unknown plugin", () => {
    const mapped = CniNetwork.portMapper(CniNetwork.of("weave", { type: "weave-net" }));
    expect(JSON.parse(mapped._file)).toEqual({
      cniVersion: "0.2.0",
      name: "weave",
      type: "mesos-cni-port-mapper",
      excludeDevices: [],
      chain: "MESOS-WEAVE",
      delegate: { cniVersion: "0.2.0", type: "weave-net" },
    });
  });
});

describe("CniNetwork.of", () => {
  test.each<[string, object, string]>([
    ["a list of plugins", { plugins: [{ type: "bridge" }] }, "config must not have `name` or `plugins`; pass the name as"],
    ["a name in the configuration", { type: "bridge", name: "b" }, "config must not have `name` or `plugins`"],
    [
      "a later CNI version",
      { type: "bridge", cniVersion: "0.3.1" },
      'config.cniVersion must be 0.1.0 or 0.2.0, the versions that Mesos can read, got "0.3.1"',
    ],
    ["a missing plugin", { ipam: { type: "dhcp" } }, "config.type must be the file name of a plugin"],
    [
      "the path of a plugin",
      { type: "/opt/cni/bin/bridge" },
      "config.type must be the file name of a plugin; for mesos-cni-port-mapper use CniNetwork.portMapper(), got",
    ],
    [
      "an IPAM without a plugin",
      { type: "macvlan", ipam: { subnet: "192.168.0.0/24" } },
      "config.ipam.type must be the file name of a plugin",
    ],
    ["text as IPAM", { type: "macvlan", ipam: "dhcp" }, 'config.ipam must be an object, got "dhcp"'],
    [
      "routes without dst",
      { type: "ptp", ipam: { type: "host-local", routes: [{ to: "0.0.0.0/0" }] } },
      "config.ipam.routes[0] must be an object with the text `dst`",
    ],
    ["one route without a list", { type: "ptp", ipam: { type: "dhcp", routes: {} } }, "config.ipam.routes must be a list"],
    ["text as nameservers", { type: "ptp", dns: { nameservers: "10.0.0.2" } }, "config.dns.nameservers must be a list"],
    ["a number as the domain", { type: "ptp", dns: { domain: 1 } }, "config.dns.domain must be text, got 1"],
    ["a function", { type: "ptp", mtu: () => 1 }, "config.mtu must be text, a finite number, a boolean, a list, or an object"],
    ["NaN", { type: "ptp", list: [{ mtu: NaN }] }, "config.list.0.mtu must be text, a finite number"],
    ["the port mapper", { type: "mesos-cni-port-mapper" }, "for mesos-cni-port-mapper use CniNetwork.portMapper()"],
  ])("rejects %s", (_, config, message) => {
    expect(() => CniNetwork.of("test", config)).toThrow(message);
  });

  test("accepts an older version", () => {
    expect(JSON.parse(CniNetwork.of("test", { type: "flannel", cniVersion: "0.1.0" })._file)).toEqual({
      cniVersion: "0.1.0",
      name: "test",
      type: "flannel",
    });
  });
});

test.each(["opt/cni", "/opt/cni:/usr/lib/cni", "/opt/../etc", "/opt/cni/"])(
  "CniPlugins rejects the directory %s",
  (directory) => {
    expect(() => CniPlugins.directory(directory)).toThrow("directory must be an absolute path");
    expect(() => CniPlugins.archive({ url: "https://a.example/b.tgz", sha256: "a".repeat(64), directory })).toThrow(
      "directory must be an absolute path",
    );
  },
);
