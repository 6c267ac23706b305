import { Value } from "../../../cli/commands/review/reading/values";
import { ofNewZnodes } from "../../../cli/commands/review/steps/znodes";
import * as mesos from "../../../lib";
import { SynthesizedCluster } from "../../../lib/testing";
import { newNetwork, newStack } from "../../support/cluster";
import { EditedPlan, NODE } from "./edited-plan";

type Service = "mesos" | "marathon" | "metronome";
type Props = Pick<mesos.MarathonServiceProps, "zkPath" | "zkAuthentication">;

const zkAuthentication = { username: "state", password: mesos.Secret.fromParameter("/zookeeper/state") };

/** The files of a machine with all services. */
function filesWith(props: Partial<Record<Service, Props>>): Value {
  const stack = newStack();
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack), members: [{ hostname: "node-1" }] });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new mesos.MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    security: mesos.ClusterSecurity.open(),
    ...props.mesos,
  });
  new mesos.MarathonService(stack, "Marathon", { masters, ...props.marathon });
  new mesos.MetronomeService(stack, "Metronome", { masters, ...props.metronome });
  const { files } = SynthesizedCluster.fromStack(stack).machine("node-1");
  return new Value(Object.fromEntries(files.map(({ path, content }) => [path, content])));
}

test.each<Service>(["mesos", "marathon", "metronome"])("a new zkPath of %s is unknown, but a new password is not", (service) => {
  const [open, closed, moved] = [{}, { zkAuthentication }, { zkAuthentication, zkPath: "/new" }].map((props) =>
    filesWith({ [service]: props }),
  );
  const unknown = [{ risk: "unknown", text: expect.arrayContaining([expect.stringContaining(service)]) }];
  expect(ofNewZnodes({ before: open, after: closed })).toEqual([]);
  expect(ofNewZnodes({ before: open, after: moved })).toEqual(unknown);
  expect(ofNewZnodes({ before: closed, after: moved })).toEqual(unknown);
});

test.each([
  ["a new path", /2181\/marathon/, "2181/new", /^\[unknown\] .*ZooKeeper changes for marathon\./],
  ["a different ensemble", /node-(?=\d\.mesos\.example\.internal:2181)/g, "zk-", /^\[unknown\] .*ZooKeeper changes/],
  ["members that overlap", /node-[12](?=\.mesos\.example\.internal:2181)/g, "zk-1", /^\[\] /],
  ["a new port", /:2181/g, ":2182", /^\[\] /],
])("judges %s", (_, old, replacement, expected) => {
  const file = "/etc/default/marathon";
  const plan = new EditedPlan().rerun(NODE, ({ after }) => (after[file] = String(after[file]).replace(old, replacement)));
  expect(plan.steps).toEqual([expect.stringMatching(expected)]);
});

test("a URL that is known after apply is unknown", () => {
  const plan = new EditedPlan().rerun(NODE, ({ after, unknown }) => {
    delete after["/etc/mesos/zk"];
    unknown["/etc/mesos/zk"] = true;
  });
  expect(plan.steps).toEqual([expect.stringMatching(/^\[unknown\] .*ZooKeeper stay for mesos\./)]);
});
