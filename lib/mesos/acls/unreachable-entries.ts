import { ConfigurationError } from "../../core/errors";
import { propertyOf } from "./acl-catalogue";
import { AclEntity } from "./acl-entity";
import { AclEntries, AclEntry } from "./read-acls";

/** Rejects entries without effect. Mesos uses the first entry that matches, and `permissive` if none does. */
export function checkUnreachableEntries(path: string, permissive: boolean, { action, entries }: AclEntries): void {
  const hierarchical = action.object === "roles";
  entries.forEach((entry, i) => {
    const shadowing = shadowingEntries(entry, entries.slice(0, i), hierarchical);
    if (shadowing !== undefined) {
      throw new ConfigurationError(path, {
        what: `${entry.where} has no effect because everything in it already matches ${shadowing.join(", ")}`,
        fix: "put the narrower entry first, or remove one of them",
      });
    }
  });
  const types = entries.flatMap(({ principals, object }) => [principals._type, object._type]);
  if (permissive && types.includes("SOME") && !types.includes("NONE")) {
    throw new ConfigurationError(path, {
      what: `acls.${propertyOf(action.name)} denies nothing, because permissive ACLs allow everything that no entry matches`,
      fix: 'add a last entry with principals: AclEntity.NONE, or set permissive to false. In a file, that is { "type": "NONE" }',
    });
  }
}

/** The earlier entries that together match everything in an entry, or undefined if they leave something to it. */
function shadowingEntries(entry: AclEntry, earlier: readonly AclEntry[], hierarchical: boolean): string[] | undefined {
  const pairs = namesIn(entry.principals).flatMap((principal) => namesIn(entry.object).map((name) => ({ principal, name })));
  const first = pairs.map(({ principal, name }) =>
    earlier.find(({ principals, object }) => principals._matches(principal, false) && object._matches(name, hierarchical)),
  );
  return first.every((found) => found !== undefined) ? [...new Set(first.map(({ where }) => where))] : undefined;
}

/** For ANY and NONE, a client or object without a name: no other entity matches it. */
function namesIn({ _type, _values }: AclEntity): ReadonlyArray<string | undefined> {
  return _type === "SOME" ? _values : [undefined];
}
