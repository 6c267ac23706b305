import { Fn } from "../../../core/terraform";
import { Permission } from "../../../nodes/aws/permissions";
import { checkRepositories, EcrRepository, isOneReference, parseRepository } from "../../containers/ecr-repositories";

export const PULL = ["ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer", "ecr:BatchCheckLayerAvailability"];

/** This action has no resources. */
export const LOG_IN: Permission = { action: "ecr:GetAuthorizationToken", resource: "*" };

export function repositoryArn({ region, account, name }: EcrRepository, partition = "aws"): string {
  return `arn:${partition}:ecr:${region}:${account}:repository/${name}`;
}

/** The registries that agents log in to, and their permissions. */
export function ecrAccess(
  path: string,
  urls: readonly string[] | undefined,
  partition = "aws",
): { readonly registries?: string[]; readonly permissions: Permission[] } {
  if (urls === undefined) {
    return { permissions: [] };
  }
  checkRepositories(path, urls);
  const repositories = urls.map((url) => (isOneReference(url) ? splitInTerraform(url) : (parseRepository(url) as EcrRepository)));
  const arns = repositories.map((repository) => repositoryArn(repository, partition));
  return {
    registries: [...new Set(repositories.map(({ registry }) => registry))],
    permissions: [LOG_IN, ...[...new Set(arns)].map((resource) => ({ action: PULL, resource }))],
  };
}

/** For references such as `repositoryUrl` of an `EcrRepository`. With any other value, `regex()` fails the plan. */
export function splitInTerraform(url: string): EcrRepository {
  const parts = Fn.regex("^(([0-9]+)[.]dkr[.]ecr[a-z-]*[.]([a-z0-9-]+)[.][a-z.]+)/([a-z0-9._/*-]+)$", url);
  const [registry, account, region, name] = [0, 1, 2, 3].map((index) => Fn.element(parts, index) as string);
  return { registry, account, region, name };
}
