import { ref, TerraformStack, Token } from "cdktf";
import * as fc from "fast-check";
import { HostArchitecture, MachineAccess, MachineImage, NodeGroup, OperatingSystem, Secret, Size } from "../../lib";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { placeholder } from "../../lib/machine/placeholders";
import { NodeComponent } from "../../lib/nodes/node-component";
import { terraformAddress } from "../../lib/terraform/dependencies";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { emptyStack, infos, newHosts } from "../support/stacks/hosts";
import { printed } from "../support/steps/descriptions";

const MACHINES = [1, 2, 3];

function component(fragment: MachineFragment, more: Partial<NodeComponent> = {}): NodeComponent {
  return { role: { name: "test/Component", configure: () => fragment }, volumes: [], connectsTo: [], ...more };
}

/** Triggers of a step on a host: `setup` for the first apply, `rollout` for updates. */
function triggers(stack: TerraformStack, host: string, step = "rollout"): Record<string, string> {
  return Synthesized.of(stack).resource("null_resource", `${host}/${step}/Resource`).triggers as Record<string, string>;
}

/** Steps that run before a step, by host. */
function dependsOn(stack: TerraformStack, host: string, step = "rollout"): string[] {
  const addresses = Synthesized.of(stack).resource("null_resource", `${host}/${step}/Resource`).depends_on as string[];
  return addresses.map((address) => address.replace(/^null_resource\.Hosts_(\S+)_(setup|rollout)_\w{8}$/, "$1 $2"));
}

