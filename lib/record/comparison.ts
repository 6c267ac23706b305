import { RECORD_NAME } from "../contracts/stack/record-name";
import { escapeTemplate } from "../terraform/template-text";
import { Rule } from "./asset";
import { howToConsent } from "./consent";

/** A reference to one of the record's Terraform locals. */
export const local = (name: string): string => `local.${RECORD_NAME}_${name}`;

const PROGRAM = local("program");
const RECORDED = local("entries");
const LOST = local("lost");

const isEmpty = (list: string) => `length(${list}) == 0`;
const hasAny = (list: string) => `length(${list}) > 0`;

const IS_GONE = isEmpty("old.kept");
const IS_EXCHANGED = `${IS_GONE} && ${hasAny("old.successors")}`;
const DELETED_PARTS = `setsubtract(keys(old.parts), concat(old.kept, ${PROGRAM}.forgotten))`;
const IS_DELETED = `${IS_GONE} && ${hasAny(DELETED_PARTS)}`;
const IS_SMALLER = `${hasAny(DELETED_PARTS)} || anytrue([for new in old.heirs : new.count < old.agents.count])`;

/** Whether the plan loses the entry `old`. */
const RULES: Readonly<Record<Rule, string>> = {
  informs: "false",
  leavesStack: IS_GONE,
  losesVolumes: `(${IS_DELETED}) || (${IS_EXCHANGED})`,
  startsAnew: IS_EXCHANGED,
  changesUnderNewPath: `${IS_EXCHANGED} && !contains(old.candidates[*].name, old.name)`,
  replacesSeveral: "length(old.replaced) > 1",
  // The drain of leaving agents would refuse a renamed pool too, but only in the middle of the apply.
  skipsVolumeCheck:
    `contains(${PROGRAM}.checks, old.agents.check) ? old.agents.hasVolumes && ${IS_EXCHANGED} && anytrue([for new in old.successors : new.place != old.place]) ` +
    `: (${IS_DELETED}) || (old.agents.hasVolumes && (${IS_SMALLER}))`,
};

/** Terraform expression of the list of an asset's deployed entries. */
export function recordedEntries(kind: string, name: string): string {
  return `lookup(${local("recorded_by_name")}, "${kind} ${name}", [])`;
}

/** Terraform expression of the list of the entries of fixed pools that lose agents. */
export function shrinkingPools(): string {
  return `[for old in [for each in ${local("compared")} : each if each.rule == "skipsVolumeCheck"] : old if ${IS_SMALLER}]`;
}

/** Adds attributes to each entry of a list. Their expressions call the entry `old`. */
function extend(list: string, attributes: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(attributes).map(([name, value]) => `${name} = ${value}`);
  return `[for old in ${list} : merge(old, {${pairs.join(", ")}})]`;
}

/**
 * The Terraform expressions that compare the recorded entries with the program, by the names of their locals. Each one builds on
 * the previous ones.
 *
 * @param values expression of the list of the parameters' values
 * @param instances expression of the list of the instances in the local `subnets_at_risk`
 */
