import { IConstruct } from "constructs";
import { TOKEN } from "../../../core/tokens";
import { elementOf, withLazyText, withoutConcatenations } from "../../../terraform/reference-sources";
import { comparable, referenceOf } from "../../../terraform/references";
import { DockerRegistryCredentials } from "../../containers/docker-registries";

const DOCKER_HUB = "https://index.docker.io/v1/";

/** ECR's addresses with IPv6. The credential helper knows them since version 0.10, which Debian 12 and Ubuntu 24.04 predate. */
const DUAL_STACK = /\.dkr-ecr(-fips)?\.[^/]+\.on\.(aws|amazonwebservices\.com\.cn)\//;

/** The start of an image whose references, written as `*`, can make it an address of ECR. */
const MAY_BE_ECR = /^(?=[*\d])[^/:@]*(\*|\.amazonaws\.com(\.cn)?)([/:@]|$)/;

export function isDualStack(image: string): boolean {
  return DUAL_STACK.test(withoutConcatenations(image));
}

/** Whether the references in an image can hide a registry of ECR. Call this only during synthesis. */
export function mayBeInEcr(scope: IConstruct, image: string): boolean {
  const likely = withLazyText(scope, withoutConcatenations(image)).replace(TOKEN, (token) => {
    const identifier = referenceOf(token)?.identifier ?? "";
    if (identifier.startsWith("aws_ecrpublic_repository.")) {
      return "public.ecr.aws/";
    }
    const variable = identifier.startsWith("var.") ? elementOf(token) : undefined;
    const fallback: unknown = variable && Reflect.get(variable, "default");
    return typeof fallback === "string" && fallback !== "" ? fallback : "*";
  });
  return MAY_BE_ECR.test(likely);
}

/** Whether a login is for the registry of an image. Most logins for Docker Hub only raise its limit, so only the account's own images count. */
export function needsLogin(image: string, { registry, username }: DockerRegistryCredentials): boolean {
  const name = comparable(withoutConcatenations(image));
  return registry === DOCKER_HUB
    ? name.replace(/^(index\.)?docker\.io\//, "").startsWith(`${comparable(username)}/`)
    : name.startsWith(`${comparable(registry)}/`);
}
