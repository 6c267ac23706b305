import { AclEntity } from "../../../lib";
import { mesosphere, errorOf, resolved, Target } from "./acls-of";

const { ANY, NONE } = AclEntity;
const some = (...values: string[]) => AclEntity.some(...values);
const token = "${TfToken[FAKED.7]}";
const DENY_ALL = { principals: NONE, roles: ANY };

test("renders entries in their order, one on each line", () => {
  const acls = {
    permissive: true,
    runTasks: [{ principals: NONE, users: some("root") }],
    registerFrameworks: [
      { principals: some("marathon", "metronome"), roles: some("services", "batch/%") },
      { principals: NONE, roles: ANY },
    ],
    toGetQuotas: undefined,
    viewRoles: [],
  };
  expect(resolved(acls)).toEqual({
    text: [
      "{",
      '  "permissive": true,',
      '  "run_tasks": [',
      '    {"principals":{"type":"NONE"},"users":{"values":["root"]}}',
      "  ],",
      '  "register_frameworks": [',
      '    {"principals":{"values":["marathon","metronome"]},"roles":{"values":["services","batch/%"]}},',
      '    {"principals":{"type":"NONE"},"roles":{"type":"ANY"}}',
      "  ]",
      "}",
    ].join("\n"),
    warnings: [],
  });
  expect(resolved({}).text).toBe("{}");
});

const AGENT: Target = { daemon: "agent" };
const OLD: Target = { build: mesosphere("1.2.3") };

describe("accepts", () => {
  test.each<[string, object, Target?]>([
    ["the role *", { registerFrameworks: [{ principals: NONE, roles: some("*") }] }],
    ["Terraform references", { registerFrameworks: [{ principals: some(token), roles: some(token, "a") }, DENY_ALL] }],
    ["a removed action in an old version", { setQuotas: [{ principals: NONE, roles: ANY }] }, OLD],
    ["an entry that only repeats the default", { runTasks: [{ principals: ANY, users: ANY }] }],
    [
      "exceptions before the rule",
      {
        registerFrameworks: [
          { principals: some("a"), roles: some("x") },
          { principals: some("b"), roles: some("x", "y") },
          { principals: some("a"), roles: NONE },
          { principals: NONE, roles: some("x") },
          { principals: NONE, roles: some("teams/%") },
          { principals: NONE, roles: some("teams") },
        ],
      },
    ],
    [
      "users that look like a hierarchy",
      {
        runTasks: [
          { principals: NONE, users: some("x/%") },
          { principals: NONE, users: some("x/y") },
        ],
      },
    ],
    ["a path that only agents have", { toGetEndpoints: [{ principals: NONE, paths: some("/monitor/statistics") }] }, AGENT],
  ])("%s", (_, acls, target = {}) => {
    expect(errorOf(acls, target)).toMatch(/^accepted/);
  });
});

