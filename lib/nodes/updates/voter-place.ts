import { Construct } from "constructs";
import { MOVING, stagesIn } from "../../contracts/voters/stages";
import { COMMAND, terraformFor } from "../../core/command";
import { TerraformResource } from "../../core/terraform";
import { terraformAddress } from "../../terraform/dependencies";
import { lazyValue } from "../../terraform/template";
import { escapeTemplate } from "../../terraform/template-text";
import { INamedNodes } from "../nodes";

/** Part of the addresses in Terraform's state. */
const ID = "voter place";

/**
 * Remembers where the data of a component's voters is: on named existing hosts, or in AWS. A plan fails if the program puts the voters
 * somewhere else, because they would start an empty cluster there. All plans fail while a move runs.
 */
export class VoterPlace extends TerraformResource {
  public static of(component: Construct): VoterPlace {
    return component.node.findChild(ID) as VoterPlace;
  }

  private isMoveExpected = false;

  /** @param isResizing whether the program is at one of the steps by hand, which replace existing hosts one at a time */
  public constructor(component: Construct, { hostnames, _machines: { aws } }: INamedNodes, isResizing: boolean) {
    super(component, ID, { terraformResourceType: "terraform_data" });
    const { path } = component.node;
    // `QuorumGuard` knows the members in AWS.
    const place = aws === undefined ? hostnames : ["AWS"];
    const move = stagesIn(this)?.move;
    if (move?.voters.includes(path) === true) {
      this.addOverride("input", move.keeper === undefined ? place : [MOVING + move.keeper]);
      return;
    }
    // A state can lack the record, and a new one must not let the plan pass.
    const input = () => (this.isMoveExpected && move === undefined ? ["the old hosts"] : place);
    this.addOverride("input", lazyValue(input));
    const problem = `the voters are on \${join(", ", self.input)}, and a deployment cannot take their data to ${place.join(", ")}`;
    const fix = `name the old hosts in a ClusterMove, and run \`${COMMAND} reconfigure\``;
    const lifecycle = {
      ignore_changes: ["input"],
      postcondition: [
        {
          condition: `\${!startswith(self.input[0], "${MOVING}")}`,
          error_message: `[${escapeTemplate(path)}] a move of the cluster is not finished; run \`${COMMAND} reconfigure\` to continue, or to go back after you have reverted the code.`,
        },
        {
          condition: `\${startswith(self.input[0], "${MOVING}") || length(setintersection(self.input, ${JSON.stringify(place)})) > 0}`,
          error_message: `[${escapeTemplate(path)}] ${problem}; ${fix}. If you need none of that data, run \`${terraformFor(this.cdktfStack.node.id)} state rm ${this.address}\`.`,
        },
      ],
    };
    // The record follows those steps, or it would have only hosts that have left.
    const follows = () => isResizing && aws === undefined && !this.isMoveExpected;
    this.addOverride(
      "lifecycle",
      lazyValue(() => (follows() ? undefined : lifecycle)),
    );
  }

  public get address(): string {
    return terraformAddress(this);
  }

  public expectMove(): void {
    this.isMoveExpected = true;
  }
}
