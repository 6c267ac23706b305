import { Construct } from "constructs";
import { program } from "../../bundler/program";
import { AwsCredentials } from "../../contracts/manifests/access";
import type { BatchedDrain } from "../../contracts/programs/masters-inputs";
import { agentsProgram } from "../../contracts/programs/masters-programs";
import { COMMAND } from "../../core/command";
import { TerraformResource, TerraformStack } from "../../core/terraform";
import { asciiJson } from "../../machine/files/formats";
import { placeholder } from "../../machine/placeholders";
import { INodes } from "../../nodes/nodes";
import { impactTriggers } from "../../nodes/updates/impact";
import { StackRecord } from "../../record/stack-record";
import { ManagementHost } from "../../remote/management-host";
import { addDependency, terraformAddress } from "../../terraform/dependencies";
import { repeatForNewMachines } from "../../terraform/repeated-steps";
import { eachItem, lazyValue, referencesInJson, renderTemplate } from "../../terraform/template";
import type { IMesosMasters } from "../cluster";
import { AgentSet, agentSetOf, hostSetOf } from "./agent-set";
import { clusterParts } from "./cluster-barrier";
import { DESTROY_FILE, drainProvisioner, storedAccess } from "./drain-provisioner";

/** Prints the addresses of an Auto Scaling group's machines, on the computer that runs Terraform. */
export const GROUP_ADDRESSES = program("terraform/aws-cli.sh", "terraform/group-addresses.sh");

/** Part of the addresses in Terraform's state. Host names cannot contain spaces, so this ID is free in a group. */
const ID = "agent removal";

const DRAIN_FIRST = `before they leave the code, run ${COMMAND} drain`;

/** Agents that the masters drain when they leave the stack. */
export interface RemovableAgents {
  readonly nodes: INodes;
  /** Input of `programs/api/remove_agents.py`, without the agents. */
  readonly input: BatchedDrain;
  /** The Auto Scaling group of the agents. Called during synthesis. */
  readonly group?: () => AwsCredentials & { readonly name: string; readonly region: string };
}

/**
 * Drains the agents that leave the stack with their pool, or from a group.
 *
 * Terraform runs no provisioner of a block that has left the configuration. So this block stays with the masters, and has one instance for each
 * pool. The state remembers that the instance depends on the pool's machines, so Terraform destroys it first.
 *
 * Other members give a group a new key instead of replacing its instance. A replaced instance would also depend on the new members, and Terraform
 * would create them only after the drain.
 *
 * Terraform takes the program from the current stack, and its input from the state. The program must therefore accept every input that a state can hold.
 */
export class AgentRemoval extends TerraformResource {
  /** Whatever must be destroyed before the drains depends on this resource. */
  public readonly lastStep: TerraformResource;

  private readonly pools: RemovableAgents[] = [];
  private readonly spared: Array<Pick<AgentSet, "members" | "description">> = [];

  public constructor(
    private readonly masters: IMesosMasters,
    private readonly host: ManagementHost,
  ) {
    super(new Construct(masters, ID), "drain", { terraformResourceType: "terraform_data" });
    const input = () => ({ input: eachItem("value.input"), agents: eachItem("value.agents"), ...storedAccess(this, host) });
    this.addOverride(
      "for_each",
      lazyValue(() => this.instances()),
    );
    this.addOverride("input", lazyValue(input));
    const impact = `the masters first drain the agents that leave the stack, among ${eachItem("key")}`;
    this.addOverride(
      "triggers_replace",
      lazyValue(() => impactTriggers({ [impact]: eachItem("value.generation") })),
    );
    // The input names the masters' instances.
    repeatForNewMachines(this);
    StackRecord.of(this).addCheck(this);
    this.lastStep = addDestroyMark(this);
  }

  /** Leaves the agents of these existing hosts alone, because a move drains them. */
  public spare(fqdns: readonly string[]): void {
    this.spared.push(hostSetOf(fqdns));
  }

  public add(agents: RemovableAgents): void {
    this.pools.push(agents);
  }

  public drains(nodes: INodes): boolean {
    return this.pools.some((pool) => pool.nodes === nodes);
  }

