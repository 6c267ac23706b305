import { IConstruct } from "constructs";
import { ConfigurationError, ErrorDetails } from "../core/errors";
import { NUMBER_TOKEN, TOKEN, TOKEN_WORD } from "../core/tokens";
import { warn } from "../core/warnings";
import { isTemplate, protectLazyText, textOrTemplate } from "./template-text";

type Tags = Readonly<Record<string, string>>;

export const MAX_TAGS = 50;
const MAX_KEY_LENGTH = 128;
const MAX_VALUE_LENGTH = 256;

/** The characters that a service refuses in tags, by its API model. EC2, Auto Scaling, Route 53, and CloudWatch accept all printable ones. */
interface Alphabet {
  readonly inKey: RegExp;
  readonly inValue?: RegExp;
  /** Completes "must have". */
  readonly allowed: string;
}

const REFUSED = /[^\p{L}\p{Z}\p{N}_.:/=+@-]/u;

/** IAM, the Parameter Store, load balancers, certificates, log groups, and S3. */
const COMMON: Alphabet = { inKey: REFUSED, inValue: REFUSED, allowed: "only letters, digits, spaces, and _.:/=+-@" };

/** The model has `+-=`, which is a range. */
const LIFECYCLE_MANAGER: Alphabet = { inKey: /[^a-zA-Z+-=_]/u, allowed: "a key of only ASCII letters, digits, and _.,:;/=+-<" };

const ALPHABETS: Readonly<Partial<Record<string, Alphabet>>> = {
  aws_acm_certificate: COMMON,
  aws_cloudwatch_log_group: COMMON,
  aws_dlm_lifecycle_policy: LIFECYCLE_MANAGER,
  aws_iam_instance_profile: COMMON,
  aws_iam_policy: COMMON,
  aws_iam_role: COMMON,
  aws_lb: COMMON,
  aws_lb_listener: COMMON,
  aws_lb_target_group: COMMON,
  aws_s3_bucket: COMMON,
  aws_ssm_document: COMMON,
  aws_ssm_parameter: COMMON,
};

/** Converts users' tags to Terraform templates. A second call changes nothing. */
export function escapeTags(tags: object): object {
  return Object.fromEntries(
    Object.entries(tags).map(([key, value]) => [
      textOrTemplate(protectLazyText(key)),
      typeof value === "string" ? textOrTemplate(value) : value,
    ]),
  );
}

/** Checks the limits that all AWS services share. The library adds the tag `Name`. */
export function checkTags(scope: IConstruct, tags: Tags = {}): void {
  const { path } = scope.node;
  const entries = knownTags(tags).filter(({ key }) => key !== "Name");
  if (entries.length >= MAX_TAGS) {
    throw new ConfigurationError(path, {
      what: `tags must have at most ${MAX_TAGS - 1} entries besides Name`,
      got: entries.length,
      fix: "remove some of them",
    });
  }
  for (const { key, knownKey, knownValue } of entries) {
    if (key === "" || [...knownKey].length > MAX_KEY_LENGTH) {
      throw new ConfigurationError(path, {
        what: `keys of tags must have 1 to ${MAX_KEY_LENGTH} characters`,
        got: key,
        fix: "rename the tag",
      });
    }
    if ([...knownValue].length > MAX_VALUE_LENGTH) {
      throw new ConfigurationError(path, {
        what: `tags.${key} must have at most ${MAX_VALUE_LENGTH} characters`,
        got: [...knownValue].length,
        fix: "shorten it",
      });
    }
  }
  for (const key of Object.keys(tags).filter(isReserved)) {
    warn(scope, "reserved-tag", `tags.${key} has no effect, because AWS reserves the prefix aws:; rename the tag`);
  }
}

/**
 * Returns the tags for a resource that accepts fewer characters than EC2, or throws an error.
 *
 * @param resource such as `the IAM role`
 */
export function restrictedTags<T extends Tags | undefined>(scope: IConstruct, resource: string, tags: T): T {
  const [problem] = refusedCharacters("tags", resource, COMMON, tags);
  if (problem !== undefined) {
    throw new ConfigurationError(scope.node.path, problem);
  }
  return tags;
}

/** Like `restrictedTags()`. IAM also ignores the letter case of keys. */
export function roleTags<T extends Tags | undefined>(scope: IConstruct, tags: T): T {
  const [problem] = sameKeys(tags, (key) => `tags.${key}`);
  if (problem !== undefined) {
    throw new ConfigurationError(scope.node.path, problem);
  }
  return restrictedTags(scope, "the IAM role", tags);
}

