import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Testing } from "cdktf";
import {
  AgentScaling,
  BackupProps,
  ClusterSecurity,
  DefaultSetting,
  Duration,
  MachineContent,
  MachineDefaults,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  ZooKeeperEnsemble,
  ZooKeeperEnsembleProps,
} from "../../../lib";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";

const TAG = "mesos-constructs:backup";
const KEY = "arn:aws:kms:eu-west-1:123456789012:key/11111111-2222-3333-4444-555555555555";

function ensemble(props: Partial<ZooKeeperEnsembleProps>, stack = newStack()): Synthesized {
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), hostnamePrefix: "zk", ...props });
  return Synthesized.of(stack);
}

function cluster(backup?: BackupProps, ignoreDefaults?: DefaultSetting[]): Synthesized {
  const stack = newStack();
  new MachineDefaults(stack, "Defaults", { backup, ignoreDefaults });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { masters, size: 2 });
  return Synthesized.of(stack);
}

const policyOf = (stack: Synthesized) => stack.resource("aws_dlm_lifecycle_policy", "ZooKeeper/Nodes/Backup/policy");

describe("backup", () => {
  test("selects the volumes of ZooKeeper, the masters, and the agents by default, each for its own policy", () => {
    const stack = cluster();
    const targets = Object.values(stack.resources("aws_dlm_lifecycle_policy")).map(
      ({ policy_details: details }) => (details as { target_tags: Record<string, string> }).target_tags[TAG],
    );
    const tags = Object.values(stack.resources("aws_ebs_volume")).map(({ tags }) => (tags as Record<string, string>)[TAG]);
    expect(tags).toEqual(targets);
    expect(new Set(targets).size).toBe(3);
    // The same program can run twice in one account.
    expect(targets[0]).toMatch(/^\$\{aws_route53_zone\./);
  });

  test("changes neither instances nor attachments", () => {
    const [before, after] = [cluster(undefined, [DefaultSetting.BACKUP]), cluster()];
    for (const type of ["aws_instance", "aws_volume_attachment", "aws_network_interface", "terraform_data"]) {
      expect(after.resources(type)).toEqual(before.resources(type));
    }
  });

  test.each([
    [{}, 24, 7],
    [{ interval: Duration.minutes(120), retention: Duration.hours(48) }, 2, 2],
  ])("%j has its interval in hours and its retention in days", (backup, hours, days) => {
    expect(policyOf(ensemble({ backup })).policy_details).toMatchObject({
      schedule: [
        {
          copy_tags: true,
          create_rule: { interval: hours, interval_unit: "HOURS", times: ["03:00"] },
          retain_rule: { interval: days, interval_unit: "DAYS" },
        },
      ],
    });
  });

  test.each<[BackupProps, string]>([
    [{ interval: Duration.hours(5) }, "backup.interval must be 1, 2, 3, 4, 6, 8, 12, or 24 hours, got 5hrs"],
    [{ interval: Duration.minutes(30) }, "backup.interval must be"],
    [{ retention: Duration.hours(36) }, "backup.retention must be whole days from 1 to 36500"],
    [{ retention: Duration.days(0) }, "backup.retention must be"],
    [{ retention: Duration.days(36_501) }, "backup.retention must be"],
    [{ executionRoleArn: "snapshots" }, "backup.executionRoleArn must be the ARN of a role"],
  ])("refuses %j", (backup, message) => {
    expect(() => ensemble({ backup })).toThrow(message);
    expect(() => cluster(backup)).toThrow(`[test/Defaults] ${message}`);
  });

  test("warns on machines that have nothing to back up", () => {
    const stack = newStack();
    new NodeGroup(stack, "Nodes", { network: newNetwork(stack), backup: {} });
    Synthesized.of(stack);
    expect(warnings(stack)).toEqual([
      expect.stringContaining("backup has no effect, because these machines have no data volume"),
    ]);
  });

  test("covers the work directory and the mount disks of agents with includeAgents, and refuses a pool with scaling", () => {
    const stack = newStack();
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
    const common = {
      masters: new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.open() }),
      backup: { includeAgents: true },
    };
    const { nodes } = new MesosAgentPool(stack, "Agents", {
      ...common,
      mountDisks: [{ deviceName: "/dev/sdp", mountPoint: "/mnt/p" }],
    });
    new MachineContent(stack, "Cache", { nodes, volumes: [{ deviceName: "/dev/sdq", mountPoint: "/mnt/q" }] });
    const volumes = Object.entries(Synthesized.of(stack).resources("aws_ebs_volume"));
    const covered = volumes.filter(([, { tags }]) => TAG in (tags as object)).map(([path]) => path.replace(/.*\//, ""));
    expect(covered).toEqual(["zookeeper-volume", "mesos-master-volume", "mesos-agent-volume", "sdp-volume"]);
    new MesosAgentPool(stack, "Workers", { ...common, scaling: AgentScaling.between(1, 2) });
    expect(() => Synthesized.of(stack)).toThrow("backup.includeAgents requires agents with data volumes");
  });

  test("can be ignored by one component", () => {
    const stack = newStack();
    new MachineDefaults(stack, "Defaults", { backup: {} });
    expect(ensemble({ ignoreDefaults: [DefaultSetting.BACKUP] }, stack).resources("aws_dlm_lifecycle_policy")).toEqual({});
  });

  test("counts its tag towards the limit of 50", () => {
    const tags = Object.fromEntries(Array.from({ length: 49 }, (_, index) => [`tag${index}`, "x"]));
    expect(() => ensemble({ tags, backup: {} })).toThrow("tags must have at most 49 entries");
  });

  test("has a role with the boundary, which uses only the volumes' key", () => {
    const permissionsBoundary = "arn:aws:iam::123456789012:policy/boundary";
    const stack = ensemble({ backup: {}, permissionsBoundary, dataVolume: { kmsKeyId: KEY } });
    expect(stack.resource("aws_iam_role", "ZooKeeper/Nodes/Backup/role").permissions_boundary).toBe(permissionsBoundary);
    const { policy } = stack.resource("aws_iam_role_policy", "ZooKeeper/Nodes/Backup/snapshots");
    const statements: Array<Record<string, unknown>> = JSON.parse(policy as string).Statement;
    const allowing = (action: string) => statements.filter(({ Action }) => [Action].flat().includes(action));
    expect(allowing("kms:Decrypt")).toMatchObject([{ Resource: [KEY] }]);
  });

  test("creates no role if you have one", () => {
    const executionRoleArn = "arn:aws:iam::123456789012:role/snapshots";
    const stack = ensemble({ backup: { executionRoleArn } });
    expect(policyOf(stack).execution_role_arn).toBe(executionRoleArn);
    expect(Object.keys(stack.resources("aws_iam_role"))).toEqual(["ZooKeeper/Nodes/role"]);
  });

  test("uses the provider of the network", () => {
    const stack = newStack();
    const provider = new AwsProvider(stack, "second", { alias: "second", region: "eu-west-1" });
    new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack, { provider }), backup: {} });
    const { resource, data } = JSON.parse(Testing.synth(stack)) as Synthesized["json"];
    const elements = [resource, data].flatMap((types) => Object.values(types).flatMap((each) => Object.entries(each)));
    const providers = elements.filter(([name]) => name.includes("_Backup_")).map(([, element]) => element.provider);
    expect(providers).toEqual(Array(6).fill("aws.second"));
  });
});

