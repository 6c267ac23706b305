import { TerraformResource, TerraformStack, Testing } from "cdktf";
import { PlannedStack } from "../../cli/commands/review/reading/planned-stack";
import {
  AgentScaling,
  ClusterSecurity,
  MachineAccess,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  NodeGroup,
  NodePool,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../lib";
import { EARLY_CHECK_CONTEXT } from "../../lib/contracts/stack/early-check";
import { withoutPoolLocals } from "../../lib/contracts/stack/pool-locals";
import { isOfRecord } from "../../lib/contracts/stack/record-name";
import { isTextLocal, withoutTextLocals } from "../../lib/contracts/stack/text-locals";
import { warnAboutSlowPlans } from "../../lib/mesos/agents/agent-limit";
import { MAX_SMALL_POOL } from "../../lib/nodes/large-pools";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { cycleIn } from "../support/terraform/cycles";

const LARGE = MAX_SMALL_POOL + 1;
const access = MachineAccess.systemsManager();

function cluster(props: Partial<MesosAgentPoolProps> = { access }) {
  // The early check also edits the JSON, and `directJson` would lack it.
  const stack = newStack("test", Testing.app({ context: { [EARLY_CHECK_CONTEXT]: false } }));
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), access });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
    security: ClusterSecurity.open(),
  });
  const pool = new MesosAgentPool(stack, "Agents", { masters, size: LARGE, ...props }).nodes as NodePool;
  return { stack, masters, pool, instance: pool.node.defaultChild as TerraformResource };
}

/** The stack as cdktf writes it, before the library adds the locals of pools. */
function directJson(stack: TerraformStack) {
  const json = TerraformStack.prototype.toTerraform.call(stack);
  const added = Object.entries(stack.toTerraform().locals).filter(([name]) => isOfRecord(name) || isTextLocal(name));
  return withoutTextLocals({ ...json, locals: { ...json.locals, ...Object.fromEntries(added) } });
}

/** The arguments in which a block with `for_each` names another one, as `type.argument -> type`. */
function referencesBetweenLoops(stack: TerraformStack): string[] {
  const loops = Object.entries(Synthesized.of(stack).json.resource).flatMap(([type, blocks]) =>
    Object.entries(blocks)
      // The agents' removal has one instance for a whole pool.
      .filter(([name, block]) => "for_each" in block && !name.includes("agentremoval"))
      .map(([name, block]) => ({ type, address: `${type}.${name}`, block })),
  );
  const withoutAdvice = (value: unknown) => JSON.stringify(value).replace(/-replace='[^']*'/g, "");
  return loops.flatMap(({ type, address, block }) =>
    Object.entries(block).flatMap(([argument, value]) =>
      loops
        .filter((other) => other.address !== address && withoutAdvice(value).includes(other.address))
        .map((other) => `${type}.${argument} -> ${other.type}`),
    ),
  );
}