describe("existing hosts", () => {
  test("need only the null provider", () => {
    const stack = emptyStack();
    newHosts(stack, MACHINES);
    const { provider, resource, data } = Synthesized.of(stack).json;
    expect([provider, resource, data].map((blocks) => Object.keys(blocks ?? {}))).toEqual([
      ["null"],
      ["null_resource", "terraform_data"],
      [],
    ]);
  });

  test("have host names in their domain, and addresses", () => {
    const hosts = newHosts(emptyStack(), [3, 1]);
    expect(hosts.hostnames).toEqual(["host-3", "host-1"]);
    expect(hosts.fqdns).toEqual(["host-3.example.internal", "host-1.example.internal"]);
    expect(hosts.addresses).toEqual(["10.10.0.3", "10.10.0.1"]);
    expect(hosts._machines.networkContext).toEqual({
      domainName: "example.internal",
      cidrBlocks: ["10.10.0.3/32", "10.10.0.1/32"],
    });
  });

  test("are connected to at their addresses, with their own host keys", () => {
    const stack = emptyStack();
    const access = MachineAccess.ssh({
      strictHostKeyChecking: false,
      user: "ops",
      port: 2222,
      hostKeys: { "host-2": "ssh-ed25519 AAAA2" },
    });
    newHosts(stack, [1, 2], { access });
    const connection = (host: string, step: string) => {
      const { provisioner } = Synthesized.of(stack).resource("null_resource", `Hosts/${host}/${step}/Resource`);
      return (provisioner as Array<{ "remote-exec": { connection: unknown } }>)[0]["remote-exec"].connection;
    };
    for (const step of ["setup", "rollout"]) {
      expect(connection("host-2", step)).toMatchObject({
        host: "10.10.0.2",
        user: "ops",
        port: 2222,
        host_key: "ssh-ed25519 AAAA2",
      });
      expect(connection("host-1", step)).not.toHaveProperty("host_key");
    }
  });

  test("are set up all at once, and then updated one at a time", () => {
    const stack = emptyStack();
    newHosts(stack, MACHINES);
    const setups = ["host-1 setup", "host-2 setup", "host-3 setup"];
    expect(MACHINES.map((n) => dependsOn(stack, `Hosts/host-${n}`, "setup"))).toEqual([[], [], []]);
    expect(dependsOn(stack, "Hosts/host-1")).toEqual(setups);
    expect(dependsOn(stack, "Hosts/host-2")).toEqual(["host-2 setup", "host-1 rollout"]);
    expect(dependsOn(stack, "Hosts/host-3")).toEqual(["host-3 setup", "host-2 rollout"]);
  });

  test("are set up again only if their name or address changes", () => {
    const stack = emptyStack();
    const hosts = newHosts(stack, [1]);
    hosts._machines.add(component({ files: [{ path: "/etc/a", content: `${placeholder("private_ip")} \${x}\n` }] }));
    expect(triggers(stack, "Hosts/host-1", "setup")).toEqual({
      fqdn: "host-1.example.internal",
      address: "10.10.0.1",
      has_version: "true",
    });
    expect(printed(triggers(stack, "Hosts/host-1"))).toEqual({
      fqdn: "host-1.example.internal",
      address: "10.10.0.1",
      "/etc/a": "10.10.0.1 $${x}\n",
      "package python3": "any version",
    });
  });

  test("have their own name and address in files", () => {
    const stack = emptyStack();
    const hosts = newHosts(stack, [7]);
    const role = {
      name: "test/C",
      configure: ({ hostname, fqdn, privateIp }: { hostname: string; fqdn: string; privateIp: string }) => ({
        files: [{ path: "/etc/me", content: `${hostname} ${fqdn} ${privateIp}\n` }],
      }),
    };
    hosts._machines.add({ ...component({}), role });
    expect(triggers(stack, "Hosts/host-7")["/etc/me"]).toBe("host-7 host-7.example.internal 10.10.0.7\n");
  });

  test("store data in directories with the owner and the mode of a volume", () => {
    const stack = emptyStack();
    const hosts = newHosts(stack, [1]);
    const volumes = [{ name: "data", mountPoint: "/var/lib/data", mode: "0750", owner: "daemon", before: "data" }];
    hosts._machines.add(component({ volumes }, { volumes: [{ name: "zookeeper", props: {}, defaultSize: Size.gibibytes(8) }] }));
    const parts = triggers(stack, "Hosts/host-1");
    expect(Object.keys(printed(parts))).toEqual(["fqdn", "address", "package python3", "directory /var/lib/data"]);
    expect(parts["directory /var/lib/data"]).toBe("0750 daemon");
  });

  test("get a Python package unless yum already needs it", () => {
    const python = (operatingSystem: OperatingSystem) => {
      const stack = emptyStack();
      newHosts(stack, [1], { operatingSystem });
      return Object.keys(triggers(stack, "Hosts/host-1")).filter((name) => name.startsWith("package "));
    };
    expect(python(OperatingSystem.UBUNTU_16_04)).toEqual(["package python3"]);
    expect(python(OperatingSystem.CENTOS_7)).toEqual([]);
  });

  test("can have addresses that are known after apply", () => {
    const stack = emptyStack();
    const address = Token.asString(ref("local.address"));
    newHosts(stack, [], { hosts: [{ hostname: "a", address }] });
    expect(triggers(stack, "Hosts/a").address).toBe("${local.address}");
  });

  test("run steps for the cluster after all of them are updated", () => {
    const hosts = newHosts(emptyStack(), [1, 2]);
    expect(hosts._machines.managementHost?.target).toMatchObject({ host: "10.10.0.1", hostname: "host-1" });
    expect(hosts._machines.managementHost?.dependsOn.map(terraformAddress)).toEqual([
      expect.stringMatching(/^null_resource\.Hosts_host-2_rollout_/),
    ]);
  });

  test("have the architecture in their properties", () => {
    const architecture = HostArchitecture.ARM64;
    expect(newHosts(emptyStack(), [1])._machines.architecture).toBe("amd64");
    expect(newHosts(emptyStack(), [1], { architecture })._machines.architecture).toBe("arm64");
  });

  test("reject heaps that do not fit into `memory`", () => {
    const heap = component({ heaps: [{ what: "Jenkins", size: Size.gibibytes(4) }] });
    expect(() => newHosts(emptyStack(), [1], { memory: Size.gibibytes(2) })._machines.add(heap)).toThrow(
      /^\[test\/Hosts\/host-1\] .*Jenkins has 4096 MiB/,
    );
    expect(() => newHosts(emptyStack(), [1])._machines.add(heap)).not.toThrow();
  });

  test("merge their roles again after a refresh", () => {
    const stack = emptyStack();
    const hosts = newHosts(stack, [1]);
    let content = "old\n";
    const role = { name: "test/C", configure: () => ({ files: [{ path: "/etc/a", content }] }) };
    hosts._machines.add({ ...component({}), role });
    content = "new\n";
    hosts._machines.refresh();
    expect(triggers(stack, "Hosts/host-1")["/etc/a"]).toBe("new\n");
  });

  test("list the permissions for secrets once", () => {
    const stack = emptyStack();
    const hosts = newHosts(stack, [1, 2]);
    const secretFile = (path: string, secret: Secret) => ({
      ...{ path, mode: "0400", owner: "root", before: ["a"] },
      content: [{ secret: secret._reference }],
    });
    hosts._machines.add(
      component({
        secretFiles: [
          secretFile("/etc/a", Secret.fromParameter("/mesos/a")),
          secretFile("/etc/b", Secret.unsafePlainText("in-the-open")),
        ],
      }),
    );
    hosts._machines.refresh();
    expect(infos(stack)).toEqual([
      "test/Hosts: the hosts must be EC2 instances with a role that allows ssm:GetParameter on the parameter /mesos/a",
    ]);
  });

  test("are set up after DNS records in the same stack", () => {
    const stack = newStack();
    const hosts = newHosts(stack, [1]);
    const network = newNetwork(stack);
    const group = new NodeGroup(stack, "Group", { network, size: 1 });
    hosts._machines.add(component({}, { connectsTo: [group] }));
    expect(dependsOn(stack, "Hosts/host-1", "setup")).toEqual([
      expect.stringMatching(/^aws_route53_record\.Group_group-1_dns_A_/),
      expect.stringMatching(/^aws_route53_record\.Group_group-1_dns_Ptr_/),
    ]);
  });
});

