import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import {
  ClosedClusterOptions,
  ClosingStep,
  ClusterSecurity,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { connect } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { generateSecrets } from "../../../support/aws/generate-secrets";
import { newNetwork } from "../../../support/cluster";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines, Machine, vendorRepository, VendorRepository } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { benchStack } from "../bench-stack";
import { RunningCluster, SshAccess } from "../running-cluster";
import { mirror } from "../software/mirror";
import { awsCertificate, documented, DOMAIN, isElectionOpen, lookAround, startTask } from "./closed-cluster";
import { describeReplacement } from "./replacement";
import { describeRotation } from "./rotation";

type Settings = Omit<ClosedClusterOptions, "parameters"> | undefined;

const NODES = ["node-1", "node-2", "node-3"];

const clusterStack =
  (vendor: VendorRepository, image = "ami-1") =>
  (settings: Settings, { publicKey, access }: SshAccess) => {
    const stack = benchStack();
    const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
    const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
    const machines = {
      operatingSystem: OperatingSystem.DEBIAN_12,
      image: MachineImage.ami(image),
      keyName: new KeyPair(stack, "Operator", { keyName: "operator", publicKey }).keyName,
      sshCidrs: [`${INTERNET.operator}/32`],
      access,
    };
    const nodes = new NodeGroup(stack, "Node", { network, ...machines });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
    const security = settings ? ClusterSecurity.closed({ parameters: "/c", ...settings }) : ClusterSecurity.open();
    const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security });
    new MesosAgentPool(stack, "Agents", { masters, packages, ...machines });
    return stack;
  };

describeWithTerraform("with Terraform", () => describeMachines("a running cluster", describeCluster));

function describeCluster(): void {
  const folder = mkdtempSync(join(tmpdir(), "closing-"));
  const parameters: Record<string, string> = {};
  let aws: FakeAws;
  let running: RunningCluster<Settings>;
  let agent: Machine;
  let vendor: VendorRepository;
  let trust: string;

  beforeAll(async () => {
    vendor = await vendorRepository();
    const stack = clusterStack(vendor);
    const members = { ensemble: NODES, masters: NODES, agents: { "agents-0001": {} } };
    await generateSecrets(stack({}, { publicKey: "unused" }), parameters);
    aws = await FakeAws.start();
    running = await RunningCluster.startUpdated<Settings>({ stack, settings: undefined, members, vendor });
    await aws.setUp({ parameters, s3: { endpoint: running.aws.endpoint } });
    const { file, certificate } = awsCertificate(folder);
    await connect(aws, running.bench, file);
    trust = `echo '${certificate}' > /tmp/aws.pem; cp /tmp/aws.pem "/etc/ssl/certs/$(openssl x509 -noout -subject_hash < /tmp/aws.pem).0"`;
    await Promise.all(running.bench.machines.map((machine) => machine.run(trust)));
    agent = running.machine("agents-0001");
  });
  afterAll(async () => {
    await running?.stop();
    await aws?.stop();
    rmSync(folder, { recursive: true });
  });

  const observe = (name: string, body: () => Promise<void>) => test(name, () => running.bench.keepingLogs(name, body));
  const admin = () => ({ principal: "admin", secret: parameters["/c/principals/admin"] });

  observe("lets a task do everything in the manual's table while it is open", async () => {
    expect(await lookAround(agent)).toEqual(documented("default"));
    expect(await isElectionOpen(running.machine("node-1"))).toBe(true);
  });

  observe("keeps its tasks during the steps that prepare it", async () => {
    const oldTaskRuns = await startTask(agent, "old", admin().secret);
    await running.deploy({ step: ClosingStep.ACCEPT });
    await running.deploy({ step: ClosingStep.AUTHENTICATE, openFrameworks: [] });
    await oldTaskRuns();
  });

  observe("keeps the tasks of new frameworks when it closes, and loses those that started without TLS", async () => {
    const newTaskRuns = await startTask(agent, "new", admin().secret, admin());
    await agent.run('kill -0 "$(cat /var/tmp/old)"');
    await running.deploy({});
    await newTaskRuns();
    await eventually(60, () => agent.run('! kill -0 "$(cat /var/tmp/old)"'));
  });

  observe("denies a task everything in the table afterwards", async () => {
    expect(await lookAround(agent, admin())).toEqual(documented("closed"));
    expect(await isElectionOpen(running.machine("node-1"))).toBe(false);
  });

  // The old framework can no longer acknowledge the end of its task, which would keep a drained agent from returning.
  observe("lets the administrator tear the frameworks down, as the manual's last step says", async () => {
    const ask = (path: string, options = "") =>
      agent.run(`curl -sSfkL --location-trusted -u admin:${admin().secret} ${options} https://node-1.${DOMAIN}:5050${path}`);
    await eventually(120, async () => {
      const { frameworks } = JSON.parse(await ask("/state-summary")) as { frameworks: Array<{ id: string }> };
      await Promise.all(frameworks.map(({ id }) => ask("/master/teardown", `-d frameworkId=${id}`)));
      expect(frameworks).toEqual([]);
    });
    await eventually(120, () => agent.run('! kill -0 "$(cat /var/tmp/new)"'));
  });

  describeReplacement(() => ({
    running,
    withImage: (image, access) => clusterStack(vendor, image)({}, access),
    afterPowerOn: trust,
  }));

  describeRotation(() => ({ running, parameters }));
}
