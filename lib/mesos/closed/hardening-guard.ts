import { RECORD_NAME } from "../../contracts/stack/record-name";
import { lastingPathInStack } from "../../core/lasting-path";
import { TerraformLocal, TerraformResource, TerraformStack } from "../../core/terraform";
import { guardOpenCluster, stepInOldRecord } from "../../migrations/open-cluster";
import { INodes } from "../../nodes/nodes";
import { local } from "../../record/comparison";
import { lossName } from "../../record/consent";
import { digest } from "../../record/entries";
import { Condition, StackRecord } from "../../record/stack-record";
import { addDependency } from "../../terraform/dependencies";
import { escapeTemplate } from "../../terraform/template-text";
import { IMesosMasters } from "../cluster";
import { ClusterServices } from "../cluster-services";
import { OPEN_CLUSTER } from "./open-choice";

/** In their order. Deployed records contain these words, and the kind. */
const STEPS = ["open", "ACCEPT", "AUTHENTICATE", "hardened"] as const;
const KIND = "hardening of Mesos";

type Step = (typeof STEPS)[number];

/** The entries by which masters are recognized under a new name. */
const IDENTITIES = JSON.stringify(["volume mesos-master", "znode of Mesos"]);

const GUIDE = 'See "Harden a running cluster" in docs/composing.md.';

/**
 * Records the step of hardening, and refuses a plan that skips one. Servers must know a secret before clients send it, so a jump always cuts off
 * agents and frameworks, and no consent allows it.
 *
 * @param masters unfinished, but with their ensemble and their security settings
 */
export function refusePlansThatSkipSteps(masters: IMesosMasters, nodes: INodes): void {
  // Existing hosts cannot be hardened.
  if (!nodes._machines.isInAws) {
    return;
  }
  const { closed, isByDefault } = masters._security;
  const step: Step = closed === undefined ? "open" : (closed.options.step ?? "hardened");
  StackRecord.of(nodes).protect(() => [{ rule: "informs", kind: KIND, owner: masters, loss: "", parts: [KIND], value: step }]);

  if (step === "ACCEPT" || step === "AUTHENTICATE") {
    // An apply stores the record first, so only this resource shows that the step has reached all machines.
    new StepMarker(masters, nodes, step, () => machinesOf(masters).flatMap(({ _machines }) => _machines.lastSteps));
  }
  if (step === "AUTHENTICATE" || step === "hardened") {
    const deployed = deployedStep(masters, nodes);
    const previous = STEPS[STEPS.indexOf(step) - 1];
    const marker = new StepMarker(masters, nodes, previous, () => []);
    marker.addOverride("lifecycle.postcondition", refusals(masters, previous, deployed));
    if (isByDefault === true) {
      guardOpenCluster(masters, deployed.names);
    }
  }
}

/** Terraform expressions of what the record says about some masters. */
interface DeployedStep {
  /** Their recorded names. */
  readonly names: string;
  /** A step, or `new` for masters that are not deployed, or `unknown`. */
  readonly step: string;
  /** Whether the deployment of that step has marked its end, if it has ended. */
  readonly hasMarker: string;
}

function deployedStep(masters: IMesosMasters, nodes: INodes): DeployedStep {
  const define = (name: string, expression: string) => {
    const id = `${idOf(masters)}_${name}`;
    new TerraformLocal(StackRecord.of(nodes), id, `\${${expression}}`).overrideLogicalId(id);
    return `local.${id}`;
  };
  const [entries, name] = [local("entries"), `"${lossName(masters)}"`];

  const ownKeys = `flatten([for new in ${local("program")}.entries : new.keys if new.name == ${name} && contains(${IDENTITIES}, new.kind)])`;
  const isSame = `old.name == ${name} || length(setintersection(keys(old.parts), ${ownKeys})) > 0`;
  const names = define("names", `[for old in ${entries} : old.name if contains(${IDENTITIES}, old.kind) && (${isSame})]`);
  const steps = define("steps", `[for old in ${entries} : old.value if old.kind == "${KIND}" && contains(${names}, old.name)]`);

  const { zooKeeper } = masters;
  const hasEnsemble = zooKeeper._nodes !== undefined && TerraformStack.of(zooKeeper._nodes) === TerraformStack.of(nodes);
  const otherwise = `length(${names}) == 0 ? "new" : (${stepInOldRecord(names, hasEnsemble ? zooKeeper : undefined)})`;
  return { names, step: define("step", `concat(${steps}, [${otherwise}])[0]`), hasMarker: `length(${steps}) > 0` };
}

/** The postconditions of the previous step's marker. */
function refusals(masters: IMesosMasters, previous: Step, { step, hasMarker }: DeployedStep): Condition[] {
  const problem = `[${escapeTemplate(masters.node.path)}] This plan would skip a step of hardening, and cut off agents and frameworks`;
  const code = (next: Step) =>
    `security: ClusterSecurity.closed({ step: ClosingStep.${next}${next === "AUTHENTICATE" ? ", openFrameworks" : ""} })`;
  const refuse = (when: string, ...paragraphs: string[]) => ({
    condition: `\${!(${when})}`,
    error_message: [...paragraphs, GUIDE].join("\n\n"),
  });

  return [
    refuse(
      `${step} == "open"`,
      `${problem}, because the deployed cluster is open. To keep it open, set:`,
      `  ${OPEN_CLUSTER}`,
      "To harden it, first deploy:",
      `  ${code("ACCEPT")}`,
    ),
    ...(previous === "AUTHENTICATE"
      ? [refuse(`${step} == "ACCEPT"`, `${problem}, because the deployed step is ACCEPT. First deploy:`, `  ${code(previous)}`)]
      : []),
    refuse(
      `${step} == "${previous}" && ${hasMarker} && self.input == plantimestamp()`,
      `${problem}, because the deployment of the step ${previous} has not finished. Deploy it again:`,
      `  ${code(previous)}`,
    ),
  ];
}

/** Keeps the time of the plan that has created it. It stays in the stack during the next step, whose plan reads that time. */
class StepMarker extends TerraformResource {
  /** @param after called during synthesis */
  public constructor(
    masters: IMesosMasters,
    nodes: INodes,
    step: Step,
    private readonly after: () => readonly TerraformResource[],
  ) {
    const id = `${idOf(masters)}_${step.toLowerCase()}`;
    super(StackRecord.of(nodes), id, { terraformResourceType: "terraform_data" });
    this.overrideLogicalId(id);
    this.addOverride("input", "${plantimestamp()}");
    this.addOverride("lifecycle.ignore_changes", ["input"]);
  }

  /** Programs can add machines and steps until synthesis. */
  public override toTerraform(): unknown {
    addDependency(this, this.after());
    return super.toTerraform();
  }
}

function idOf(masters: IMesosMasters): string {
  return `${RECORD_NAME}_hardening_${digest(lastingPathInStack(masters))}`;
}

function machinesOf(masters: IMesosMasters): INodes[] {
  const components = [masters, masters.zooKeeper, ...masters._pools.all].flatMap(({ _nodes }) => _nodes ?? []);
  return [...components, ...ClusterServices.of(masters).all.map(({ nodes }) => nodes)];
}
