import { Construct } from "constructs";
import lt from "semver/functions/lt";
import { ApiEndpoint } from "../contracts/programs/framework-inputs";
import { ConfigurationError } from "../core/errors";
import { TerraformStack } from "../core/terraform";
import { INodes } from "../nodes/nodes";
import { FrameworkApi } from "../workloads/framework-api";

/** A framework, as a team's document reaches it. */
export interface TeamFramework<Api = FrameworkApi> {
  readonly service: Construct;
  readonly nodes: INodes;
  readonly api: Api;
  readonly client: ApiEndpoint;
  readonly instanceArns: readonly string[];
  readonly interfaceIds: readonly string[];
}

/** A team's synthesis cannot know the version, so the version must have every field that the machine accepts. */
const OLDEST = { marathon: "1.10.0", metronome: "0.6.70" };

/** Throws an error if a team cannot deploy to the service. */
export function teamFramework<Api extends FrameworkApi & { readonly version: string }>(
  team: Construct,
  kind: keyof typeof OLDEST,
  service: Construct & { readonly nodes: INodes; readonly _api?: Api },
): TeamFramework<Api> {
  const { _api: api, nodes } = service;
  const { aws, managementHost, services } = nodes._machines;
  const error = (what: string, fix: string, got = service.node.path) =>
    new ConfigurationError(team.node.path, { what: `${kind} of a team ${what}`, got, fix });

  const manifest = services.find((each) => each.kind === kind && each.frameworkName === api?.frameworkName);
  const client = manifest !== undefined && "client" in manifest ? (manifest.client as ApiEndpoint) : undefined;
  if (api === undefined || client === undefined || aws === undefined || managementHost?.access._ssh !== undefined) {
    throw error("must run on a NodeGroup that Systems Manager reaches", "set its `access` to MachineAccess.systemsManager()");
  }
  if ([service, nodes].some((each) => TerraformStack.of(each) !== TerraformStack.of(team))) {
    throw error("must be in the same stack, because the team's policy names its instances", "create the team in that stack");
  }
  if (lt(api.version, OLDEST[kind])) {
    throw error(`must have version ${OLDEST[kind]} or later`, "upgrade it", api.version);
  }

  return {
    service,
    nodes,
    api,
    client,
    instanceArns: aws.machines.map(({ resource }) => resource.getStringAttribute("arn")),
    interfaceIds: aws.machines.map(({ networkInterface }) => networkInterface.id),
  };
}
