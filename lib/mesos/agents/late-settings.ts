import { isDeepStrictEqual } from "node:util";
import { MachineRole } from "../../machine/machine-fragment";
import { INodes } from "../../nodes/nodes";
import { MesosAgentModel } from "./mesos-agent-model";
import { mesosAgentRole } from "./mesos-agent-role";

/** The settings that workloads can change after a pool's constructor. */
export interface LateChanges {
  readonly ecrRegistries?: readonly string[];
  /** Only for autoscaling pools, because the drains of other pools have already read the attributes. */
  readonly attributes?: Record<string, string>;
}

/** Gives the machines of a pool the same content as if the user had set the late changes as properties. */
export class LateSettings {
  /** The agent's role, which follows the changes. */
  public readonly role: MachineRole;

  private current: MachineRole;
  private changes: LateChanges = {};

  public constructor(
    path: string,
    private readonly nodes: INodes,
    model: MesosAgentModel,
    private readonly resolve: (changes: LateChanges) => MesosAgentModel,
  ) {
    this.current = mesosAgentRole(path, nodes.operatingSystem, model);
    this.role = { ...this.current, configure: (machine) => this.current.configure(machine) };
  }

  public change(further: LateChanges): void {
    const changes = { ...this.changes, ...further };
    if (!isDeepStrictEqual(changes, this.changes)) {
      this.current = mesosAgentRole(this.role.name, this.nodes.operatingSystem, this.resolve(changes));
      this.changes = changes;
      this.nodes._machines.refresh();
    }
  }
}
