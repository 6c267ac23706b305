import { AcmCertificate } from "@cdktf/provider-aws/lib/acm-certificate";
import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  Duration,
  MachineImage,
  MarathonApplication,
  MarathonApplicationProps,
  MarathonConstraint,
  MarathonService,
  MarathonServiceProps,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Size,
  TraefikDiscovery,
  TraefikDiscoveryProps,
  ZooKeeperEnsemble,
  ZooKeeperEnsembleProps,
} from "../../../../lib";
import { daemonScript } from "../../../fakes/vendors/fake-downloads";
import { newNetwork } from "../../../support/cluster";
import { VendorRepository } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { benchStack } from "../bench-stack";
import { downloads, PUBLIC_DOMAIN, Settings } from "../platform/shipping-stacks";
import { SshAccess } from "../running-cluster";
import { mirror } from "../software/mirror";

export const VOTERS = ["node-1", "node-2", "node-3"];
export const AGENTS = ["agents-0001", "agents-0002", "agents-0003"];
export const SHOP = `shop.${PUBLIC_DOMAIN}`;

export interface PlatformSettings extends Settings {
  readonly maxCompletedFrameworks?: number;
  /** Whether ZooKeeper runs on one more machine, instead of those of the masters. */
  readonly hasDedicatedZooKeeper?: boolean;
  /** Additional properties of the constructs. */
  readonly zooKeeper?: Partial<ZooKeeperEnsembleProps>;
  readonly agents?: Partial<MesosAgentPoolProps>;
  readonly marathon?: Partial<MarathonServiceProps>;
  readonly traefik?: Partial<TraefikDiscoveryProps>;
  readonly shop?: Partial<MarathonApplicationProps>;
}

/** A closed platform: three machines with ZooKeeper, a master, and Marathon, two with Traefik, and one more agent than its shop needs. */
export const platformStack =
  (vendor: VendorRepository, files: ReturnType<typeof downloads>) =>
  ({ rack, maxCompletedFrameworks, ...more }: PlatformSettings, { publicKey, access }: SshAccess): TerraformStack => {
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
    const certificate = new AcmCertificate(stack, "Certificate", { domainName: `*.${PUBLIC_DOMAIN}`, validationMethod: "DNS" });
    const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
    const nodes = new NodeGroup(stack, "Node", { network, ...ssh });
    const place = more.hasDedicatedZooKeeper === true ? { network, size: 1, ...ssh } : { nodes };
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { ...place, heapSize: Size.mebibytes(128), ...more.zooKeeper });
    const security = ClusterSecurity.closed({ parameters: "/c" });
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper,
      packages,
      security,
      flags: { maxCompletedFrameworks },
    });
    new MesosAgentPool(stack, "Agents", { masters, packages, size: AGENTS.length, attributes: { rack }, ...ssh, ...more.agents });
    const marathon = new MarathonService(stack, "Marathon", {
      masters,
      ...files.marathon,
      // The scenarios choose their own strategies and rollbacks.
      resilientApplications: false,
      heapSize: Size.mebibytes(256),
      allowedSecrets: { parameterPaths: ["/apps"] },
      // Only the simulated Marathon reads these.
      environment: { keep_state: "yes", elect_leader: "yes" },
      ...more.marathon,
    });
    new TraefikDiscovery(stack, "Traefik", {
      marathon,
      ...ssh,
      domain: "marathon",
      privateZone: false,
      binary: { version: "2.11.2", ...files.traefik },
      publicHttps: { domainName: PUBLIC_DOMAIN, certificateArn: certificate.arn },
      ...more.traefik,
    });
    if (access !== undefined) {
      addShop(stack, marathon, more.shop);
    }
    return stack;
  };

/** It follows the manual's advice for releases and drains that lose no request. */
function addShop(stack: TerraformStack, marathon: MarathonService, props?: Partial<MarathonApplicationProps>): void {
  new MarathonApplication(stack, "Shop", {
    marathon,
    id: "/shop",
    cmd: 'exec python3 -c "$SERVER"',
    env: { SERVER: daemonScript("web-server.py"), NAME: "shop", START_SECONDS: "2", STOP_SECONDS: "2" },
    cpus: 0.1,
    mem: Size.mebibytes(64),
    instances: 2,
    constraints: [MarathonConstraint.unique("hostname")],
    taskKillGracePeriod: Duration.seconds(10),
    healthChecks: [{ path: "/health", delay: Duration.seconds(1), interval: Duration.seconds(5), timeout: Duration.seconds(4) }],
    routes: [{ internetFacing: true }],
    ...props,
  });
}
