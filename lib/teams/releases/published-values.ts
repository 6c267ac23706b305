import { Construct } from "constructs";
import { TeamNames } from "../../contracts/teams/call";
import { AllowedList, PublishedTeam, teamParameterName } from "../../contracts/teams/published";
import { checkLater } from "../../core/check-later";
import { Fn, propertyAccess, TerraformDataSource, TerraformLocal, Token } from "../../core/terraform";
import { SUPPORTED_PLATFORM } from "../../migrations/team-platform";
import { providerFor } from "../../terraform/aws-provider";

/** What to say if a stack needs a value that the platform has left empty. */
const IF_EMPTY = {
  metronome: "The team cannot have jobs. Ask the platform to set jobs in addTeam().",
  domain: "The team has no Traefik. Ask the platform to set traefik of its MesosTeam, or set routes of each application to [].",
  publicDomain: "The cluster has no public routes. Ask the platform to set publicHttps of Traefik, or remove internetFacing.",
};

/** References to what the platform publishes for a team. Each plan reads them again. */
export class PublishedValues extends Construct {
  public readonly source: TerraformDataSource;
  public readonly arn: string;
  public readonly region: string;
  public readonly routing: Pick<PublishedTeam, "domain" | "publicDomain" | "scheme" | "portSuffix">;
  /** Template of the digest of what the machine adds to definitions. */
  public readonly additions: string;

  /** Terraform expression of all values. */
  private readonly values: string;
  private readonly required = new Set<keyof typeof IF_EMPTY>();

  public constructor(scope: Construct, id: string, { clusterName, teamName }: TeamNames) {
    super(scope, id);
    this.source = new TerraformDataSource(this, "parameter", { terraformResourceType: "aws_ssm_parameter" });
    // If the parameter is missing, Terraform's error shows only this name.
    this.source.overrideLogicalId(`clusterName_${clusterName}_teamName_${teamName}`);
    this.source.addOverride("name", teamParameterName(clusterName, teamName));
    this.updateConditions();
    this.arn = this.source.getStringAttribute("arn");
    this.region = Token.asString(Fn.element(Fn.split(":", this.arn), 3));

    // The provider marks every value as sensitive, which would hide the output of the steps.
    const values = new TerraformLocal(this, "values", Fn.jsondecode(Fn.nonsensitive(this.source.getStringAttribute("value"))));
    this.values = `local.${values.friendlyUniqueId}`;
    this.additions = `\${${this.values}.additions}`;
    const field = (name: keyof PublishedTeam) => Token.asString(propertyAccess(values.expression, [name]));
    this.routing = {
      domain: field("domain"),
      publicDomain: field("publicDomain"),
      scheme: field("scheme"),
      portSuffix: field("portSuffix"),
    };

    const noProvider = {
      what: "an imported cluster requires an AwsProvider without an alias in its stack",
      fix: "add one with the account and the region of the cluster",
    };
    checkLater(scope, () => ({ errors: providerFor(this, this.source) === undefined ? [noProvider] : [] }));
  }

  /** Terraform expression of a list of the share. It fails if the parameter has no room for that list. */
  public allowed(list: AllowedList): string {
    return `${this.values}.allowed.${list}`;
  }

  /** Makes the plan fail if this value is empty. */
  public require(name: keyof typeof IF_EMPTY): void {
    this.required.add(name);
    this.updateConditions();
  }

  private updateConditions(): void {
    const conditions = [...this.required].map((each) => ({
      condition: `\${jsondecode(nonsensitive(self.value)).${each} != ""}`,
      error_message: IF_EMPTY[each],
    }));
    this.source.addOverride("lifecycle.postcondition", [SUPPORTED_PLATFORM, ...conditions]);
  }
}
