import { KNOWN_AFTER_APPLY } from "../../../lib/contracts/software/software-list";
import { checkedLocation } from "../../aws/account";
import { AwsCli } from "../../aws/aws-cli";
import { Failure, Fault } from "../../failure";
import { AWS, SHORT_COMMAND } from "../../launcher";
import { forEachMachine, keyName, parameterNames, Secrets, secretsOf } from "../../secrets/generated";
import { ParameterStore } from "../../secrets/parameter-store";
import { manifestsOf } from "../../stacks/manifests";
import { Stack } from "../../stacks/stacks";
import { mapConcurrently } from "../../subprocess/subprocess";
import { fault, Finding, notTried, ok, Row, Verdict, verdictOf, warning } from "./findings";

/** A pool can lack thousands of generated parameters. */
const NAMES_SHOWN = 3;

/** Names the AWS account of a stack, and looks for the secrets that its machines read. It decrypts no secret. */
export async function checkAccountAndSecrets(stack: Stack, aws: AwsCli): Promise<{ findings: Finding[]; location?: string }> {
  const account =
    stack.provider === undefined
      ? notTried("the stack has no AWS provider")
      : await verdictOf(async () => ok(await checkedLocation(stack)));
  const ifReachable = (attempt: () => Promise<Verdict>) =>
    account.result === "ok" ? verdictOf(attempt) : Promise.resolve(notTried("it needs the account"));
  const recipes = secretsOf(stack.json);
  const generated = recipes.size === 0 ? [] : [await ifReachable(() => checkGenerated(new ParameterStore(aws), recipes))];
  const rows: Row[] = [
    { kind: "account", name: stack.name, ...account },
    ...generated.map((verdict): Row => ({ kind: "secret", name: `generated parameters of ${stack.name}`, ...verdict })),
    ...(await checkSecrets(stack, aws, ifReachable)),
  ];
  return {
    findings: rows.map((row) => ({ ...row, neededBy: [stack.name] })),
    location: account.result === "ok" ? account.detail : undefined,
  };
}

/** Runs the lookup of some secrets, or says why it does not. */
export type Lookup = (attempt: () => Promise<Verdict>, names: readonly string[]) => Promise<Verdict>;

/** Looks for the secrets that the user must create. */
export async function checkSecrets(stack: Stack, aws: AwsCli, lookUp: Lookup, store = new ParameterStore(aws)): Promise<Row[]> {
  const generated = parameterNames(secretsOf(stack.json));
  const secrets = manifestsOf(stack).flatMap(({ secrets: listed, pool }) =>
    listed.map((secret) => ({ ...secret, names: [...new Set(forEachMachine(secret.name, pool))] })),
  );
  // The private keys of generated certificates have no recipe, so the manifests list them too.
  const own = secrets.filter(({ names }) => !generated.includes(names[0]));
  const distinct = [...new Map(own.map((secret) => [secret.names.join(), secret])).values()];
  return mapConcurrently(distinct, async ({ kind, name, names }): Promise<Row> => {
    const verdict = name.includes(KNOWN_AFTER_APPLY)
      ? notTried("its name is known only after apply")
      : Object.values(stack.json.resource?.aws_ssm_parameter ?? {}).some((parameter) => parameter.name === name)
        ? notTried("the stack creates it")
        : await lookUp(() => (kind === "parameter" ? checkParameters(store, names) : checkSecret(aws, name)), names);
    return { kind: "secret", name, ...verdict };
  });
}

/** Users can remove the key of a CA, because no machine reads it. Nothing can create it again. */
export async function checkGenerated(store: Pick<ParameterStore, "missing">, secrets: Secrets): Promise<Verdict> {
  const names = parameterNames(secrets);
  const missing = await store.missing(names);
  const absent = new Set(missing);
  const removed = [...secrets]
    .flatMap(([name, { kind }]) => (kind === "authority" && !absent.has(name) ? keyName(name, kind) : []))
    .filter((key) => absent.has(key));
  if (removed.length > 0 && removed.length === missing.length) {
    return ok(`all exist, except ${removed.join(" and ")}, which only new certificates need`);
  }
  const needed = removed.filter((key) =>
    [...secrets].some(
      ([name, recipe]) =>
        recipe.kind === "certificate" &&
        keyName(recipe.authority, "authority") === key &&
        (absent.has(name) || absent.has(keyName(name, "certificate"))),
    ),
  );
  const required = missing.filter((name) => !removed.includes(name));
  if (needed.length > 0) {
    return parametersVerdict(names, required, `restore ${needed.join(" and ")} to sign new certificates`);
  }
  if (required.length === names.length) {
    return ok("the first deployment creates them");
  }
  // A deployment looks for missing secrets only after the stack's list has changed.
  const fix = `deploy to create those of new parts, and run \`${SHORT_COMMAND} create-secrets\` for deleted ones`;
  const verdict = parametersVerdict(names, required, fix);
  return verdict.result === "ok" ? verdict : warning(verdict.detail, fix);
}

async function checkParameters(store: ParameterStore, names: readonly string[]): Promise<Verdict> {
  return parametersVerdict(names, await store.missing(names), `create it with \`${AWS} ssm put-parameter --type SecureString\``);
}

function parametersVerdict(names: readonly string[], missing: readonly string[], fix: string): Verdict {
  if (names.length === 1) {
    return missing.length === 0 ? ok("exists") : fault("does not exist", fix);
  }
  const shown = [...missing.slice(0, NAMES_SHOWN), ...(missing.length > NAMES_SHOWN ? ["..."] : [])].join(", ");
  return missing.length === 0
    ? ok(`all ${names.length} exist`)
    : fault(`${missing.length} of ${names.length} do not exist: ${shown}`, fix);
}

async function checkSecret(aws: AwsCli, arn: string): Promise<Verdict> {
  const args = ["secretsmanager", "describe-secret", "--secret-id", arn];
  const secret = await aws.json<{ DeletedDate?: unknown }>(args, { region: arn.split(":")[3] }).catch((error) => {
    const isMissing = error instanceof Failure && error.what.includes("(ResourceNotFoundException)");
    throw isMissing ? new Fault(error.what, error.fix) : error;
  });
  return secret.DeletedDate === undefined
    ? ok("exists")
    : fault("is scheduled for deletion", `run \`${AWS} secretsmanager restore-secret\``);
}
