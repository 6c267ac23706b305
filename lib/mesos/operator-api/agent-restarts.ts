import { Construct } from "constructs";
import { AgentRestarts } from "../../contracts/programs/masters-inputs";
import { TerraformResource } from "../../core/terraform";
import { MachineConfig } from "../../machine/merge";
import { serviceInputs } from "../../machine/services/service-inputs";
import { afterAllChecks } from "../../nodes/adoption";
import { INodes } from "../../nodes/nodes";
import { changeDigest } from "../../terraform/change-digest";
import { addDependency } from "../../terraform/dependencies";
import { lazyValue } from "../../terraform/template";
import { MesosAgentModel } from "../agents/mesos-agent-model";
import { flagValue } from "../flags/resolve-flags";

/** Returns a function for synthesis, because other constructs can still add to the machines. */
export function agentRestarts(nodes: INodes, model: MesosAgentModel, identity: object): () => AgentRestarts {
  const flag = (name: string) => flagValue(model.flags, name);
  const key = flag("jwt_secret_key") ?? "none";
  // The first machine stands for all, and lacks the settings of the others.
  const ofSome = model.kept.entries.filter(({ hostnames }) => hostnames !== undefined).map((entry) => JSON.stringify(entry));
  const restartsOf = (machine: MachineConfig): AgentRestarts => ({
    identity: changeDigest(JSON.stringify(identity)),
    agent: changeDigest(serviceInputs(machine, model.packages.agentServiceName) + ofSome.join()),
    docker: model.containerizers.includes("docker") ? changeDigest(serviceInputs(machine, "docker")) : "",
    executorKey: flag("http_command_executor") === "true" ? key : "",
    requiredKey: flag("authenticate_http_executors") === "true" ? key : "",
  });
  // Every step of every batch reads the result several times.
  let cached: { readonly revision: number; readonly restarts: AgentRestarts } | undefined;
  return () => {
    const [{ revision, config }] = nodes._machines.builders;
    if (cached?.revision !== revision) {
      cached = { revision, restarts: restartsOf(config) };
    }
    return cached.restarts;
  };
}

/** Keeps the first digest of Docker in Terraform's state. While it is current, agents need no drain for Docker, even if the masters have no record. */
export function firstDocker(scope: Construct, restarts: () => AgentRestarts): string {
  return firstValue(scope, "first-docker", () => restarts().docker).getStringAttribute("output");
}

/** Keeps the digest of the agent with which adopted hosts have passed their checks. */
export function firstRestart(scope: Construct, restarts: () => AgentRestarts): string {
  const first = firstValue(scope, "first-restart", () => restarts().agent);
  addDependency(first, [afterAllChecks(scope, [])]);
  return first.getStringAttribute("output");
}

function firstValue(scope: Construct, id: string, value: () => string): TerraformResource {
  const first = new TerraformResource(scope, id, {
    terraformResourceType: "terraform_data",
    lifecycle: { ignoreChanges: ["input"] },
  });
  first.addOverride("input", lazyValue(value));
  return first;
}
