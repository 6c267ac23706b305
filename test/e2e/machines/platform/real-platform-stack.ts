import { createHash, randomBytes } from "crypto";
import { writeFileSync } from "fs";
import { join } from "path";
import { AcmCertificate } from "@cdktf/provider-aws/lib/acm-certificate";
import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  Duration,
  MachineImage,
  MarathonApplication,
  MarathonConstraint,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosQuota,
  MetronomeJob,
  MetronomeService,
  NodeGroup,
  OperatingSystem,
  Secret,
  Size,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { daemonScript, Download } from "../../../fakes/vendors/fake-downloads";
import { newNetwork } from "../../../support/cluster";
import { VendorRepository } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { inFolder } from "../../../support/tools";
import { benchStack } from "../bench-stack";
import { SshAccess } from "../running-cluster";
import { mirror } from "../software/mirror";
import { QUOTA_CPUS, QUOTA_ROLE } from "./drift";

export const PUBLIC_DOMAIN = "apps.example.com";
export const PASSWORD_PARAMETER = "/apps/password";

/** A part of the password that no format escapes. */
export const MARK = randomBytes(12).toString("hex");
export const PASSWORD = `${MARK} "$HOME" \\ \${a} \u00fc`;
export const PASSWORD_DIGEST = createHash("sha256").update(PASSWORD).digest("hex");

export interface Settings {
  /** A different rack gives the agents new IDs. */
  readonly rack: string;
  /** The release of the application `/shop`. The release `broken` listens on its port, but never becomes healthy. */
  readonly shop?: string;
  /** The commands of jobs that run every minute, by ID. */
  readonly jobs?: Readonly<Record<string, string>>;
  /** Adds the quota and the application that `driftAndRepair()` changes. */
  readonly forDrift?: boolean;
  /** Adds an application that crashes, a job that Metronome refuses, and an application that Marathon refuses if `/taken` exists. */
  readonly withMistakes?: boolean;
}

export interface Sources {
  readonly vendor: VendorRepository;
  readonly dcosInstallerUrl: string;
  readonly traefik: Download;
}

/** A closed platform like the manual's: three machines with ZooKeeper, a master, Marathon, and Metronome, two agents, and Traefik. */
export const platformStack =
  ({ vendor, dcosInstallerUrl, traefik }: Sources) =>
  (settings: Settings, { publicKey, access }: SshAccess): TerraformStack => {
    const stack = benchStack({
      operatingSystem: OperatingSystem.DEBIAN_12,
      image: MachineImage.ami("ami-1"),
      access,
    });
    const network = newNetwork(stack, { availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"] });
    const { keyName } = new KeyPair(stack, "Operator", { keyName: "operator", publicKey });
    const ssh = { keyName, sshCidrs: [`${INTERNET.operator}/32`] };
    const certificate = new AcmCertificate(stack, "Certificate", { domainName: `*.${PUBLIC_DOMAIN}`, validationMethod: "DNS" });
    const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
    const nodes = new NodeGroup(stack, "Node", { network, ...ssh });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
    const security = ClusterSecurity.closed({ parameters: "/c" });
    const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security });
    new MesosAgentPool(stack, "Agents", { masters, packages, size: 2, attributes: { rack: settings.rack }, ...ssh });
    const framework = {
      masters,
      dcosInstallerUrl,
      allowedSecrets: { parameterPaths: ["/apps"] },
      heapSize: Size.mebibytes(256),
    };
    // A broken release must stay until the test reverts it.
    const marathon = new MarathonService(stack, "Marathon", { ...framework, resilientApplications: false });
    const metronome = new MetronomeService(stack, "Metronome", framework);
    new TraefikDiscovery(stack, "Traefik", {
      marathon,
      size: 1,
      ...ssh,
      domain: "marathon",
      privateZone: false,
      binary: { version: "2.11.2", ...traefik },
      publicHttps: { domainName: PUBLIC_DOMAIN, certificateArn: certificate.arn },
    });
    addWorkloads(stack, marathon, metronome, settings);
    if (settings.forDrift === true) {
      new MesosQuota(stack, "Quota", { masters, role: QUOTA_ROLE, limits: { cpus: QUOTA_CPUS } });
      new MarathonApplication(stack, "Idle", {
        marathon,
        id: "/idle",
        cmd: "sleep infinity",
        cpus: 0.1,
        mem: Size.mebibytes(32),
      });
    }
    return stack;
  };

function addWorkloads(stack: TerraformStack, marathon: MarathonService, metronome: MetronomeService, settings: Settings): void {
  const { shop, jobs = {}, withMistakes } = settings;
  const secretEnv = { PASSWORD: Secret.fromParameter(PASSWORD_PARAMETER) };
  const small = { cpus: 0.1, mem: Size.mebibytes(64), secretEnv };
  const giveUp = { timeout: Duration.seconds(60) };
  if (shop !== undefined) {
    new MarathonApplication(stack, "Shop", {
      ...small,
      marathon,
      id: "/shop",
      cmd: 'exec python3 -c "$SERVER"',
      env: { SERVER: daemonScript("web-server.py"), NAME: shop, START_SECONDS: "5" },
      instances: 2,
      constraints: [MarathonConstraint.unique("hostname")],
      healthChecks: [
        { path: "/health", delay: Duration.seconds(1), interval: Duration.seconds(5), timeout: Duration.seconds(4) },
      ],
      routes: [{ internetFacing: true }],
      ...(shop === "broken" && { ...giveUp, cmd: "mkdir site && exec python3 -m http.server --directory site $PORT0" }),
    });
  }
  for (const [id, cmd] of Object.entries(jobs)) {
    new MetronomeJob(stack, id, { ...small, metronome, id, cmd, schedule: { id: "always", cron: "* * * * *" } });
  }
  if (withMistakes === true) {
    const mistake = { ...small, ...giveUp, marathon };
    new MarathonApplication(stack, "Crash", { ...mistake, id: "/crash", cmd: "exit 3", healthChecks: [{ path: "/" }] });
    new MarathonApplication(stack, "Refused", { ...mistake, id: "/taken/refused", cmd: "sleep infinity" });
    inFolder((folder) => {
      const file = join(folder, "job.json");
      writeFileSync(file, JSON.stringify({ id: "refused", run: { cmd: "true", cpus: 0.1, mem: 64, disk: 0, colour: "red" } }));
      MetronomeJob.fromFile(stack, "RefusedJob", file, { ...giveUp, metronome, secretEnv });
    });
  }
}
