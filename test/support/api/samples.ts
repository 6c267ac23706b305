import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformResource, TerraformStack, TerraformVariable } from "cdktf";
import { Construct } from "constructs";
import * as mesos from "../../../lib";
import { newStack } from "../cluster";

const access = () => mesos.MachineAccess.ssh({ strictHostKeyChecking: false });
const secret = () => mesos.Secret.fromParameter("/mesos/secret");
const download = { url: "https://files.example.com/archive.tar.gz", sha256: "ab".repeat(32) };
const checksum = () => ({ sha256: download.sha256 });

/** Valid text and numbers for required properties and parameters, by `Owner.name` or `name`. All others are `sample` or 1. */
export const SAMPLES: Readonly<Record<string, string | number | undefined>> = {
  ...download,
  address: "10.20.0.9",
  addresses: "10.20.0.9",
  availabilityZone: "eu-west-1a",
  availabilityZones: "eu-west-1a",
  baseurl: "https://packages.example.com/el7",
  cidrBlock: "10.20.0.0/16",
  cidrBlocks: "10.30.0.0/16",
  commands: "make",
  containerPath: "/data",
  cron: "0 2 * * *",
  deviceName: "/dev/sdp",
  domain: "apps.example.internal",
  domainName: "mesos.example.internal",
  dst: "0.0.0.0/0",
  file: "/usr/lib/libsample.so",
  fingerprints: "AB".repeat(20),
  folder: "/opt/mesos",
  host: "10.30.0.9",
  hostPath: "/srv/data",
  hosts: "10.30.0.9",
  imageId: "ami-0123456789abcdef0",
  implementation: "com.example.Sample",
  instanceTypes: "m6i.large",
  machines: "agents-0001",
  agent: "agents-0001",
  mountPoint: "/mnt/sample",
  nameservers: "10.20.0.2",
  owner: "123456789012",
  parameters: "/mesos/sample",
  plugin: "mesosphere.marathon.plugin.auth.Authenticator",
  port: 9000,
  secretArn: "arn:aws:secretsmanager:eu-west-1:123456789012:secret:sample-AbCdEf",
  repositoryUrl: "https://git.example.com/sample.git",
  start: "2030-01-01T00:00:00Z",
  subnet: "192.168.0.0/24",
  subnetId: "subnet-0123456789abcdef0",
  uri: "https://packages.example.com/debian",
  version: "1.11.0",
  vpcId: "vpc-0123456789abcdef0",
  "ContentDirectory.path": "/srv/sample",
  "ContentDownload.path": "/usr/local/bin/sample",
  "ContentDropIn.content": "[Service]\nNice=1\n",
  "ContentDropIn.name": "sample.conf",
  "ContentDropIn.unit": "sample.service",
  "ContentFile.path": "/etc/sample",
  "ContentUnit.name": "sample.service",
  "HttpProxy.url": "http://proxy.example.com:3128",
  "JenkinsHttps.domainName": "ci.example.com",
  "MarathonGroupedApplication.id": "/sample/app",
  "MarathonInnerGroup.id": "/sample/inner",
  "MarathonPluginJar.url": "https://files.example.com/plugin.jar",
  "MarathonReadinessCheck.portName": "default",
  "MesosModuleArchive.path": "lib/libsample.so",
  "TraefikAlias.domainName": "www.example.com",
  "TraefikAlias.hostedZoneId": "Z0123456789",
  "TraefikPublicHttps.domainName": "apps.example.com",
  "TelegrafArchive.version": "1.39.3",
  "JavaArchiveProps.version": 17,
  "MarathonApplicationProps.id": "/sample",
  "MarathonGroupProps.id": "/sample",
  "MarathonApplicationAttributes.applicationId": "/sample",
  "MesosModuleDownload.url": "https://files.example.com/libsample.so",
  "MarathonArchiveProps.version": "1.8.222",
  "MesosPersistentVolume.containerPath": "data",
  "MesosResource.mountDisk.root": "/mnt/data",
  "MesosResource.pathDisk.root": "/mnt/data",
  "Secret.fromFile.path": "/etc/secrets/sample",
  "MetronomeArchive.version": "0.6.33",
  "ZooKeeperArchiveProps.version": "3.9.2",
  "ZooKeeperEnsembleAttributes.hosts": "10.30.0.9:2181",
};

const each = (...values: unknown[]) => values.map((value) => () => value);
const variable = (fixtures: Fixtures) => new TerraformVariable(fixtures.stack, "Input", {});

const keyArn = "arn:aws:kms:eu-west-1:123456789012:key/0a1b2c3d-0000-4000-8000-123456789012";

