import { attach } from "../core/attach";
import { TerraformResource } from "../core/terraform";
import { pythonFile } from "../machine/files/python-file";
import { INodes } from "../nodes/nodes";

/** The program that the documents of all teams start. It checks a request against the share in its input, and carries it out. */
export const TEAM_PROGRAM = "/usr/local/sbin/mesos-team-request";

const STATE = Symbol("TeamProgram");

/** `TEAM_PROGRAM` on the machines of a framework. The first team installs it for all. */
export class TeamProgram {
  public static of(nodes: INodes): TeamProgram {
    return attach(nodes, STATE, () => new TeamProgram(nodes));
  }

  private constructor(private readonly nodes: INodes) {
    // The role has no service, so a new program restarts nothing.
    const files = [pythonFile(nodes.operatingSystem, TEAM_PROGRAM, "team.release")];
    nodes._machines.add({ role: { name: nodes.node.path, configure: () => ({ files }) } });
  }

  /** After these steps, every machine has the program. */
  public get installed(): readonly TerraformResource[] {
    return this.nodes._machines.lastSteps;
  }
}
