/** An app with everything that ties a project to a real account. The suite `local` runs it unchanged, in a folder with `settings.json`. */
import { readFileSync } from "fs";
import { DataAwsKmsAlias } from "@cdktf/provider-aws/lib/data-aws-kms-alias";
import { DataAwsSubnet } from "@cdktf/provider-aws/lib/data-aws-subnet";
import { DataAwsVpc } from "@cdktf/provider-aws/lib/data-aws-vpc";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, S3Backend, TerraformStack } from "cdktf";
import * as mesos from "../../../../lib";

const { version } = JSON.parse(readFileSync("settings.json", "utf8"));
const app = new App();
const stack = new TerraformStack(app, "company");
new S3Backend(stack, { bucket: "real-states", key: "mesos", region: "eu-west-1" });
const assumeRole = [{ roleArn: "arn:aws:iam::999999999999:role/deploy" }];
new AwsProvider(stack, "aws", { region: "eu-central-1", profile: "production", assumeRole, allowedAccountIds: ["999999999999"] });

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
const bastion = { host: "bastion.corp.invalid", hostKey };
new mesos.MachineDefaults(stack, "Defaults", {
  operatingSystem: mesos.OperatingSystem.DEBIAN_12,
  access: mesos.MachineAccess.ssh({
    strictHostKeyChecking: false,
    privateKeyPath: "/no/such/key",
    bastion,
    hostKeys: { "mesos-1": hostKey, "mesos-2": hostKey, "mesos-3": hostKey },
  }),
  kmsKeyArn: new DataAwsKmsAlias(stack, "key", { name: "alias/mesos" }).targetKeyArn,
  proxy: { url: "http://proxy.corp.example:3128" },
});
const vpcId = new DataAwsVpc(stack, "vpc", { tags: { Name: "corp" } }).id;
const network = mesos.ClusterNetwork.fromAttributes(stack, "Network", {
  vpcId,
  cidrBlock: "10.30.0.0/16",
  domainName: "mesos.corp.example.com",
  zoneId: "Z0123456789ABCDEFGHIJ",
  subnets: ["a", "b", "c"].map((letter, index) => ({
    subnetId: index === 0 ? "subnet-0123456789abcdef0" : new DataAwsSubnet(stack, letter, { vpcId, tags: { Name: letter } }).id,
    availabilityZone: `eu-central-1${letter}`,
    cidrBlock: `10.30.${index}.0/24`,
  })),
});

const nodes = new mesos.NodeGroup(stack, "Nodes", { network, hostnamePrefix: "mesos", keyName: "operators" });
const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
const kmsKeyArn = "arn:aws:kms:eu-central-1:999999999999:key/11111111-2222-3333-4444-555555555555";
const security = mesos.ClusterSecurity.closed({ parameters: "/company", kmsKeyArn });
const repository = mesos.PackageRepository.apt({
  uri: "https://packages.corp.invalid/mesos",
  key: mesos.RepositoryKey.fromUrl("https://packages.corp.invalid/key.asc"),
});
const packages = mesos.MesosPackages.clusterd({ version, repository });
const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security, packages });
new mesos.MesosAgentPool(stack, "Workers", { masters, scaling: mesos.AgentScaling.between(1, 5) });
const database = "arn:aws:secretsmanager:eu-central-1:999999999999:secret:database-AbCdEf";
new mesos.MachineContent(stack, "Content", {
  nodes,
  sysctls: { "vm.swappiness": "1", "net.core.somaxconn": "1234" },
  files: [
    { path: "/etc/team/token", secret: mesos.Secret.fromParameter("/team/token") },
    { path: "/etc/team/password", secret: mesos.Secret.fromSecretsManager(database, { jsonField: "password" }) },
    { path: "/etc/team/certificate.pem", secret: mesos.Secret.fromParameter("/team/certificate") },
  ],
});
app.synth();
