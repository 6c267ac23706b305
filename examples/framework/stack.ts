import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { buildSync } from "esbuild";
import {
  ClusterNetwork,
  FrameworkProgram,
  MachineAccess,
  MesosAgentPool,
  MesosFramework,
  MesosMasters,
  NodeGroup,
  Secret,
  ZooKeeperEnsemble,
} from "../../lib";

/**
 * A cluster with a custom framework, as in chapter 4 of "Apache Mesos Cookbook". `cdktn deploy` waits until the scheduler has subscribed.
 *
 * Before you deploy, create the Systems Manager parameters /framework/agents, /framework/operator, and /framework/commands. The scheduler's API
 * runs any command without authentication, so its port is closed. Connect with the `forward_port` command that the deploy prints.
 */
export class FrameworkCluster extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });

    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      domainName: "mesos.example.internal",
    });
    const credential = (principal: string) => ({ principal, secret: Secret.fromParameter(`/framework/${principal}`) });
    const nodes = new NodeGroup(this, "Nodes", { network, hostnamePrefix: "master", access: MachineAccess.systemsManager() });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const masters = new MesosMasters(this, "Masters", {
      nodes,
      zooKeeper,
      authentication: { agents: credential("agents"), operator: credential("operator") },
      taskUser: "tasks",
    });
    new MesosAgentPool(this, "Agents", { masters, size: 2 });

    new MesosFramework(this, "Commands", {
      masters,
      program: bundleScheduler(),
      packages: ["nodejs"],
      command: ["node", "scheduler.js"],
      role: "commands",
      authentication: credential("commands"),
      port: 8000,
      healthCheckPath: "/health",
      dataVolume: {},
    });
  }
}

/** Compiles the scheduler into one file for the distribution's Node.js. Stack traces keep the names of functions. */
export function bundleScheduler(): FrameworkProgram {
  const directory = mkdtempSync(join(tmpdir(), "scheduler-"));
  const outfile = join(directory, "scheduler.js");
  try {
    buildSync({
      absWorkingDir: __dirname,
      entryPoints: ["scheduler/main.ts"],
      outfile,
      bundle: true,
      platform: "node",
      target: "node18",
      minifyWhitespace: true,
      lineLimit: 120,
    });
    return FrameworkProgram.fromFile(outfile);
  } finally {
    rmSync(directory, { recursive: true });
  }
}