describe("existing hosts are an error", () => {
  const access = MachineAccess.ssh({ strictHostKeyChecking: false });
  const one = [{ hostname: "a", address: "10.10.0.1" }];
  const make = (props: object) => () => newHosts(emptyStack(), [], { hosts: one, ...props });

  test.each<[string, object, string]>([
    ["access is missing", { access: undefined }, "access is required; use MachineAccess.ssh(), for example"],
    [
      "access uses Systems Manager",
      { access: MachineAccess.systemsManager() },
      "existing hosts need SSH access, because Systems Manager finds machines by the ID of their instance; set access to MachineAccess.ssh(...)",
    ],
    ["the list is empty", { hosts: [] }, "hosts must not be empty; add at least one machine"],
    ["a host name is empty", { hosts: [{ ...one[0], hostname: "" }] }, "hostname must be 1 to 63 lowercase letters"],
    [
      "two hosts have the same name",
      { hosts: [...one, { hostname: "a", address: "10.10.0.2" }] },
      'hostname must be unique, got "a"',
    ],
    [
      "two hosts have the same address",
      { hosts: [...one, { hostname: "b", address: "10.10.0.1" }] },
      'address must be unique, got "10.10.0.1"',
    ],
    ["the domain is invalid", { domainName: "example..internal" }, "domainName must be a lowercase domain name"],
    [
      "options of new machines are set",
      { instanceType: "t3.large", image: MachineImage.ami("ami-1"), tags: undefined, access },
      "the property instanceType does not exist and has no effect; remove it",
    ],
  ])("if %s", (_, props, message) => {
    expect(make(props)).toThrow(`[test/Hosts] ${message}`);
  });

  test.each(["10.10.0", "10.10.0.256", "10.10.0.1/24", "010.1.1.1", "host.example.internal", "::1", ""])(
    "if the address is %j",
    (address) => {
      expect(make({ hosts: [{ hostname: "a", address }] })).toThrow(
        `[test/Hosts] address must be an IPv4 address, got ${JSON.stringify(address)}; use a value such as 10.20.0.10`,
      );
    },
  );

  test.each(["127.0.0.1", "0.0.0.0", "224.0.0.1"])("if other machines cannot reach the address %s", (address) => {
    expect(make({ hosts: [{ hostname: "a", address }] })).toThrow("address must be reachable from other machines");
  });

  test("if a host name is not an RFC 1123 label", async () => {
    const isLabel = (text: string) => /^(?!-)[a-z0-9-]{1,63}(?<!-)$/.test(text);
    const characters = fc.constantFrom(..."abcz019-_.A é");
    await fc.assert(
      fc.property(fc.string({ unit: characters, minLength: 1, maxLength: 70 }), (hostname) => {
        const making = make({ hosts: [{ hostname, address: "10.10.0.1" }] });
        if (isLabel(hostname)) {
          expect(making).not.toThrow();
        } else {
          expect(making).toThrow("hostname must be");
        }
      }),
    );
  });

  test("if another construct has the same machine or host name", () => {
    const stack = emptyStack();
    newHosts(stack, [1]);
    expect(() => newHosts(stack, [], { hosts: [{ hostname: "b", address: "10.10.0.1" }] }, "Others")).toThrow(
      "[test/Others/b] this machine is already configured by test/Hosts/host-1, got",
    );
    expect(() => newHosts(stack, [], { hosts: [{ hostname: "host-1", address: "10.10.0.9" }] }, "Third")).toThrow(
      '[test/Third/host-1] the host name is already used by test/Hosts/host-1, got "host-1.example.internal"',
    );
  });

  test("unless the same address and name are behind a different bastion and in a different domain", () => {
    const stack = emptyStack();
    const behind = (host: string) => ({
      access: MachineAccess.ssh({ strictHostKeyChecking: false, bastion: { host } }),
      domainName: `${host}.internal`,
    });
    newHosts(stack, [1], behind("west"), "West");
    expect(() => newHosts(stack, [1], behind("east"), "East")).not.toThrow();
  });

  test("if a data volume has properties", () => {
    const volumes = [{ name: "zookeeper" as const, props: { size: Size.gibibytes(8) }, defaultSize: Size.gibibytes(1) }];
    expect(() => newHosts(emptyStack(), [1])._machines.add(component({}, { volumes }))).toThrow(
      "[test/Hosts/host-1] properties of the data volume zookeeper have no effect on existing hosts",
    );
  });

  test("if two roles conflict", () => {
    const hosts = newHosts(emptyStack(), [1]);
    const file = (content: string) => component({ files: [{ path: "/etc/a", content }] });
    hosts._machines.add(file("a\n"));
    expect(() => hosts._machines.add(file("b\n"))).toThrow("[test/Hosts/host-1] two roles set different content");
  });
});