/** A second valid value for properties whose form is checked, by name. */
export const OTHER_SAMPLES: Readonly<Record<string, string | number | undefined>> = {
  cidrBlock: "10.20.0.0/17",
  domainName: "other.example.com",
  ecrRepositories: "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop",
  executionRoleArn: "arn:aws:iam::123456789012:role/backup",
  fingerprints: "AB".repeat(20),
  hostedZoneId: "Z9876543210",
  javaOpts: "-Dsample=1",
  kmsKeyArn: keyArn,
  kmsKeyArns: keyArn,
  logGroupPrefix: "/mesos/other",
  mode: "0750",
  ports: 9100,
  privateIp: "10.20.0.5",
  publicHosts: "shop.apps.example.com",
  secretArnPrefixes: "arn:aws:secretsmanager:eu-west-1:123456789012:secret:shop/",
  throughput: 250,
};

/** Values to try for a type. A reference passes most checks of a text's form. */
export const VALUES: Readonly<Record<string, ReadonlyArray<(fixtures: Fixtures) => unknown> | undefined>> = {
  string: [...each("sample"), (fixtures) => variable(fixtures).stringValue, ...each("other", "/srv/other", "10.30.0.0/24")],
  number: each(2, 1, 0.5, 100, 3000, 9001, 9002),
  boolean: each(true, false),
  Duration: each(
    ...[120, 7, 3 * 3600, 12 * 3600, 2 * 86400, 9 * 86400, 14 * 86400].map((seconds) => mesos.Duration.seconds(seconds)),
  ),
  Size: each(...[1, 2, 30, 200].map((gibibytes) => mesos.Size.gibibytes(gibibytes))),
  Secret: each(secret(), mesos.Secret.fromParameter("/mesos/other")),
  ITerraformDependable: [({ stack }) => new TerraformResource(stack, "Database", { terraformResourceType: "aws_db_instance" })],
  TerraformProvider: [({ stack }) => new AwsProvider(stack, "other", { region: "eu-west-1", alias: "other" })],
};

const machines = (fixtures: Fixtures) => ({ network: fixtures.of("IClusterNetwork"), size: 1 });
const hostPath = () => ({ hostPath: "/srv/data" });
const withTraefik = (fixtures: Fixtures) => ({ traefik: fixtures.of("TraefikDiscovery") });
const command = () => ({ cmd: "sleep 100" });

