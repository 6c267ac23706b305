import { TerraformResource, TerraformStack, TerraformVariable } from "cdktf";
import {
  AgentScaling,
  ClusterSecurity,
  DockerEngine,
  MachineAccess,
  MachineContent,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersProps,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack, NO_ACCESS, Synthesized } from "../../support/cluster";

interface Settings {
  readonly masters?: Partial<MesosMastersProps>;
  readonly pool?: Partial<MesosAgentPoolProps>;
  readonly file?: string;
  readonly reachesMasters?: boolean;
}

const access = MachineAccess.systemsManager();

function cluster({ masters: ofMasters, pool, file = "a", reachesMasters = true }: Settings, stack = newStack()): TerraformStack {
  const nodes = new NodeGroup(stack, "Nodes", {
    network: newNetwork(stack),
    size: 1,
    hostnamePrefix: "node",
    ...(reachesMasters ? { access } : NO_ACCESS),
  });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open(), ...ofMasters });
  const agents = new MesosAgentPool(stack, "Agents", { masters, access, size: 2, ...pool });
  new MachineContent(stack, "Content", { nodes: agents.nodes, before: [agents], files: [{ path: "/etc/table", content: file }] });
  return stack;
}

function impactOf(stack: TerraformStack): Record<string, string> {
  const { null_resource: steps = {}, terraform_data: records } = Synthesized.of(stack).withTexts.resource;
  const triggers = [...Object.values(steps), ...Object.values(records)].flatMap((each) =>
    Object.entries<string>(Object(each.triggers ?? each.triggers_replace)),
  );
  return Object.fromEntries(triggers.flatMap(([name, value]) => (name.startsWith("IMPACT: ") ? [[name.slice(8), value]] : [])));
}

/** The sentences that a plan prints, because their values differ. */
function said(change: Settings, deployed: Settings = {}): string[] {
  const [before, after] = [deployed, { ...deployed, ...change }].map((settings) => impactOf(cluster(settings)));
  return Object.keys({ ...before, ...after })
    .filter((sentence) => before[sentence] !== after[sentence])
    .sort();
}

const RESTARTS_AGENTS = [
  "a change drains the agents on agents-* that run tasks without checkpoints",
  "a change restarts mesos-agent on agents-*",
];

describe("a plan says", () => {
  test.each<[string, Settings, string[]]>([
    ["a flag of the masters", { masters: { cluster: "other" } }, ["a change restarts mesos-master on node-1"]],
    ["a file on agents", { file: "b" }, RESTARTS_AGENTS],
    [
      "an attribute",
      { pool: { attributes: { rack: "b" } } },
      ["a change drains all agents on agents-*, because agents get new IDs", ...RESTARTS_AGENTS],
    ],
    ["a larger pool", { pool: { size: 30 } }, []],
  ])("what %s disturbs", (_, change, sentences) => expect(said(change)).toEqual(sentences));

  test("that a new Docker drains the agents", () => {
    const [deployed, change] = ["28.0.1", "28.0.2"].map((version) => ({ pool: { docker: DockerEngine.vendor({ version }) } }));
    expect(said(change, deployed)).toEqual([
      "a change drains all agents on agents-*, because Docker restarts",
      "a change restarts docker on agents-*",
    ]);
  });

  test("that tasks end if no master can drain them", () => {
    expect(said({ pool: { port: 5052 } }, { reachesMasters: false })).toContain(
      "a change ends tasks on agents-* without a drain, because agents get new IDs",
    );
  });

  test("what the value of a variable disturbs", () => {
    const stack = newStack();
    const { stringValue: file } = new TerraformVariable(stack, "file", { type: "string" });
    expect(impactOf(cluster({ file }, stack))[RESTARTS_AGENTS[1]]).toMatch(/^\$\{sha256\(.*var\.file/);
  });
});

test("a pool with scaling says that it replaces its machines for everything in its launch template but the tags", () => {
  const stack = cluster({ pool: { size: undefined, scaling: AgentScaling.between(1, 5), tags: { team: "a" } } });
  const template = stack.node.findAll().find(({ node }) => node.id === "template") as TerraformResource;
  template.addOverride("ebs_optimized", "true");
  const digest = impactOf(stack)["replaces all running machines of the pool agents, a tenth at a time, and ends their tasks"];
  const [, local] = /\[local\.(\w+), aws_launch_template\.\w+\.user_data\]/.exec(digest) ?? [];
  const { tags, user_data: _, ...versioned } = Synthesized.of(stack).resource("aws_launch_template", "Agents/Nodes/template");
  expect([tags, versioned.ebs_optimized]).toEqual([{ team: "a" }, "true"]);
  expect(Synthesized.of(stack).json.locals?.[local]).toEqual(versioned);
});
