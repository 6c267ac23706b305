import { Construct } from "constructs";
import { hasToken } from "../../core/tokens";
import { local } from "../../record/comparison";
import { refuseInterruption } from "../../record/interruption";
import { StackRecord } from "../../record/stack-record";
import { branchOf, isUnderWildcard, PublicModel } from "./public-model";

const KIND = "name above an alias";

/**
 * Refuses a plan that deletes the address of a name at or above an alias. ACM's record for the alias stays, and hides that name
 * from the wildcard for good.
 *
 * @param addressed the names for which the app has an address. Called during synthesis
 */
export function guardHiddenNames(entrance: Construct, model: PublicModel, addressed: () => readonly string[]): void {
  const { domainName, hostedZoneId, aliases } = model;
  if (hostedZoneId === undefined || hasToken(domainName)) {
    return;
  }
  const literal = (names: readonly string[]) => names.filter((name) => isUnderWildcard(model, name) && !hasToken(name));
  const names = new Set(literal(aliases.map((alias) => alias.domainName)).map((name) => branchOf(model, name)));

  const record = StackRecord.of(entrance);
  record.protect(() =>
    [...names]
      .sort()
      .map((name) => ({ rule: "informs", kind: KIND, owner: entrance, hint: domainName, loss: "", parts: [name], value: name })),
  );
  record.require(() => {
    const kept = JSON.stringify([...new Set(literal(addressed()))].sort());
    const isLost = `old.kind == "${KIND}" && old.hint == "${domainName}" && !contains(${kept}, old.value)`;
    const lost = `[for old in ${local("entries")} : old.value if ${isLost}]`;
    return refuseInterruption({
      owner: entrance,
      consent: "addresses",
      when: `length(${lost}) > 0`,
      harm: `delete the address of \${join(", ", ${lost})}, for which the wildcard does not answer while a record such as ACM's is below it`,
      advice: "If an application uses that name, list it in publicHttps.aliases.",
    });
  });
}