/** The tags that the Parameter Store accepts. Deployed networks and pools can have others, so those are no error. */
export function parameterTags(tags: Tags | undefined): Tags | undefined {
  const isAccepted = ([key, value]: [string, string]) => refusedCharacters("tags", "", COMMON, { [key]: value }).length === 0;
  return tags && Object.fromEntries(Object.entries(tags).filter(isAccepted));
}

/** The tags whose keys Data Lifecycle Manager accepts on a policy. Snapshots get all tags from their volume. */
export function snapshotPolicyTags(tags: Tags | undefined): Tags | undefined {
  return tags && Object.fromEntries(Object.entries(tags).filter(([key]) => !LIFECYCLE_MANAGER.inKey.test(knownText(key))));
}

export interface TagProblem extends ErrorDetails {
  /** Identifies the problem, if `what` differs between types of resources. */
  readonly rule?: string;
}

/**
 * Why AWS would refuse a resource because of its provider's default tags. No resource can leave them out.
 *
 * @param type such as `aws_iam_role`
 */
export function defaultTagProblems(type: string, own: Tags, defaults: Tags): TagProblem[] {
  const added = Object.fromEntries(Object.entries(defaults).filter(([key]) => !Object.hasOwn(own, key)));
  const all = { ...own, ...added };
  const alphabet = ALPHABETS[type];
  const count = knownTags(all).length;
  const tooMany = {
    what: `tags and defaultTags must have at most ${MAX_TAGS} entries together with the library's own`,
    got: count,
    fix: "remove some of them",
  };
  return [
    ...(alphabet === undefined ? [] : refusedCharacters("defaultTags", type, alphabet, added)).map((problem) => ({
      ...problem,
      fix: "remove this character, or move the tag to `tags` of the constructs that accept it",
    })),
    ...(type === "aws_iam_role" ? sameKeys(all, (key) => `${Object.hasOwn(own, key) ? "tags" : "defaultTags"}.${key}`) : []),
    ...(count > MAX_TAGS ? [tooMany] : []),
  ];
}

function refusedCharacters(property: string, resource: string, alphabet: Alphabet, tags: Tags = {}): TagProblem[] {
  return knownTags(tags).flatMap(({ key, knownKey, knownValue }) => {
    const [got] = alphabet.inKey.exec(knownKey) ?? alphabet.inValue?.exec(knownValue) ?? [];
    const rule = `${property}.${key} must have ${alphabet.allowed}`;
    const what = `${rule}, because AWS refuses other characters on ${resource}`;
    return got === undefined ? [] : { rule, what, got, fix: "remove this character" };
  });
}

function sameKeys(tags: Tags | undefined, nameOf: (key: string) => string): ErrorDetails[] {
  const keys = Object.keys(sentTags(tags));
  return keys.flatMap((key) => {
    const first = keys.find((other) => other.toLowerCase() === key.toLowerCase()) ?? key;
    const what = `${nameOf(key)} and ${nameOf(first)} must differ in more than letter case, because they are one tag on the IAM role`;
    return first === key ? [] : { what, fix: "remove one of them" };
  });
}

/** The AWS provider does not send such tags. */
function isReserved(key: string): boolean {
  return key.startsWith("aws:");
}

/** The tags that reach AWS. Outside of the argument `tags`, any other tag would be a difference in every plan. */
export function sentTags(tags: Tags = {}): Tags {
  return Object.fromEntries(
    Object.entries(tags).filter(([key, value]) => value !== undefined && value !== null && !isReserved(key)),
  );
}

/** The same with the parts of their text that synthesis knows. */
function knownTags(tags: Tags) {
  return Object.entries(sentTags(tags)).map(([key, value]) => ({
    key,
    knownKey: knownText(key),
    knownValue: knownText(String(value)),
  }));
}

function knownText(template: string): string {
  const withoutEscapes = template.replace(new RegExp(String.raw`\$\$\{(?!${TOKEN_WORD})|%%\{`, "g"), "");
  return isTemplate(withoutEscapes)
    ? ""
    : template
        .replace(TOKEN, "")
        .replace(NUMBER_TOKEN, "")
        .replace(/([$%])\1\{/g, "$1{");
}