describe("a large pool", () => {
  test.each([
    ["Systems Manager", access],
    ["SSH", MachineAccess.ssh({ strictHostKeyChecking: false, privateKeyPath: "~/.ssh/key" })],
    ["no access", undefined],
  ])("with %s has no reference between two blocks with for_each", (_, each) => {
    const { stack, pool } = cluster({ access: each, keyName: "operator" });
    pool._machines.aws?.machines[0].addToTargetGroup(stack, "arn");
    expect(referencesBetweenLoops(stack)).toEqual([]);
    expect(cycleIn(stack)).toBeUndefined();
  });

  test.each([
    ["availability_zone", "eu-west-1a"],
    ["lifecycle.ignore_changes", "all"],
  ])("keeps the trigger of its interfaces if %s is overridden", (name, value) => {
    const { stack, instance } = cluster();
    instance.addOverride(name, value);
    expect(referencesBetweenLoops(stack)).toEqual(["aws_instance.lifecycle -> aws_network_interface"]);
  });

  test("has its user data and its scripts in locals", () => {
    // The lookup of the zone is an expression, which no local can hold.
    const { resource } = Synthesized.of(cluster({ access, zoneAware: false }).stack).json;
    const blocks = Object.values({ ...resource.aws_instance, ...resource.null_resource }).filter((block) => "for_each" in block);
    const lengths = blocks.map((block) => JSON.stringify(block.user_data_base64 ?? block.provisioner).length);

    expect(lengths).toHaveLength(7);
    expect(Math.max(...lengths)).toBeLessThan(2000);
  });

  test("keeps the text of a destroy provisioner, which cannot read locals", () => {
    const { stack, instance } = cluster();
    const provisioner = [{ "local-exec": { when: "destroy", command: "true; ".repeat(100) } }];
    instance.addOverride("provisioner", provisioner);
    expect(Synthesized.of(stack).json.resource.aws_instance[instance.friendlyUniqueId].provisioner).toEqual(provisioner);
  });

  test("iterates over locals with only the attributes that each block reads", () => {
    const json = Synthesized.of(cluster().stack);
    const iterated = (type: string, path: string) => {
      const forEach = String(json.resource(type, `Agents/Nodes/${path}`).for_each);
      return json.json.locals[forEach.split(/[.}]/)[1].replace("mesos_split_", "mesos_each_")];
    };
    expect(iterated("aws_network_interface", "interface")).toMatch(/^\$\{\{for i in range\(1, 22\)/);
    expect(iterated("aws_route53_record", "dns/A")).toMatch(/ : key => \{private_ip = value\.private_ip\}\}\}$/);
    expect(iterated("aws_volume_attachment", "mesos-agent-attachment")).toMatch(/ : key => \{id = value\.id\}\}\}$/);
  });

  test("iterates over keys, and looks up each value", () => {
    const record = Synthesized.of(cluster().stack).resource("aws_route53_record", "Agents/Nodes/dns/A");

    expect(record.for_each).toMatch(/^\$\{local\.mesos_split_[\w-]+\.keys\}$/);
    expect(record.records).toEqual([String(record.for_each).replace(".keys", ".values[each.key].private_ip")]);
  });

  test.each(["each.value.id", "$${each.value.id}", '${upper("each.value.id")}', "${~ each.value.id}"])(
    "keeps an override with the text %s, and its values",
    (text) => {
      const { stack, instance } = cluster();
      instance.addOverride("tags.Own", text);

      expect(Synthesized.of(stack).json.resource.aws_instance[instance.friendlyUniqueId]).toMatchObject({
        tags: { Own: text },
        for_each: expect.stringContaining("local.mesos_each_"),
      });
    },
  );

  test.each(["each.value.mac_address", "each.value.private_ips[0]", 'each.value["arn"]'])(
    "keeps the whole interface for an override with %s",
    (expression) => {
      const { stack, instance } = cluster();
      stack.addOverride(`resource.aws_instance.${instance.friendlyUniqueId}.tags.Own`, `\${${expression}}`);
      const { locals } = Synthesized.of(stack).json;
      expect(locals[`mesos_each_aws_instance-${instance.friendlyUniqueId}`]).toMatch(
        /^\$\{local\.mesos_all_aws_network_interface-[\w-]+\}$/,
      );
    },
  );

  test("has the same blocks and the same snapshot as with direct references", () => {
    const { stack, masters } = cluster();
    new MesosAgentPool(stack, "Others", { masters, size: LARGE });
    const [json, direct] = [Synthesized.of(stack).withTexts, directJson(stack)];
    expect(json).not.toEqual(direct);
    expect(withoutPoolLocals(json)).toEqual({ ...direct, "//": json["//"] });
    const [text, directText] = [json, direct].map((each) => SynthesizedCluster.fromJson(JSON.stringify(each)).text);
    expect(text).toBe(directText);
  });

  test("has batches whose order review can read", () => {
    const stack = newStack();
    new NodePool(stack, "Pool", { network: newNetwork(stack), size: LARGE, batchSize: 7, access });
    const resources = Object.entries(Synthesized.of(stack).json.resource.null_resource).map(([name, block]) => ({
      address: `null_resource.${name}`,
      depends_on: block.depends_on as string[],
    }));
    const change = { actions: ["create"], before: null, after: {} };
    const changes = resources.map(({ address }) => ({ address, mode: "managed", type: "null_resource", change }));
    const planned = new PlannedStack({ configuration: { root_module: { resources } }, resource_changes: changes }, undefined);
    expect(planned.resources.map((step) => planned.positionOf(step))).toEqual([0, 1, 2, 3]);
  });
});

test("a small pool keeps its direct references", () => {
  const { stack } = cluster({ access, size: MAX_SMALL_POOL });
  expect(Synthesized.of(stack).withTexts.resource).toEqual(directJson(stack).resource);
});

describe("the warning about slow plans", () => {
  const slowPlans = (stack: TerraformStack) => warnings(stack).filter((text) => text.includes("plans slow down"));

  test("counts all agents of a stack without scaling", () => {
    const { stack, masters } = cluster({ size: 1000 });
    new MesosAgentPool(stack, "Spot", { masters, scaling: AgentScaling.between(1, 500) });
    expect(slowPlans(stack)).toEqual([]);
    new MesosAgentPool(stack, "More", { masters, size: 1 });
    expect(slowPlans(stack)).toEqual([
      "test/More: a stack should have at most 1000 agents without `scaling`, because its plans slow down faster than it grows, " +
        "got 1001; use `scaling` instead of `size`, or spread the agents over several stacks",
    ]);
  });

  test("has a lower limit for existing hosts, and does not suggest scaling", () => {
    const stack = emptyStack();
    // A pool on 301 hosts would take seconds to build.
    warnAboutSlowPlans(stack, Object.assign(newHosts(stack, [1]), { hostnames: Array<string>(301).fill("host") }));
    expect(slowPlans(stack)).toEqual([
      expect.stringMatching(/at most 300 agents on existing hosts, .* got 301; spread the agents over several stacks$/),
    ]);
  });
});
