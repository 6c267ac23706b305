import { IConstruct } from "constructs";
import { TerraformElement, TerraformProvider, TerraformStack } from "../../../core/terraform";
import { referenceOf } from "../../../terraform/references";
import { parseRepository } from "../../containers/ecr-repositories";

const REPOSITORY_URL = /^(data\.)?aws_ecr_repository\.([\w-]+)\.repository_url$/;

/** The inputs of an `EcrRepository` or a `DataAwsEcrRepository`. */
interface RepositoryElement extends TerraformElement {
  readonly terraformResourceType?: string;
  readonly provider?: TerraformProvider;
  readonly nameInput?: string;
  readonly regionInput?: string;
  readonly registryIdInput?: string;
}

/** What the app says about a repository whose URL is known only after apply. */
export interface DeclaredRepository {
  /** Undefined unless it is literal. */
  readonly name?: string;
  /** Set if it is in the account and the region of this stack's default provider. */
  readonly homeStack?: TerraformStack;
}

/** The image without its tag and its digest, if it is recognizably in ECR. */
export function ecrRepositoryOf(image: string): string | undefined {
  const url = image.replace(/[:@].*/s, "");
  const name = parseRepository(url)?.name;
  return REPOSITORY_URL.test(referenceOf(url)?.identifier ?? "") || name?.includes("*") === false ? url : undefined;
}

/** Finds the resource or the data source behind a reference to its `repositoryUrl`. */
export function declaredRepository(url: string): DeclaredRepository {
  const { identifier = "", originStack } = referenceOf(url) ?? {};
  const id = REPOSITORY_URL.exec(identifier)?.[2];
  const found = id === undefined || originStack === undefined ? undefined : findRepository(originStack, id);
  if (found?.nameInput === undefined) {
    return {};
  }

  const isAtHome = (found.provider?.alias ?? found.regionInput ?? found.registryIdInput) === undefined;
  const isLiteral = !found.nameInput.includes("${");
  return { name: isLiteral ? found.nameInput : undefined, homeStack: isAtHome ? originStack : undefined };
}

/** A cache of the repositories that searches have passed, by their IDs in Terraform. */
const repositoryCache = new WeakMap<TerraformStack, Map<string, RepositoryElement>>();

/** Begins with the newest constructs, so that a repository for each application does not cost a walk through the whole stack. */
function findRepository(stack: TerraformStack, id: string): RepositoryElement | undefined {
  const seen = repositoryCache.get(stack) ?? new Map<string, RepositoryElement>();
  repositoryCache.set(stack, seen);

  const pending: IConstruct[] = [stack];
  while (!seen.has(id) && pending.length > 0) {
    const element = pending.pop() as RepositoryElement;
    if (element.terraformResourceType === "aws_ecr_repository") {
      seen.set(element.friendlyUniqueId, element);
    }
    pending.push(...element.node.children);
  }
  return seen.get(id);
}
