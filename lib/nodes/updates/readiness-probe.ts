import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import { ITerraformDependable } from "../../core/terraform";
import { healthProgram } from "../../in-place-update/health";
import { MachineRole } from "../../machine/machine-fragment";
import { RemoteStep } from "../../remote/remote-step";
import { renderTemplate } from "../../terraform/template";
import { INodes } from "../nodes";

/** A component whose health a step checks. */
export interface ProbedComponent {
  readonly nodes: INodes;
  /** Role of the component on a machine. */
  readonly role: MachineRole;
  /** Name of the component's service, without suffix. */
  readonly service: string;
  /** Addresses of the other members, if the role does not know them. */
  readonly others?: readonly string[];
  /** Machines of agents. The masters are asked for them. */
  readonly agents?: INodes;
}

/** First boots install packages, and masters wait for each other. */
const SECONDS = 900;

/** A step that waits until a component is healthy, for resources that depend on it. Created on first use. */
export class ReadinessProbe {
  private step?: RemoteStep;

  public constructor(
    private readonly scope: Construct,
    public readonly component: ProbedComponent,
  ) {}

  public get dependable(): ITerraformDependable {
    this.step ??= this.createStep();
    return this.step.resource;
  }

  private createStep(): RemoteStep {
    const { nodes, role, service, others, agents } = this.component;
    if (nodes._machines.managementHost === undefined) {
      throw new ConfigurationError(this.scope.node.path, {
        what: `ready needs access to a named machine of ${nodes.node.path}`,
        fix: "set `access` on its NodeGroup or ExistingHosts; NodePool is not supported",
      });
    }
    const { access, target } = nodes._machines.managementHost;
    const machines = agents === undefined ? [nodes._machines] : [nodes._machines, agents._machines];
    const fqdns = agents?._machines.fqdns;
    if (agents !== undefined && fqdns === undefined) {
      throw new ConfigurationError(this.scope.node.path, {
        what: `ready needs the host names of ${agents.node.path}, which are unknown`,
        fix: "use a NodePool or a NodeGroup",
      });
    }
    const input = () => {
      const { hostname, checks } = machineChecks(nodes, role, 0);
      return {
        hostname,
        checks: checks?.map((check) => ({ ...check, ...(others === undefined ? {} : { others }) })),
        ...(fqdns === undefined ? {} : { agents: fqdns.join(" ") }),
      };
    };
    const seconds = access._healthSeconds ?? SECONDS;
    const args = [agents === undefined ? "ready" : "agents", service, String(seconds)];
    return new RemoteStep(this.scope, "ready", {
      access,
      // A component is ready only if all its members are, so no other machine can replace the first. Any master can report the agents.
      target: agents === undefined ? nodes._machines.targets[0] : target,
      seconds,
      run: { program: healthProgram(), args, input },
      triggers: () => ({
        machines: machines.flatMap(({ rollout }) => rollout?.steps ?? []).join(" "),
        ...(fqdns === undefined ? {} : { agents: renderTemplate(summary(fqdns)) }),
      }),
      dependsOn: machines.flatMap(({ lastSteps }) => lastSteps),
    });
  }
}

/** Names of machines, shortened for large pools. */
function summary(fqdns: readonly string[]): string {
  return fqdns.length > 20 ? `${fqdns.length} from ${fqdns[0]} to ${fqdns[fqdns.length - 1]}` : fqdns.join(" ");
}

/** Health checks of a component on one machine, as input of the health program. */
export function machineChecks({ hostnames, fqdns, _machines: { targets } }: INodes, role: MachineRole, index: number) {
  const machine = { hostname: hostnames[index], fqdn: fqdns[index], privateIp: targets[index].host };
  return { hostname: machine.hostname, checks: role.configure(machine).health };
}
