import { Token } from "cdktf";
import {
  CniNetwork,
  ImageProvider,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosResource,
  MesosResources,
  Size,
} from "../../../lib";
import { withMasters } from "../clusters";

function offer(props: Partial<MesosAgentPoolProps>) {
  const { stack, masters } = withMasters({ flags: { domain: props.flags?.domain } });
  return new MesosAgentPool(stack, "Agents", { masters, ...props })._offer;
}

test.each([
  ["t3.micro", 2, 512],
  ["t3.medium", 2, 3072],
  ["m7a.medium", 1, 3072],
  ["c5.9xlarge", 36, 72704],
  ["g4dn.xlarge", 4, undefined],
  ["m5.metal", undefined, undefined],
])("an agent on %s offers what it detects", (instanceType, cpus, mem) => {
  const nothingElse = {
    gpus: 0,
    disks: [{ type: "root", size: 45 * 1024 }],
    imageProviders: [],
    cniNetworks: [],
    repositories: [],
  };
  expect(offer({ instanceType })).toMatchObject({ cpus, mem, disk: 45 * 1024, ...nothingElse });
});

test("an agent offers what its properties define", () => {
  expect(
    offer({
      resources: MesosResources.of([
        MesosResource.cpus(3),
        MesosResource.cpus(1, { role: "a" }),
        MesosResource.pathDisk("/mnt/a", Size.gibibytes(1)),
      ]),
      imageProviders: [ImageProvider.DOCKER],
      cniNetworks: [
        CniNetwork.portMapper(CniNetwork.bridge("web", { ipam: { subnet: "172.20.0.0/16" } })),
        CniNetwork.of("all", { type: "calico" }),
      ],
      flags: { domain: { fault_domain: { region: { name: "eu" }, zone: { name: "a" } } } },
    }),
  ).toMatchObject({
    cpus: 4,
    disk: 1024,
    disks: [{ type: "path", path: "/mnt/a", size: 1024 }],
    imageProviders: ["docker"],
    cniNetworks: [
      { name: "web", isHostLocalBridge: true, mapsPorts: true },
      { name: "all", isHostLocalBridge: false, mapsPorts: false },
    ],
    faultDomain: { region: "eu", zone: "a" },
  });
});

test("references, the GPUs of a new family, and the networks of a user's directory are unknown", () => {
  const resources = MesosResources.of([MesosResource.cpus(Token.asNumber({ resolve: () => 2 }))]);
  const flags = { networkCniConfigDir: "/etc/cni", networkCniPluginsDir: "/opt/cni" };
  expect(offer({ resources, flags, nvidiaGpus: {}, instanceType: "g99.large" })).toMatchObject({
    cpus: undefined,
    gpus: undefined,
    cniNetworks: undefined,
  });
});
