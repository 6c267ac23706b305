import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { buildSync } from "esbuild";
import {
  ClusterNetwork,
  ClusterSecurity,
  FrameworkProgram,
  MesosAgentPool,
  MesosFramework,
  MesosMasters,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../lib";

/**
 * A cluster that runs only a custom framework, as in chapter 4 of "Apache Mesos Cookbook". A deployment waits until the scheduler
 * has subscribed.
 *
 * It leaves out alarms and a software mirror.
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
    const nodes = new NodeGroup(this, "Nodes", { network, hostnamePrefix: "master" });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    // The prefix of the cluster's secrets in Parameter Store.
    const security = ClusterSecurity.closed({ parameters: "/mesos/framework" });
    const masters = new MesosMasters(this, "Masters", { nodes, zooKeeper, security });
    new MesosAgentPool(this, "Agents", { masters, size: 2, instanceType: "m6i.large" });

    // The scheduler's API runs any command without authentication, so no security group opens its port.
    new MesosFramework(this, "Commands", {
      masters,
      program: bundleScheduler(),
      packages: ["nodejs"],
      command: ["node", "scheduler.js"],
      role: "commands",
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