/** Optional properties without which an object (`Type`), or one of its properties (`Type.name`), is invalid or has no effect. */
export const COMPANIONS: Readonly<Record<string, ((fixtures: Fixtures) => object) | undefined>> = {
  ContentFile: () => ({ content: "sample" }),
  "ContentFile.secret": () => ({ content: undefined }),
  ContentUnit: () => ({ content: "[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n" }),
  "MachineContentProps.securityGroupId": () => ({ ports: [9100] }),
  ExistingHostsProps: () => ({ access: access() }),
  JenkinsHttps: () => ({ hostedZoneId: "Z0123456789", clientCidrs: ["10.30.0.0/16"] }),
  JenkinsMesosProps: (fixtures) => ({
    network: fixtures.of("IClusterNetwork"),
    administrator: { password: secret() },
    agentTemplates: [{ label: "sample" }],
  }),
  "JenkinsMesosProps.pipelines": () => ({
    plugins: [
      ...mesos.JenkinsPlugins.MESOS_2_0,
      ...["git", "workflow-cps", "workflow-durable-task-step", "workflow-job", "workflow-multibranch"].map((name) => ({
        name,
        version: "1",
        ...download,
      })),
    ],
  }),
  "NodeGroupProps.sshCidrs": () => ({ keyName: "admin" }),
  "MesosAgentPoolProps.batchSize": () => ({ access: access() }),
  "MesosAgentPoolProps.capacity": () => ({ scaling: mesos.AgentScaling.between(1, 100) }),
  "MesosFrameworkProps.operatorCidrs": () => ({ port: 9000 }),
  MesosReservationProps: (fixtures) => (fixtures.of("IMesosAgentPool"), { resources: fixtures.of("MesosResources") }),
  "NodePoolProps.batchSize": () => ({ access: access() }),
  MarathonApplicationProps: command,
  "MarathonApplicationProps.args": () => ({ cmd: undefined }),
  "MarathonApplicationProps.container": () => ({ networks: [mesos.MarathonNetwork.container("sample")] }),
  "MarathonCheck.port": () => ({ tcp: true }),
  "MarathonCheck.portIndex": () => ({ tcp: true }),
  JavaArchiveProps: checksum,
  MarathonArchiveProps: checksum,
  MesosArchiveProps: checksum,
  MetronomeArchive: checksum,
  ZooKeeperArchiveProps: checksum,
  MarathonContainer: () => ({ docker: { image: "debian:12" } }),
  "MarathonContainer.linuxInfo": () => ({ type: mesos.MarathonContainerType.MESOS }),
  MarathonGroupProps: () => ({ applications: [{ id: "/sample/app", ...command() }] }),
  MarathonGroupedApplication: command,
  MarathonInnerGroup: () => ({ applications: [{ id: "/sample/inner/app", ...command() }] }),
  "MarathonServiceProps.graphite": () => ({ packages: mesos.MarathonPackages.archive({ ...download, version: "1.4.13" }) }),
  "MarathonVolume.containerPath": hostPath,
  "MarathonVolume.mode": hostPath,
  "MarathonVolume.persistent": () => ({ containerPath: "data" }),
  "MesosAgentPoolProps.cniPlugins": () => ({
    cniNetworks: [mesos.CniNetwork.bridge("sample", { ipam: { subnet: "192.168.0.0/24" } })],
  }),
  "MesosAgentPoolProps.dockerRegistries": () => ({ imageProviders: [mesos.ImageProvider.DOCKER] }),
  "MesosAuthentication.agents": () => ({ http: false }),
  MesosQuotaProps: () => ({ limits: { cpus: 1 } }),
  MetricsAlarms: () => ({ expectedAgents: 1 }),
  "MetronomeJobProps.networks": () => ({ ucr: { image: "debian:12" } }),
  "MetronomeVolume.containerPath": hostPath,
  "MetronomeVolume.mode": hostPath,
  "NodeGroupProps.members": () => ({ size: undefined }),
  "JenkinsAgentTemplate.volumes": () => ({ dockerImage: "debian:12" }),
  "Oversubscription.qosController": (fixtures) => ({
    resourceEstimator: mesos.ResourceEstimator.fixed(fixtures.of("MesosResources")),
  }),
  MarathonServiceProps: () => ({ size: 1 }),
  MesosClusterProps: () => ({ trial: true }),
  MesosFrameworkProps: () => ({ command: ["/usr/bin/scheduler"], size: 1 }),
  // A hardened cluster refuses many valid values, such as old systems.
  MesosMastersProps: () => ({ size: 1, security: mesos.ClusterSecurity.open() }),
  "MesosMastersProps.adoptedSettings": ({ scope }) => ({
    size: undefined,
    nodes: new mesos.ExistingHosts(scope, "Adopted", {
      adopted: true,
      operatingSystem: mesos.OperatingSystem.DEBIAN_12,
      domainName: "mesos.example.internal",
      hosts: [{ hostname: "sample", address: "10.30.0.9" }],
      access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }),
    }),
  }),
  MesosTeamProps: (fixtures) => ({ pool: fixtures.of("DockerPool") }),
  "MesosTeamProps.hosts": withTraefik,
  "MesosTeamProps.publicHosts": withTraefik,
  MetronomeJobProps: command,
  "MetronomeJobProps.args": () => ({ cmd: undefined, docker: { image: "debian:12" } }),
  MetronomeServiceProps: () => ({ size: 1 }),
  NodeGroupProps: () => ({ size: 1 }),
  SshAccessOptions: () => ({ strictHostKeyChecking: false }),
  "SshAccessOptions.hostCertificateAuthority": () => ({ strictHostKeyChecking: undefined }),
  TaskLogsOptions: () => ({ logGroupPrefix: "/mesos/sample" }),
  "TraefikDiscoveryProps.marathonTls": (fixtures) => ({
    marathon: new mesos.MarathonService(fixtures.scope, "SecuredMarathon", {
      masters: fixtures.of("IMesosMasters"),
      tls: { certificate: secret(), privateKey: secret() },
    }),
  }),
  TraefikPublicHttps: () => ({ hostedZoneId: "Z0123456789" }),
  ZooKeeperEnsembleProps: machines,
};

/** Additional items that a list requires, keyed by the label of its slot. */
export const SIBLINGS: Readonly<Record<string, readonly object[] | undefined>> = {
  "JenkinsMesos.plugins": ["mesos", "configuration-as-code", "metrics", "bouncycastle-api", "instance-identity"].map((name) => ({
    name,
    version: "2.0",
    sha256: download.sha256,
  })),
};

/** A stack with the constructs that the subject of a test needs. Each is created on first use. */
export class Fixtures {
  public readonly stack: TerraformStack;
  public readonly scope: Construct;

  /** Options that the subject needs for one of its values. */
  public machineOptions: object = {};

  private readonly created = new Map<string, unknown>();

  /** @param id construct ID of a parent of all constructs */
  public constructor(id?: string, app?: App) {
    this.stack = newStack("test", app);
    this.scope = id === undefined ? this.stack : new Construct(this.stack, id);
  }

  /** The construct under test. For an imported construct, this is the stack, because only other constructs use the import. */
  public get subject(): Construct {
    const subject = this.scope.node.tryFindChild("Subject");
    return subject ?? this.stack;
  }

