import { PlanJson } from "../../../../cli/cluster/plan";
import { withValue } from "./edits";
import { deployed, valueOf } from "./plan-values";
import { Program, Props, Variant } from "./program";

export const CONSENT = /MESOS_CONSTRUCTS_ACCEPT_LOSS=(\S+)/;
export const FORMER_PATH = /FormerPaths\.of\(stack\)\.add\("(.+?)", "(.+?)"\);/g;

/** A property on its own line or in backticks, or the deployed value that it must get back. */
const PROPERTY = /^ {2}(\w+): (.+)$|`(\w+): (.+?)`|; set (\w+) to (".*?")\./gm;
const REPLACE = /^ {2}.*mesos-constructs replace$/m;

/** Refusals indent what users can copy. */
const CODE = /^ {2}[^- ].*$/gm;

/** What a user does with the code in a refusal. */
export interface Remedy {
  readonly code: string;
  /** Undefined if the test cannot apply the code. */
  readonly variant?: Variant;
  /** Terraform addresses of the instances that a command replaces first. */
  readonly replaced?: readonly string[];
}

export function consentsIn(refusals: readonly string[]): Set<string> {
  return new Set(refusals.flatMap((refusal) => CONSENT.exec(refusal)?.[1].split(",") ?? []));
}

export function formerPathsIn(text: string): NonNullable<Variant["formerPaths"]> {
  return [...text.matchAll(FORMER_PATH)].map(([, path, former]) => [path, former] as const);
}

/** The ways that the refusals of a plan print, except for the consent. The code of several refusals is applied together. */
export function remediesFor(program: Program, edited: Variant, plan: PlanJson): Remedy[] {
  const refusals = (plan.checks ?? [])
    .flatMap(({ instances = [] }) => instances)
    .flatMap(({ problems = [] }) => problems.map(({ message }) => message));
  const text = refusals.join("\n");

  const withProperties = (start: Variant, chosen: readonly string[]): Remedy[] => {
    const code = chosen.flatMap((refusal) => refusal.match(PROPERTY) ?? []).join();
    return code === "" ? [] : [{ code, variant: chosen.reduce((variant, refusal) => follow(program, variant, refusal), start) }];
  };
  const comesFirst = (refusal: string) => refusal.includes("then repeat the edit");
  const formerPaths = formerPathsIn(text);
  const toReplace = refusals.filter((refusal) => REPLACE.test(refusal)).join();
  const replaced = deployed(plan, "aws_instance")
    .filter((instance) => toReplace.includes(String(valueOf(instance, "before", "tags", "Name"))))
    .map(({ address }) => address);
  const isKnown = (line: string) => [CONSENT, FORMER_PATH, PROPERTY, REPLACE].some((form) => line.search(form) >= 0);

  return [
    ...withProperties({}, refusals.filter(comesFirst)),
    // A former path undoes the cause of the other refusals.
    ...(formerPaths.length > 0
      ? [{ code: String(text.match(FORMER_PATH)), variant: { ...edited, formerPaths } }]
      : withProperties(
          edited,
          refusals.filter((refusal) => !comesFirst(refusal)),
        )),
    ...(toReplace === "" ? [] : [{ code: "replace", variant: edited, replaced }]),
    ...(text.match(CODE) ?? []).filter((line) => !isKnown(line)).map((code) => ({ code })),
  ];
}

/** Sets the properties of a refusal on the construct that it names. */
function follow(program: Program, start: Variant, refusal: string): Variant {
  const [id, ...option] = ownerOf(program, refusal);
  return [...refusal.matchAll(PROPERTY)].reduce((variant, match): Variant => {
    const [name, value] = match.slice(1).filter((group) => group !== undefined);
    const earlier = variant.props?.[id];
    return {
      ...variant,
      props: {
        ...variant.props,
        [id]: (props, stack) => withValue(earlier?.(props, stack) ?? props, [...option, name], JSON.parse(value)) as Props,
      },
    };
  }, start);
}

/** The ID of a part. In a cluster, the option for the construct follows it. */
function ownerOf({ parts }: Program, refusal: string): string[] {
  const [, id = ""] = /^\[.*?(\w+)\]/.exec(refusal) ?? [];
  if (id in parts) {
    return [id];
  }
  return refusal.includes("MesosCluster") ? ["Cluster"] : ["Cluster", id.replace(/^./, (letter) => letter.toLowerCase())];
}