describe("snapshotIds", () => {
  const ID = "snap-0123456789abcdef0";

  test.each([[{ "zk-2": ID }], [{ "zk-1": ID, "zk-2": ID, "zk-4": ID }], [{}]])(
    "must name every member, unlike %j",
    (snapshotIds) => {
      expect(() => ensemble({ dataVolume: { snapshotIds } })).toThrow(
        "[test/ZooKeeper] snapshotIds must have one snapshot for each of zk-1, zk-2, zk-3, because restoring only some members can lose data",
      );
    },
  );

  test("must be IDs of snapshots", () => {
    expect(() => ensemble({ size: 1, dataVolume: { snapshotIds: { "zk-1": "vol-0123456789abcdef0" } } })).toThrow(
      'snapshotIds["zk-1"] must be the ID of a snapshot',
    );
  });

  test("is an error for a pool", () => {
    const stack = newStack();
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
    const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open() });
    const workDirVolume = { snapshotIds: { "agents-0001": ID } };
    expect(() => new MesosAgentPool(stack, "Agents", { masters, size: 1, workDirVolume })).toThrow(
      "snapshotIds is not available for a pool",
    );
  });

  test("makes every machine wait for all volumes", () => {
    const stack = ensemble({ dataVolume: { snapshotIds: { "zk-1": ID, "zk-2": ID, "zk-3": ID } } });
    for (const { lifecycle } of Object.values(stack.resources("aws_instance"))) {
      const [{ condition }] = (lifecycle as { precondition: Array<{ condition: string }> }).precondition;
      expect(new Set(condition.match(/aws_ebs_volume\.[\w-]+/g)).size).toBe(3);
    }
  });
});
