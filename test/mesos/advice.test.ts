import { AgentScaling, Capacity, MarathonConstraint, MesosAgentPool, MesosResources, NodeGroup, Size } from "../../lib";
import { application, WEB } from "../marathon/applications/applications";
import { warnings } from "../support/cluster";
import { newHosts } from "../support/stacks/hosts";
import { withMasters } from "./clusters";

const scaling = AgentScaling.between(1, 3);
const spot = (type: string) => ({ scaling, capacity: Capacity.spot({ instanceTypes: [type] }) });

function offering(resources: string, props: object): string {
  const { stack, masters } = withMasters();
  new MesosAgentPool(stack, "Agents", { masters, resources: MesosResources.parse(resources), ...props });
  return warnings(stack).join();
}

test.each([
  ["disk:400000", {}, "a larger `workDirVolume`", { workDirVolume: { size: Size.gibibytes(500) } }],
  ["disk:400000", { scaling }, "a larger `rootVolumeSize`", { rootVolumeSize: Size.gibibytes(500) }],
  ["cpus:4", { scaling }, "a larger type in `instanceType`", { instanceType: "m6i.xlarge" }],
  ["cpus:4", spot("m6i.large"), "a larger type in `instanceTypes` of `capacity`", spot("m6i.xlarge")],
])("following the advice about %s ends the warning (%#)", (resources, props, advice, change) => {
  expect(offering(resources, props)).toContain(advice);
  expect(offering(resources, { ...props, ...change })).toBe("");
});

test("names the nodes whose instance type is too small", () => {
  const { stack, masters, network } = withMasters();
  const nodes = new NodeGroup(stack, "Shared", { network });
  new MesosAgentPool(stack, "Agents", { masters, nodes, resources: MesosResources.parse("cpus:4") });
  expect(warnings(stack).join()).toContain("`instanceType` of test/Shared");
});

test.each([
  [{ disk: Size.gibibytes(2) }, /or a new pool more disk in `resources`$/],
  [{ constraints: [MarathonConstraint.is("zone", "a")] }, /; add it to `attributes` of a MesosAgentPool, or use hostname$/],
  [{ constraints: [MarathonConstraint.is("@zone", "a")] }, /and flags.domain of the pools$/],
])("advises only what existing hosts allow (%#)", (options, advice) => {
  const { stack, masters, application: app } = application({ ...WEB, ...options });
  new MesosAgentPool(stack, "Agents", { masters, nodes: newHosts(stack, [1]), resources: MesosResources.parse("disk:1000") });
  expect(app.node.validate().join()).toMatch(advice);
});