describe("rejects", () => {
  test.each<[string, unknown, string, Target?]>([
    [
      "a misspelled action",
      { registerFramework: [] },
      'acls must have only actions that Mesos knows, got "registerFramework"; did you mean registerFrameworks?',
    ],
    ["Mesos' name of an action", { register_frameworks: [] }, 'got "register_frameworks"; did you mean registerFrameworks?'],
    ["a misspelled permissive", { permisive: false }, 'got "permisive"; did you mean permissive?'],
    ["an action without the prefix for jsii", { getQuotas: [] }, 'got "getQuotas"; did you mean toGetQuotas?'],
    ["Mesos' name of an action with a prefix for jsii", { get_quotas: [] }, 'got "get_quotas"; did you mean toGetQuotas?'],
    ["an unknown action", { grantEverything: [] }, 'got "grantEverything"; see MesosAcls for the list'],
    ["a property of every object", { constructor: [] }, 'that Mesos knows, got "constructor"'],
    ["a text for permissive", { permissive: "false" }, 'acls.permissive must be a boolean, got "false"'],
    ["an entry without a list", { runTasks: { principals: ANY, users: ANY } }, "acls.runTasks must be a list of entries"],
    ["an entity without an entry", { runTasks: [ANY] }, "acls.runTasks[0] must have the properties principals and users, got"],
    ["an entry that is null", { runTasks: [null] }, "acls.runTasks[0] must have the properties principals and users, got"],
    ["a list of entities", { runTasks: [{ principals: [ANY], users: ANY }] }, "acls.runTasks[0].principals must be an AclEntity"],
    [
      "an entry without principals",
      { runTasks: [{ users: ANY }] },
      'must have the properties principals and users, got "users"; Mesos exits',
    ],
    [
      "an entry without objects",
      { runTasks: [{ principals: ANY }] },
      'the properties principals and users, got "principals"; Mesos exits',
    ],
    [
      "the object of another action",
      { runTasks: [{ principals: ANY, users: ANY, roles: ANY }] },
      'must have the properties principals and users, got "principals", "users", "roles"',
    ],
    [
      "Mesos' JSON",
      { runTasks: [{ principals: { type: "any" }, users: ANY }] },
      "acls.runTasks[0].principals must be an AclEntity, got [object Object]; use AclEntity.ANY",
    ],
    [
      "an empty list of names",
      { runTasks: [{ principals: some(), users: ANY }] },
      "acls.runTasks[0].principals must have at least one name",
    ],
    [
      "an empty name",
      { runTasks: [{ principals: some("a", ""), users: ANY }] },
      'acls.runTasks[0].principals[1] must be a name; Mesos has no wildcard here, got ""',
    ],
    [
      "a wildcard for principals",
      { runTasks: [{ principals: some("*"), users: NONE }] },
      'acls.runTasks[0].principals[0] must be a name; Mesos has no wildcard here, got "*"; use a value such as "ops", or AclEntity.ANY',
    ],
    ["a wildcard for users", { runTasks: [{ principals: NONE, users: some("*") }] }, "acls.runTasks[0].users[0] must be a name"],
    [
      "a role with a space",
      { viewRoles: [{ principals: NONE, roles: some("a b") }] },
      'acls.viewRoles[0].roles[0] must be a valid role, or a/% for every role below a, got "a b"',
    ],
    [
      "every role below *",
      { viewRoles: [{ principals: NONE, roles: some("*/%") }] },
      "must be a valid role, or a/% for every role",
    ],
    [
      "every role below none",
      { viewRoles: [{ principals: NONE, roles: some("/%") }] },
      "must be a valid role, or a/% for every role",
    ],
    [
      "a hierarchy of roles before Mesos 1.3.0",
      { viewRoles: [{ principals: NONE, roles: some("a/%") }] },
      'acls.viewRoles[0].roles[0] must be a role without slashes before Mesos 1.3.0, got "a/%"',
      OLD,
    ],
    [
      "names of objects that Mesos does not distinguish",
      { registerAgents: [{ principals: ANY, agents: some("agent") }] },
      "acls.registerAgents[0].agents must be AclEntity.ANY or AclEntity.NONE, got",
    ],
    [
      "users of standalone containers",
      { launchStandaloneContainers: [{ principals: ANY, users: some("root") }] },
      "acls.launchStandaloneContainers[0].users must be AclEntity.ANY or AclEntity.NONE",
      AGENT,
    ],
    [
      "a path without ACLs",
      { toGetEndpoints: [{ principals: NONE, paths: some("/state") }] },
      'acls.toGetEndpoints[0].paths[0] must be one of /files/debug, /logging/toggle, /metrics/snapshot, got "/state"',
    ],
    [
      "an action together with its replacement",
      { setQuotas: [DENY_ALL], updateQuotas: [DENY_ALL] },
      "acls cannot have both updateQuotas and setQuotas; omit setQuotas",
      OLD,
    ],
    [
      "permissive ACLs that deny nothing",
      { registerFrameworks: [{ principals: some("marathon"), roles: some("services") }] },
      "acls.registerFrameworks denies nothing, because permissive ACLs allow everything that no entry matches; add a last entry with principals: AclEntity.NONE",
    ],
  ])("%s", (_, acls, text, target = {}) => {
    expect(errorOf(acls, target)).toContain(text);
  });

  test.each<[string, object[], string]>([
    [
      "an entry after one for everybody",
      [
        { principals: ANY, roles: ANY },
        { principals: some("a"), roles: NONE },
      ],
      "[1] has no effect because everything in it already matches acls.registerFrameworks[0]; put the narrower entry first",
    ],
    ["an entry after one that denies everything", [DENY_ALL, { principals: some("a"), roles: ANY }], "[1] has no effect"],
    [
      "a repeated entry",
      [{ principals: some("a"), roles: some("x") }, { principals: some("a"), roles: some("x") }, DENY_ALL],
      "[1] has no effect",
    ],
    [
      "an entry for some of the same principals",
      [{ principals: some("a", "b"), roles: some("x") }, { principals: some("b"), roles: some("x") }, DENY_ALL],
      "[1] has no effect",
    ],
    [
      "a role below an earlier one",
      [
        { principals: NONE, roles: some("x/%") },
        { principals: some("b"), roles: some("x/y/z", "x/y/%") },
      ],
      "[1] has no effect",
    ],
    [
      "an entry that several earlier ones cover together",
      [
        { principals: some("a"), roles: ANY },
        { principals: ANY, roles: some("x") },
        { principals: some("b"), roles: some("y") },
        { principals: some("a", "b"), roles: some("x", "y") },
        DENY_ALL,
      ],
      "[3] has no effect because everything in it already matches acls.registerFrameworks[0], acls.registerFrameworks[1], acls.registerFrameworks[2]",
    ],
  ])("%s", (_, registerFrameworks, text) => {
    expect(errorOf({ registerFrameworks })).toContain(`acls.registerFrameworks${text}`);
  });
});

