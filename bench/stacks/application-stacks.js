const { Resource } = require("@cdktf/provider-null/lib/resource");
const { Fn, TerraformResource, TerraformStack } = require("cdktf");
const mesos = require("../../build");
const { existingHosts, mastersOn, votersInAws } = require("./voters");

const MEBIBYTES = 64;

/** Three masters with Marathon, and three agents. */
const CLUSTERS = {
  aws: (stack) => marathonOn(stack, votersInAws(stack), { size: 3 }),
  hosts: (stack) =>
    marathonOn(stack, existingHosts(stack, "master", "10.1", 3), { nodes: existingHosts(stack, "agent", "10.2", 3) }),
};

function marathonOn(stack, nodes, agents) {
  const masters = mastersOn(stack, nodes);
  new mesos.MesosAgentPool(stack, "Agents", { masters, ...agents });
  return new mesos.MarathonService(stack, "Marathon", { masters });
}

/** Ways to deploy an application. */
const WRITERS = {
  library(stack, name, marathon, definition) {
    new mesos.MarathonApplication(stack, name, { marathon, ...definition, mem: mesos.Size.mebibytes(MEBIBYTES) });
  },
  /** The baseline, which neither waits for the deployment nor removes the application. */
  curl(stack, name, marathon, definition) {
    const json = Fn.jsonencode({ ...definition, mem: MEBIBYTES });
    const command = `curl --fail -X PUT -H 'Content-Type: application/json' -d '${json}' ${marathon.endpoints[0]}/v2/apps${definition.id}`;
    new Resource(stack, name, {
      triggers: { definition: json },
      dependsOn: [marathon.ready],
      provisioners: [{ type: "local-exec", command }],
    });
  },
  /** The baseline with the same two resources as the library. It also removes an application that leaves the stack. */
  removable(stack, name, marathon, definition) {
    WRITERS.curl(stack, name, marathon, definition);
    stack.addOverride(`locals.ids.${name}`, definition.id);
    if (stack.node.tryFindChild("removals") === undefined) {
      addRemovals(stack, marathon);
    }
  },
};

/** Terraform runs no provisioner of a block that has left the stack, so the removals are instances of one block. */
function addRemovals(stack, marathon) {
  const command = `curl --fail -X DELETE ${marathon.endpoints[0]}/v2/apps\${self.output}`;
  const removals = new TerraformResource(stack, "removals", {
    terraformResourceType: "terraform_data",
    dependsOn: [marathon.ready],
    provisioners: [{ type: "local-exec", when: "destroy", command }],
  });

  stack.addOverride("locals.removals", "${tomap(local.ids)}");
  removals.addOverride("for_each", "${local.removals}");
  removals.addOverride("input", "${each.value}");
}

/** A cluster with applications of one line each. */
function applicationStack(app, cluster, writer, count) {
  const stack = new TerraformStack(app, "applications");
  const marathon = CLUSTERS[cluster](stack);
  for (let number = 1; number <= count; number++) {
    const definition = { id: `/team-${number % 20}/app-${number}`, cmd: `serve --name app-${number}`, cpus: 0.1, instances: 2 };
    WRITERS[writer](stack, `App${number}`, marathon, definition);
  }
  return stack;
}

module.exports = { applicationStack };