  /** The fixture for a type, or `undefined` if any of the type's factories will do. */
  public of<T>(type: string): T {
    if (!this.created.has(type)) {
      this.created.set(type, this.create(type));
    }
    return this.created.get(type) as T;
  }

  /** Passes an imported construct to a construct that uses its attributes. */
  public use(type: string, imported: unknown): void {
    this.created.set(`I${type}`, imported);
    this.of(USERS[type] ?? "");
  }

  /** Switches the subject to an operating system that supports yum repositories. */
  public useRpm(): void {
    const image = mesos.MachineImage.ami("ami-0123456789abcdef0", { cloudInitVersion: "19.4" });
    this.machineOptions = { operatingSystem: mesos.OperatingSystem.CENTOS_7, image };
  }

  /** Adds masters if the subject is `MachineDefaults`, which affects only machines. */
  public addUserOf(type: string): void {
    this.of(type === "MachineDefaults" ? "IMesosMasters" : "");
  }

  private create(type: string): unknown {
    const { scope } = this;
    const base = () => ({ network: this.of<mesos.IClusterNetwork>("IClusterNetwork"), size: 1 });
    const framework = () => ({ masters: this.of<mesos.IMesosMasters>("IMesosMasters"), ...base() });
    switch (type) {
      case "Construct":
        return scope;
      case "Duration":
        return mesos.Duration.minutes(1);
      case "Size":
        return mesos.Size.gibibytes(1);
      case "Secret":
        return secret();
      case "MachineAccess":
        return access();
      case "OperatingSystem":
        return mesos.OperatingSystem.UBUNTU_24_04;
      case "RepositoryKey":
        return mesos.RepositoryKey.fromUrl("https://packages.example.com/key.asc");
      case "MesosResources":
        return mesos.MesosResources.parse("cpus:1");
      case "IClusterNetwork":
        return mesos.ClusterNetwork.fromAttributes(scope, "Network", {
          vpcId: "vpc-0123456789abcdef0",
          cidrBlock: "10.20.0.0/16",
          domainName: "mesos.example.internal",
          zoneId: "Z0123456789",
          subnets: [
            { subnetId: "subnet-0123456789abcdef0", availabilityZone: "eu-west-1a", cidrBlock: "10.20.0.0/24" },
            { subnetId: "subnet-0123456789abcdef3", availabilityZone: "eu-west-1b", cidrBlock: "10.20.1.0/24" },
          ],
          publicSubnetIds: ["subnet-0123456789abcdef1", "subnet-0123456789abcdef2"],
        });
      case "INodes":
        return new mesos.NodeGroup(scope, "Nodes", base());
      case "IZooKeeperEnsemble":
        return mesos.ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(scope, "ZooKeeper", {
          hosts: ["10.20.0.9:2181"],
          network: this.of("IClusterNetwork"),
          securityGroupId: "sg-0123456789abcdef0",
        });
      case "IMesosMasters":
        return new mesos.MesosMasters(scope, "Masters", {
          ...base(),
          zooKeeper: this.of("IZooKeeperEnsemble"),
          access: access(),
          security: mesos.ClusterSecurity.open(),
        });
      case "MesosMasters":
        return this.of("IMesosMasters");
      case "IMesosAgentPool":
        return new mesos.MesosAgentPool(scope, "Agents", { ...framework(), hostnamePrefix: "agents" });
      case "DockerPool":
        return new mesos.MesosAgentPool(scope, "Docker", { ...framework(), docker: mesos.DockerEngine.distribution() });
      case "IMarathonService":
        return new mesos.MarathonService(scope, "Marathon", {
          ...framework(),
          access: access(),
          authentication: { principal: "marathon", secret: secret() },
          options: { mesosRole: "services", enableFeatures: ["external_volumes", "secrets"] },
        });
      // Only teams need these classes.
      case "MarathonService":
        return new mesos.MarathonService(scope, "Marathon", { ...framework(), access: mesos.MachineAccess.systemsManager() });
      case "MetronomeService":
        return new mesos.MetronomeService(scope, "Metronome", { ...framework(), access: mesos.MachineAccess.systemsManager() });
      case "TraefikDiscovery":
        return new mesos.TraefikDiscovery(scope, "Traefik", {
          marathon: this.of("MarathonService"),
          binary: { version: "2.11" },
          publicHttps: { domainName: "apps.example.com", hostedZoneId: "Z0123456789" },
        });
      case "IMetronomeService":
        return new mesos.MetronomeService(scope, "Metronome", { ...framework(), access: access() });
      default:
        return undefined;
    }
  }
}

/** For each type of imported construct, a construct that uses its attributes. */
const USERS: Readonly<Record<string, string | undefined>> = {
  ClusterNetwork: "IMesosMasters",
  MesosMasters: "IMesosAgentPool",
  ZooKeeperEnsemble: "IMesosMasters",
};