export function comparison(values: string, instances: string): Record<string, string> {
  const sharesKeys = (keys: string) => hasAny(`setintersection(new.keys, ${keys})`);
  const isUnrecorded = `${hasAny("new.keys")} && !(${sharesKeys(`flatten(${local("recorded_keys")}[old.kind])`)})`;
  const ofKind = `lookup(${local("by_kind")}, old.kind, [])`;
  const losses = Object.entries(RULES).map(
    ([rule, isLost]) => `[for old in [for each in ${local("compared")} : each if each.rule == "${rule}"] : old if ${isLost}]`,
  );
  return {
    entries: `flatten([for value in distinct(nonsensitive(sensitive(${values}))) : jsondecode(value)])`,
    recorded_keys: `{for old in ${RECORDED} : old.kind => keys(old.parts)...}`,
    recorded_by_name: `{for old in ${RECORDED} : join(" ", [old.kind, old.name]) => old...}`,
    by_kind: `{for new in ${PROGRAM}.entries : new.kind => new...}`,
    by_name: `{for new in ${PROGRAM}.entries : join(" ", [new.kind, new.name]) => new...}`,
    // An asset whose owner has kept its path is compared only with itself.
    matched: extend(`[for each in ${RECORDED} : each if each.rule != "informs"]`, {
      candidates: `lookup(${local("by_name")}, join(" ", [old.kind, old.name]), ${ofKind})`,
      replaced: `[for key, settings in old.parts : key if !contains(["", settings], lookup(${local("planned")}, key, ""))]`,
    }),
    // An heir has parts of the old asset. A successor takes its place without them.
    inherited: extend(local("matched"), {
      heirs: `[for new in old.candidates : new if new.value == old.value && ${sharesKeys("keys(old.parts)")}]`,
      successors: `[for new in old.candidates : new if new.name == old.name || (${isUnrecorded})]`,
    }),
    compared: extend(local("inherited"), {
      kept: "[for key in keys(old.parts) : key if contains(flatten(old.heirs[*].keys), key) && !contains(old.replaced, key)]",
    }),
    at_risk: `[for old in concat(${losses.join(", ")}) : old if !contains(${PROGRAM}.accepted, old.name)]`,
    subnets_at_risk: `distinct(flatten(${local("at_risk")}[*].subnets))`,
    lost: `[for old in ${local("at_risk")} : old if ${isEmpty("old.subnets")} || ${hasAny(instances)}]`,
    ...advice(),
  };
}

/** Finds the calls of `FormerPaths.add()` that would keep the lost assets. One call can cover a construct around several of them. */
function advice(): Record<string, string> {
  const isFree = (path: string) => `!contains(${PROGRAM}.paths, ${path})`;
  const formerPath = "trimsuffix(old.place, scope.rest)";
  const moved = `[for new in old.successors : new if old.place != "" && ${isFree("old.place")} && !contains(${RECORDED}[*].place, new.place)]`;
  const alike = `[for new in ${moved} : new if new.hint == old.hint]`;
  // A former path brings back names that follow from an ID. A component that exchanges its own machines for others has changed no ID.
  const renamed = `[for new in ${moved} : new if new.name != old.name || !startswith(old.place, format("%s/", old.name))]`;
  const coversOthers = `contains(${local("unmoved")}, scope.path)`;
  const fits = `scope.rest == "" || (endswith(old.place, scope.rest) && ${isFree(formerPath)} && !${coversOthers})`;
  const call = `format("FormerPaths.of(stack).add(%q, %q);", scope.path, ${formerPath})`;
  const outermostCall = `[for scope in new.scopes : ${call} if ${fits}][0]`;
  // A wrong guess would give one cluster's volumes to a different cluster, so several equal candidates get no advice.
  const certain = `flatten([for choice in [${alike}, ${renamed}] : choice if length(choice) == 1])`;
  return {
    unmoved: `flatten([for new in ${PROGRAM}.entries : new.scopes[*].path if contains(${RECORDED}[*].place, new.place)])`,
    calls: `distinct(flatten([for old in ${LOST} : [for new in ${certain} : ${outermostCall}]]))`,
  };
}

/** The precondition that fails a plan with losses. */
export function refusal(stackPath: string): { readonly condition: string; readonly error_message: string } {
  const lines = (list: string, prefix = "") => `\${join("\\n", formatlist("  ${prefix}%s", ${list}))}`;
  const losses = `sort(distinct(${LOST}[*].loss))`;
  const calls = local("calls");
  return {
    condition: `\${${isEmpty(LOST)}}`,
    error_message: [
      `[${escapeTemplate(stackPath)}] This plan would:`,
      lines(losses, "- "),
      `%{if ${hasAny(calls)}}If you have renamed or moved constructs, keep everything with this code. Put it directly below the line that creates the stack, in place of any call for the same path:`,
      `${lines(calls)}%{else}To keep everything, undo the edit. If you have renamed or moved a construct, name its former path with FormerPaths.%{endif}`,
      howToConsent(`\${join(",", distinct(${LOST}[*].name))}`),
    ].join("\n\n"),
  };
}
