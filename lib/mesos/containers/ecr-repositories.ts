import { ConfigurationError } from "../../core/errors";
import { TOKEN } from "../../core/tokens";

/** A repository of Amazon ECR, or a pattern for several. All parts can contain Terraform references. */
export interface EcrRepository {
  readonly registry: string;
  readonly account: string;
  readonly region: string;
  readonly name: string;
}

/** Account, region, and the rest of an image name or a repository URL. */
const ECR =
  /^(\d{12}|\$\{[^}]*\})\.dkr\.ecr(?:-fips)?\.([a-z0-9-]+|\$\{[^}]*\})\.(?:amazonaws\.com(?:\.cn)?|\$\{[^}]*\})(?=\/|$)/;

/** Splits a URL that is not one Terraform reference. A registry alone stands for all of its repositories. */
export function parseRepository(url: string): EcrRepository | undefined {
  const [registry, account, region] = ECR.exec(url) ?? [];
  return registry === undefined ? undefined : { registry, account, region, name: url.slice(registry.length + 1) || "*" };
}

export function isOneReference(url: string): boolean {
  return url.match(TOKEN)?.[0] === url;
}

export function checkRepositories(path: string, urls: readonly string[]): void {
  const isValid = (url: string) => /^[a-z0-9*][a-z0-9._/*-]*$/.test(parseRepository(url)?.name.replace(TOKEN, "a") ?? "");
  const invalid = urls.find((url) => !isOneReference(url) && !isValid(url));
  if (invalid !== undefined) {
    throw new ConfigurationError(path, {
      what: "ecrRepositories must contain URLs of ECR repositories, without a scheme and a tag",
      got: invalid,
      fix: "use a value such as 123456789012.dkr.ecr.eu-west-1.amazonaws.com/team/*",
    });
  }
}

/** Whether a registry or a name can match a pattern with `*`. References match everything. */
export function matchesPattern(pattern: string, value: string): boolean {
  const expression = pattern.replace(TOKEN, "*").replaceAll(".", "\\.").replaceAll("*", ".*");
  return value.search(TOKEN) >= 0 || new RegExp(`^${expression}$`).test(value);
}

/** Whether a URL of `ecrRepositories` can include an image from ECR. References match everything. */
export function includesImage(url: string, image: EcrRepository): boolean {
  const repository = parseRepository(url);
  return (
    repository === undefined ||
    (matchesPattern(repository.registry, image.registry) && matchesPattern(repository.name, image.name.replace(/[:@].*/, "")))
  );
}