  /** Programs can add pools, steps, and rules until synthesis. */
  public override toTerraform(): unknown {
    // With the pools that the masters can no longer drain, because these agents stay too.
    const pools = this.masters._pools.all
      .flatMap(({ _nodes: nodes }) => (nodes !== undefined && TerraformStack.of(nodes) === this.cdktfStack ? [nodes] : []))
      .map(agentSetOf);
    const staying = [...pools, ...this.spared];
    const members = JSON.stringify(staying.flatMap((set) => set.members));
    const group = (name: string) => `\${try(self.output.agents.group.${name}, "")}`;
    this.provisioners = [
      drainProvisioner(this, this.host, {
        condition: `length(setsubtract(self.output.agents.members, ${members})) > 0`,
        name: "drain_removed_agents",
        variables: {
          ...{ INSTANCE_KEY: "${each.key}", ID: "${self.id}", DESTROY_FILE, GROUP_ADDRESSES: renderTemplate(GROUP_ADDRESSES) },
          ...{ GROUP: group("name"), REGION: group("region"), PROFILE: group("profile"), ROLE_ARN: group("roleArn") },
        },
        program: agentsProgram("remove_agents"),
        input: () => `{"deployed":${placeholder("input")},"staying":${asciiJson(staying.map((set) => set.description))}}`,
      }),
    ];
    addDependency(this, [...this.host.dependsOn, ...clusterParts(this.cdktfStack, this.masters)]);
    return super.toTerraform();
  }

  private instances(): Record<string, object> {
    return Object.fromEntries(
      this.pools.map(({ nodes, input, group }) => {
        const { key, members, description, generation } = agentSetOf(nodes);
        const json = renderTemplate(referencesInJson(asciiJson({ ...input, agents: description })));
        return [key, { input: json, agents: { members, group: group?.() }, generation }];
      }),
    );
  }
}

/**
 * A provisioner cannot tell a destroy from an apply, and the code can lack agents of the state in both. But only a destroy removes this resource,
 * which it does before the drains. Their provisioners then find their IDs in a file with the number of Terraform's process.
 *
 * A plan prints the trigger if it creates or destroys the resource. In both cases, the state or the stack has no drains.
 */
function addDestroyMark(drains: TerraformResource): TerraformResource {
  const provisioner = {
    type: "local-exec" as const,
    when: "destroy" as const,
    command: 'mkdir -p "$(dirname "$DESTROY_FILE")" && echo "$IDS" >> "$DESTROY_FILE-$PPID"',
    environment: { DESTROY_FILE, IDS: "${self.output}" },
    // Windows has no such shell. cdktf passes these on, but its types lack them.
    ...{ onFailure: "continue", quiet: true },
  };
  const mark = new TerraformResource(drains.node.scope as Construct, "destroy", {
    terraformResourceType: "terraform_data",
    provisioners: [provisioner],
  });
  mark.addOverride("input", `\${join(" ", [for drain in ${terraformAddress(drains)} : drain.id])}`);
  const impact = `if this run removes pools or members of groups, nothing drains their agents; ${DRAIN_FIRST} MACHINES`;
  mark.addOverride("triggers_replace", impactTriggers({ [impact]: "" }));
  return mark;
}

/**
 * Makes the plans that remove agents say that the masters cannot drain them. Terraform prints the triggers that a resource loses.
 *
 * @param hasCommand false for imported masters, and before Mesos 1.9
 */
export function announceNoDrain(nodes: INodes, reason: string, hasCommand: boolean): void {
  if (nodes.node.tryFindChild(ID) !== undefined) {
    return;
  }
  const { pool, scaling } = nodes._machines;
  const advice = (names: string) =>
    hasCommand ? `${DRAIN_FIRST} ${names}` : `${COMMAND} drain cannot either, so move their tasks before they leave the code`;
  const sentence = (agents: string, names: string) =>
    `nothing drains agents that leave the stack, such as ${agents} (${reason}); ${advice(names)}`;
  const impact =
    (pool ?? scaling) === undefined
      ? Object.fromEntries(nodes.hostnames.map((hostname) => [sentence(hostname, hostname), ""]))
      : { [sentence(agentSetOf(nodes).key, "MACHINES")]: String(pool?.size ?? "") };
  const notice = new TerraformResource(nodes, ID, { terraformResourceType: "terraform_data" });
  notice.addOverride("triggers_replace", impactTriggers(impact));
}
