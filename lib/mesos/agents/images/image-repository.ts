import { TerraformElement, TerraformStack } from "../../../core/terraform";
import { AwsElement, providerName } from "../../../terraform/aws-provider";
import { argumentOf, elementOf, withoutConcatenations } from "../../../terraform/reference-sources";
import { referenceOf } from "../../../terraform/references";
import { parseRepository } from "../../containers/ecr-repositories";

const REPOSITORY_URL = /^(data\.)?aws_ecr_repository\.[\w-]+\.repository_url$/;
const IMAGE_URI = /^data\.aws_ecr_image\.[\w-]+\.image_uri$/;

/** What the app says about a repository whose URL is known only after apply. */
export interface DeclaredRepository {
  /** Undefined unless it is literal. */
  readonly name?: string;
  /** Set if it is in the account and the region of one of its stack's providers. */
  readonly home?: { readonly stack: TerraformStack; readonly provider: string };
}

/** The image without its tag and its digest, if it is recognizably in ECR. The `imageUri` of a `DataAwsEcrImage` stands for its repository. */
export function ecrRepositoryOf(image: string): string | undefined {
  const url = withoutConcatenations(image).replace(/[:@].*/s, "");
  const name = parseRepository(url)?.name;
  return REPOSITORY_URL.test(identifierOf(url)) || isImageUri(url) || name?.includes("*") === false ? url : undefined;
}

export function isImageUri(url: string): boolean {
  return IMAGE_URI.test(identifierOf(url));
}

/** Reads the resource or the data source behind a reference. Aspects can change the result until synthesis. */
export function declaredRepository(url: string): DeclaredRepository {
  const element = REPOSITORY_URL.test(identifierOf(url)) || isImageUri(url) ? elementOf(url) : undefined;
  const name = element && argumentOf(element, isImageUri(url) ? "repository_name" : "name");
  return element === undefined || name === undefined
    ? {}
    : { name: name.includes("${") ? undefined : name, home: homeOf(element) };
}

function homeOf(element: TerraformElement): DeclaredRepository["home"] {
  const isElsewhere = (argumentOf(element, "region") ?? argumentOf(element, "registry_id")) !== undefined;
  return isElsewhere ? undefined : { stack: element.cdktfStack, provider: providerName(element as AwsElement) };
}

function identifierOf(url: string): string {
  return referenceOf(url)?.identifier ?? "";
}
