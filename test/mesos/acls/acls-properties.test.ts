import * as fc from "fast-check";
import { AclEntity } from "../../../lib";
import { ACTIONS, AclDaemon, isAnyOrNone, propertyOf } from "../../../lib/mesos/acls/acl-catalogue";
import { aclPrincipals } from "../../../lib/mesos/acls/registration";
import { errorOf, resolved } from "./acls-of";

/** An entity in protobuf's JSON. */
type Message = { readonly type: "ANY" | "NONE" } | { readonly values: string[] };

interface Entry {
  readonly principals: Message;
  readonly object: Message;
}

const entityOf = (message: Message) => ("values" in message ? AclEntity.some(...message.values) : AclEntity[message.type]);

const words = fc.string({ minLength: 1, unit: "grapheme" }).filter((word) => word !== "*" && !/[${#]/.test(word));
const roles = fc.oneof(fc.constantFrom("*", "a", "a/b", "a/%", "a/b/%", "a-b", "ä"), fc.stringMatching(/^[a-z0-9]{1,8}$/));
const all: fc.Arbitrary<Message> = fc.constantFrom({ type: "ANY" }, { type: "NONE" });
const someOf = (values: fc.Arbitrary<string>): fc.Arbitrary<Message> =>
  fc.oneof(all, fc.record({ values: fc.array(values, { minLength: 1, maxLength: 3 }) }));

const LAST: Entry = { principals: { type: "NONE" }, object: { type: "ANY" } };

/** Valid entries for any actions of a daemon. A last entry denies everything else. */
function aclsFor(daemon: AclDaemon) {
  const actions = ACTIONS.filter((action) => action[daemon] !== undefined && action.removed === undefined);
  const lists = actions.map((action) => {
    const names = { roles, paths: fc.constant("/metrics/snapshot") }[action.object] ?? words;
    const entry = fc.record({ principals: someOf(words), object: isAnyOrNone(action) ? all : someOf(names) });
    return entry.map((first) => ({ action, entries: namesSome(first) ? [first, LAST] : [first] }));
  });
  return fc.uniqueArray(fc.oneof(...lists), { selector: ({ action }) => action.name, maxLength: 12 });
}

function namesSome({ principals, object }: Entry): boolean {
  return "values" in principals || "values" in object;
}

describe.each(["master", "agent"] as const)("ACLs of a %s", (daemon) => {
  test("keep all entries in their order", async () => {
    await fc.assert(
      fc.property(aclsFor(daemon), fc.constantFrom({ permissive: true }, {}), (asked, permissive) => {
        const lists = asked.map(({ action: { name, object: member }, entries }) => [
          propertyOf(name),
          entries.map(({ principals, object }) => ({
            principals: entityOf(principals),
            [propertyOf(member)]: entityOf(object),
          })),
        ]);
        const expected = asked.map(({ action: { name, object: member }, entries }) => [
          name,
          entries.map(({ principals, object }) => ({ principals, [member]: object })),
        ]);
        const given = { ...permissive, ...Object.fromEntries(lists) };
        const read = Object.entries(JSON.parse(resolved(given, { daemon }).text));
        expect(read).toEqual([...Object.entries(permissive), ...expected]);
      }),
    );
  });
});

test("lists the principals in ACLs", () => {
  const acls = {
    permissive: false,
    registerFrameworks: [
      { principals: AclEntity.some("marathon", "ops"), roles: AclEntity.some("services", "*") },
      { principals: AclEntity.NONE, roles: AclEntity.some("batch/%") },
    ],
    destroyVolumes: [{ principals: AclEntity.some("ops"), creatorPrincipals: AclEntity.some("chronos") }],
    runTasks: [{ principals: AclEntity.some("marathon"), users: AclEntity.some("root") }],
    viewRoles: undefined,
  };
  expect(aclPrincipals(acls)).toEqual(["marathon", "ops", "chronos"]);
  expect(aclPrincipals({ permissive: true })).toEqual([]);
});

/** Principals and roles that entries name, others, and none. */
const PRINCIPALS = ["a", "b", "stranger", undefined];
const ROLES = ["*", "x", "x/q", "x/y", "x/y/z", "y", "other", undefined];

/** The first entry of `register_frameworks` that matches in Mesos' LocalAuthorizer. */
function decider(entries: readonly Entry[], asker: string | undefined, role: string | undefined): number {
  const isAll = (message: Message) => !("values" in message);
  const isBelow = (parent: string, child: string) => parent.endsWith("/%") && child.startsWith(parent.slice(0, -1));
  return entries.findIndex(({ principals, object }) => {
    const asked = isAll(principals) || (asker !== undefined && "values" in principals && principals.values.includes(asker));
    const named =
      isAll(object) ||
      (role !== undefined && "values" in object && object.values.some((value) => value === role || isBelow(value, role)));
    return asked && named;
  });
}

test("rejects an entry if, and only if, it has no effect", async () => {
  const entry = fc.record({
    principals: fc.oneof({ weight: 2, arbitrary: someOf(fc.constantFrom("a", "b")) }, all),
    object: someOf(fc.constantFrom("*", "x", "y", "x/y", "x/%", "x/y/%")),
  });
  let rejected = 0;
  await fc.assert(
    fc.property(fc.array(entry, { minLength: 2, maxLength: 6 }), (entries) => {
      const deciding = new Set(PRINCIPALS.flatMap((asker) => ROLES.map((role) => decider(entries, asker, role))));
      const idle = entries.findIndex((_, i) => !deciding.has(i));
      const acls = {
        registerFrameworks: entries.map(({ principals, object }) => ({
          principals: entityOf(principals),
          roles: entityOf(object),
        })),
      };
      const error = errorOf(acls).replace(/^acls\.registerFrameworks denies nothing.*/, "accepted");
      rejected += idle < 0 ? 0 : 1;
      const index = /^acls\.registerFrameworks\[(\d+)\] has no effect/.exec(error)?.[1];
      expect(error.startsWith("accepted") ? -1 : Number(index)).toBe(idle);
    }),
    { numRuns: 2000 },
  );
  expect(rejected).toBeGreaterThan(100);
});
