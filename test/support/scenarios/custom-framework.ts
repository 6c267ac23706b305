import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  FrameworkProgram,
  MachineCertificates,
  MesosFramework,
  MesosMasters,
  MesosTls,
  NodeGroup,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack } from "../cluster";

/** A libmesos scheduler on a dedicated machine, with TLS, secrets, and both kinds of state. */
function libmesosScheduler(): TerraformStack {
  const stack = newStack("custom-framework");
  const secret = (name: string) => Secret.fromParameter(`/mesos/${name}`);
  const nodes = new NodeGroup(stack, "Master", { network: newNetwork(stack, { availabilityZones: ["eu-west-1a"] }), size: 1 });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    tls: MesosTls.mutual(MachineCertificates.fromAuthority({ certificate: secret("ca"), privateKey: secret("ca-key") })),
    authentication: { http: false },
    zkAuthentication: { username: "mesos", password: secret("zookeeper") },
    taskUser: "tasks",
    security: ClusterSecurity.open(),
  });
  new MesosFramework(stack, "Batch", {
    masters,
    size: 1,
    program: FrameworkProgram.fromArchive({
      url: "https://files.example.com/batch.tar.gz",
      sha256: "0123456789abcdef".repeat(4),
    }),
    command: ["bin/scheduler", "--title", "Nightly jobs"],
    packages: ["libsasl2-modules"],
    environment: { LD_LIBRARY_PATH: "/opt/framework-batch/lib" },
    secretEnvironment: { DATABASE_PASSWORD: secret("database") },
    secretFiles: { LICENSE_FILE: secret("license") },
    role: "batch",
    authentication: { principal: "batch", secret: secret("batch") },
    port: 8000,
    operatorCidrs: ["192.168.0.0/24"],
    libprocessPort: 9095,
    dataVolume: {},
    zkPath: "/batch",
    zkAuthentication: { username: "batch", password: secret("batch-zookeeper") },
  });
  return stack;
}

export const CUSTOM_FRAMEWORK: Record<string, () => TerraformStack> = { "custom-framework": libmesosScheduler };