describe("ACLs that are not permissive", () => {
  const open = { principals: ANY, roles: ANY };
  const needed = {
    permissive: false,
    registerAgents: [{ principals: ANY, agents: ANY }],
    registerFrameworks: [open],
    runTasks: [{ principals: ANY, users: ANY }],
  };

  test("require entries for the actions that every cluster needs", () => {
    expect(errorOf({ permissive: false })).toBe(
      "acls must have entries for registerAgents, registerFrameworks, runTasks if permissive is false; without them, Mesos denies the " +
        "actions to everyone; use AclEntity.ANY to allow them, or AclEntity.NONE to deny them",
    );
    expect(errorOf({ ...needed, runTasks: [] })).toContain("must have entries for runTasks if");
    expect(errorOf({ permissive: false }, OLD)).toContain("must have entries for registerFrameworks, runTasks if");
    expect(errorOf({ permissive: false }, AGENT)).toContain("must have entries for runTasks if");
    expect(errorOf({ permissive: false }, { daemon: "agent", ...OLD })).toMatch(/^accepted/);
    expect(errorOf(needed)).toMatch(/^accepted/);
  });

  test("warn about reading that they deny to everyone", () => {
    expect(resolved(needed).warnings.map(({ text }) => text)).toEqual([
      "acls of the masters deny accessMesosLogs, toGetEndpoints, viewExecutors, viewFlags, viewFrameworks, viewRoles, viewTasks to everyone, " +
        "because permissive is false; add entries for the web UI, operators, and monitoring",
    ]);
    const readable = {
      ...needed,
      accessMesosLogs: [{ principals: some("ops"), logs: ANY }],
      toGetEndpoints: [{ principals: ANY, paths: some("/metrics/snapshot") }],
      viewFlags: [{ principals: some("ops"), flags: ANY }],
      viewRoles: [open],
      ...Object.fromEntries(
        ["viewExecutors", "viewFrameworks", "viewTasks"].map((name) => [name, [{ principals: ANY, users: ANY }]]),
      ),
    };
    expect(resolved(readable).warnings).toEqual([]);
    const omitted = { viewRoles: undefined, toGetEndpoints: undefined, viewFlags: undefined, accessMesosLogs: undefined };
    expect(resolved({ ...readable, ...omitted, permissive: true }).warnings).toEqual([]);
  });

  test("warn about denied task groups, unless executors authenticate", () => {
    const acls = { permissive: false, runTasks: needed.runTasks };
    const executors =
      "acls of the agents deny killNestedContainers, launchNestedContainerSessionsAsUser, " +
      "launchNestedContainerSessionsUnderParentWithUser, launchNestedContainersAsUser, launchNestedContainersUnderParentWithUser, " +
      "removeNestedContainers, waitNestedContainers to everyone, because permissive is false; " +
      "add entries if executors run task groups or their health checks";
    expect(resolved(acls, AGENT).warnings).toContainEqual({ id: "acls-deny-nested-containers", text: executors });
    expect(
      resolved(acls, { ...AGENT, executorsAuthenticate: true })
        .warnings.map(({ text }) => text)
        .join(),
    ).not.toContain("NestedContainer");
    expect(resolved({ permissive: false }, { daemon: "agent", build: mesosphere("1.1.3") }).warnings).toHaveLength(1);
  });
});

test("rejects a Terraform reference to a list of names", () => {
  expect(() => some("#{TfToken[FAKED.3]}")).toThrow("[AclEntity.some()] values must be a list with a known number of items");
});
