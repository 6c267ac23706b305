import { JenkinsPlugins } from "../../lib";
import { plugin } from "./jenkinses";
import { model, pluginsFor } from "./models";
import { files, only, warned } from "./team-files";

const OVERRIDE = { environment: { CASC_MERGE_STRATEGY: "override" } };
const OLD_PLUGIN = { plugins: pluginsFor("2.0") };
/** An external realm requires a strategy. This one needs no plugin. */
const STRATEGY = "authorizationStrategy: { loggedInUsersCanDoAnything: { allowAnonymousRead: false } }";
const withPlugin = (name: string) => ({ plugins: [...JenkinsPlugins.MESOS_2_0, plugin(name, "1.0")] });

describe("settings that undo the library's defaults", () => {
  test.each([
    ["jenkins-deletes-credentials", "credentials: { system: { domainCredentials: [] } }", "replaces all global credentials"],
    ["jenkins-deletes-credentials", "credentials: { system: { domainCredentials: } }", undefined],
    ["jenkins-deletes-agents", "jenkins: { nodes: [] }", "replaces all permanent agents"],
    ["jenkins-deletes-jobs", "items: { actionOnUndeclaredItems: delete-all }", "deletes all other jobs"],
    ["jenkins-deletes-jobs", "items: { actionOnUndeclaredItems: delete-tracked }", undefined],
    ["jenkins-runs-builds", "jenkins:\n  numExecutors: 2\n  mode: NORMAL", "numExecutors (site-0.yml, line 2) lets builds"],
    ["jenkins-runs-builds", "jenkins: { numExecutors: 2, mode: EXCLUSIVE }", "set it to 0"],
    ["jenkins-runs-builds", "jenkins: { numExecutors: '${readFile:/count}' }", "can let builds"],
    ["jenkins-runs-builds", "jenkins: { numExecutors: '${COUNT:-0}' }", undefined],
    ["jenkins-runs-builds", "jenkins: { nodes: [{ permanent: { numExecutors: 2 } }] }", undefined],
    [
      "jenkins-plain-secret",
      "jenkins: { authorizationStrategy: globalMatrix, securityRealm: { oic: { clientSecret: hidden } } }",
      "oic.clientSecret",
    ],
    ["jenkins-plain-secret", "jenkins: { a: { password: '#jbcrypt:x', secret: '${A}', passphrase: '' } }", undefined],
  ])("%s for %j: %s", (id, text, expected) => {
    expect(warned(id, text)).toEqual(only(expected));
  });

  test.each([
    ["jenkins-plain-secret", "hidden"],
    ["jenkins-missing-value", "a${hidden!}"],
  ])("%s does not repeat a password", (id, password) => {
    expect(warned(id, `jenkins: { a: { password: '${password}' } }`)).toEqual([expect.not.stringContaining("hidden")]);
  });

  const signup = (value: string) => `jenkins: { securityRealm: { local: { allowsSignup: ${value} } } }`;
  const strategy = (text: string) => `jenkins: { authorizationStrategy: ${text} }`;
  const LDAP = "jenkins: { securityRealm: { ldap: {} } }";

  test.each([
    ...["true", "True", "yes", "'ON'", "y", "1", "'${OPEN:-true}'", "'${readFile:/open}'"].map((value) => [signup(value)]),
    [signup("true"), strategy("{ loggedInUsersCanDoAnything: { allowAnonymousRead: false } }")],
  ])("warns that every user is an administrator with %j", (...texts) => {
    expect(warned("jenkins-users-are-administrators", texts)).toEqual(only("is an administrator"));
  });

  test.each([[LDAP], [LDAP, strategy("~")], ["jenkins: { SecurityRealm: oic }"]])(
    "refuses the realm of %j without a strategy",
    (...texts) => {
      expect(() => model(files(...texts))).toThrow(/securityRealm .* requires jenkins\.authorizationStrategy, or everyone/i);
    },
  );

  test("warns about a realm that trusts headers, even with a strategy", () => {
    const texts = ["jenkins: { securityRealm: { reverseProxy: { forwardedUser: X-User } } }", strategy("{ globalMatrix: {} }")];
    expect(warned("jenkins-users-are-administrators", texts)).toEqual(only("trusts login headers"));
  });

  test.each([
    [signup("False")],
    ["jenkins: { securityRealm: HudsonPrivate }"],
    [LDAP, strategy("{ globalMatrix: {} }")],
    [LDAP, strategy("{ loggedInUsersCanDoAnything: { allowAnonymousRead: false } }")],
  ])("accepts the permissions of %j", (...texts) => {
    expect(warned("jenkins-users-are-administrators", texts)).toEqual([]);
  });
});

describe("YAML as the plugin reads it", () => {
  test.each([
    "x-base: &base\n  authorizationStrategy: unsecured\njenkins:\n  <<: *base",
    "x-base: &base\n  slaveAgentPort: 1\njenkins:\n  !!merge <<: *base",
    "jenkins: { AuthorizationStrategy: Unsecured }",
    "jenkins: { authorizationStrategy: '${STRATEGY:-legacy}' }",
    "jenkins: { authorizationStrategy: fullControlOnceLoggedIn }",
    "jenkins: { authorizationStrategy: { loggedInUsersCanDoAnything: { allowAnonymousRead: } } }",
    "jenkins: { clouds: [{ mesosCloud: {} }] }",
    "unclassified: { location: { URL: 'https://ci' } }",
  ])("refuses the conflict in %j", (text) => {
    expect(() => model(files(text))).toThrow("conflicts with a setting of the library");
  });

  test("accepts allowAnonymousRead from an anchor", () => {
    const text =
      "x-a: &a { allowAnonymousRead: no }\njenkins: { authorizationStrategy: { loggedInUsersCanDoAnything: { <<: *a } } }";
    expect(() => model(files(text))).not.toThrow();
  });

  test.each([
    ["<<: *two, numExecutors: 0", 0],
    ["numExecutors: 0, <<: *two", 1],
    ["<<: [*none, *two]", 1],
    ["<<: *two, <<: *none", 0],
    ["'<<': *two", 0],
  ])("the last value wins in { %s }", (entries, count) => {
    const text = `x-a: &two { numExecutors: 2 }\nx-b: &none { numExecutors: 0 }\njenkins: { ${entries} }`;
    expect(warned("jenkins-runs-builds", text)).toHaveLength(count);
  });

  test("judges only the value that overrides", () => {
    const texts = ["jenkins: { numExecutors: 2, securityRealm: none }", "jenkins: { numExecutors: 0, securityRealm: local }"];
    expect(warned("jenkins-runs-builds", texts, OVERRIDE)).toEqual([]);
  });

  test.each([
    ["securityRealm", "local", "pam", {}],
    ["securityRealm", "local", "pam", OVERRIDE],
    ["authorizationStrategy", "globalMatrix", "roleBased", {}],
    ["markupFormatter", "plainText", "rawHtml", OLD_PLUGIN],
  ])("refuses two files with different types for %s", (key, first, second, props) => {
    const texts = [first, second].map((type) => `jenkins: { ${key}: { ${type}: {} } }`);
    expect(() => model({ ...files(...texts), ...props })).toThrow(
      new RegExp(`jenkins.${key} must name one type.* ${first} .*site-0.yml.* ${second} .*site-1.yml.*; keep one`),
    );
  });

  test("refuses two types in one item of a list", () => {
    expect(() => model(files("jenkins: { views: [{ all: {}, list: {} }] }"))).toThrow("start a new item for each type");
  });

  test.each([
    ["securityRealm: { local: { allowsSignup: false } }", "securityRealm: { local: { users: [] } }"],
    ["securityRealm: { local: {} }", "securityRealm: { pam: ~ }"],
    ["views: [{ all: {} }]", "views: [{ list: {} }]"],
  ])("merges %j with %j", (...texts) => {
    expect(() => model(files(...texts.map((text) => `jenkins: { ${text} }`)))).not.toThrow();
  });

  test("a mapping cannot override a text", () => {
    expect(() => model({ ...files("tool: { a: b }", "tool: { a: {} }"), ...OVERRIDE })).toThrow("both set tool.a");
  });

  test.each([
    ["jenkins: { quietPeriod: 1, <<: { quietPeriod: 2 } }", "move << to the start"],
    ["jenkins: { <<: { quietPeriod: 2 }, quietPeriod: 1 }", undefined],
    ["jenkins: { <<: { clouds: [docker] } }", "the library's file replaces a key"],
    ["tool: { version: 1.10 }", "without quotes: tool.version"],
    ["tool: { version: '1.10', other: 1.2.3 }", undefined],
  ])("names the ignored value of %j: %s", (text, expected) => {
    expect(warned("jenkins-ignored-setting", text)).toEqual(only(expected));
  });

  test.each([
    [["jenkins: { systemMessage: 2026-01-01 }"], "a date"],
    [["tool: { a: [1.5] }"], "a decimal number in a list"],
    [["jobs:\n  -\n"], "an empty item"],
    [["tool: { 1.5: a }"], "a key that is not text"],
    [["jenkins: { systemMessage: !vault abc }"], "a tag of a different tool"],
    [["jenkins: { <<: base }"], "not a mapping"],
    [["jenkins: { quietPeriod: 1 }", "jenkins: { <<: { mode: NORMAL } }"], "first, or write out the keys"],
  ])("rejects %j, and only warns with a different version of the plugin", (texts, message) => {
    expect(() => model(files(...texts))).toThrow(message);
    expect(warned("jenkins-invalid-yaml", texts, OLD_PLUGIN)).toEqual(only(message));
  });

  test("rejects the placeholder of a template", () => {
    expect(() => model(files("jenkins:\n  systemMessage: {{ name }}"))).toThrow("line 2: a key must be a string");
  });

  test.each([
    ["Jenkins: {}", "write jenkins"],
    ["jenkins: { Clouds: [] }", "write clouds"],
  ])("warns that %j does not merge with the library's file", (text, expected) => {
    expect(warned("jenkins-invalid-yaml", text)).toEqual(only(expected));
  });

  test("counts aliases without expanding them", () => {
    const levels = Array.from({ length: 40 }, (_, level) => `  a${level + 1}: &a${level + 1} [*a${level}, *a${level}]`);
    const text = ["tool:", "  a0: &a0 { <<: *a0, self: *a0 }", ...levels].join("\n");
    expect(warned("jenkins-invalid-yaml", text)).toEqual(only("82 aliases"));
    expect(warned("jenkins-invalid-yaml", text, { environment: { CASC_YAML_MAX_ALIASES: "82" } })).toEqual([]);
  });
});

describe("variables", () => {
  const message = (text: string) => `jenkins: { systemMessage: '${text}' }`;
  const GIVEN = { environment: { SET: "a", NAME: "SET", LOOP: "${LOOP}" }, javaOpts: ["-Dsite=a"] };

  test.each([
    ["Builds of ${SITE_NAME}", "does not start, because the stack has no value for ${SITE_NAME} (site-0.yml, line 1)"],
    ["${A:-${B}}", "for ${B} "],
    ["${trim:${B}}", "for ${B} "],
    ["${json:key:${B}}", "for ${B} "],
    ["^${A ${B}}", "for ${B} "],
    ["${a()} ${b()}", "for ${...} (site-0.yml, line 1);"],
    ["${LOOP}", "for ${LOOP} "],
    ["${base64:${B}}", "uses a wrong value"],
    ["${readFile:/etc/${SET}}", "no readable file for ${readFile:/etc/a}"],
    ["${A:-default} ${A:-} ^${A} $A ${A", undefined],
    ["${SET} ${SET:-${B}} ${${NAME}} ${site} ${sysProp:other}", undefined],
    ["${JENKINS_HOME} ${JENKINS_PORT} ${user.home} ${readFile:/etc/jenkins/administrator-password}", undefined],
  ])("%s: %s", (text, expected) => {
    expect(warned("jenkins-missing-value", message(text), GIVEN)).toEqual(only(expected));
  });

  test("advises environment only for the names that it accepts", () => {
    const [plain, path] = warned("jenkins-missing-value", message("${/team/account} ${A}"));
    expect(plain).toMatch(/for \$\{A\} .* in environment/);
    expect(path).toContain("for ${/team/account} ");
    expect(path).not.toContain("environment");
  });

  test.each([
    ["/srv/${SET}.groovy", "does not start, because the stack writes no readable file for /srv/a.groovy in jobs.file"],
    ["/etc/jenkins/administrator-password", undefined],
    ["${JENKINS_HOME}/seed.groovy", undefined],
  ])("the script %s of a job: %s", (file, expected) => {
    expect(warned("jenkins-missing-value", `jobs: [{ script: a }, { file: '${file}' }]`, GIVEN)).toEqual(only(expected));
  });

  test("ignores comments and unused anchors", () => {
    const text = "# ${A}\nx-unused: ${B}\nx-used: &used ${C}\njenkins: { systemMessage: *used }";
    expect(warned("jenkins-missing-value", text)).toEqual(only("for ${C} (site-0.yml, line 3);"));
  });

  test.each([OLD_PLUGIN, { environment: { CASC_STRICT_SECRET_RESOLUTION: "false" } }])(
    "knows when Jenkins starts anyway (%#)",
    (props) => {
      expect(warned("jenkins-missing-value", message("${A}"), props)).toEqual(only("uses a wrong value"));
    },
  );
});

describe("keys", () => {
  test.each([
    ["jobs: [{ script: a }]", "job-dsl"],
    ["credentials: {}", "credentials"],
    [`jenkins: { ${STRATEGY}, securityRealm: { LDAP: {} } }`, "ldap"],
    ["jenkins: { clouds: [{ kubernetes: {} }] }", "kubernetes"],
  ])("%j needs the plugin %s", (text, name) => {
    expect(warned("jenkins-missing-plugin", text)).toEqual(only(`add "${name}" to pluginNames`));
    expect(warned("jenkins-missing-plugin", text, withPlugin(name))).toEqual([]);
  });

  test.each([
    ["tools: {}", "did you mean tool?"],
    ["defaults: &a {}", "start the key with x-"],
    ["x-defaults: &a {}\nUnclassified: { location: {}, mailer: {} }", undefined],
    ["unclassified: { rare: {} }", "not known to have unclassified.rare"],
    ["jenkins: { agentProtocols: [Ping] }", "older versions: jenkins.agentProtocols"],
    ["jenkins: { crumbIssuer: { standard: { excludeClientIPFromCrumb: false } } }", "older versions"],
    ["jenkins: { myViewsTabBar: standard }\nconfiguration-as-code: { deprecated: warn }", undefined],
  ])("%j: %s", (text, expected) => {
    expect(warned("jenkins-unknown-setting", text)).toEqual(only(expected));
  });

  test("accepts keys that an additional plugin or an older Jenkins can have", () => {
    const text = "unclassified: { rare: {} }\njenkins: { agentProtocols: [Ping] }";
    expect(warned("jenkins-unknown-setting", text, withPlugin("rare"), "2.479.3")).toEqual([]);
  });
});

describe("servers", () => {
  const ldap = (server: string) =>
    `jenkins: { ${STRATEGY}, securityRealm: { ldap: { configurations: [{ server: '${server}' }] } } }`;

  test.each([
    [ldap("a.example.com ldaps://b.example.com c.example.com:3268"), [389, 636, 3268]],
    [ldap("ldaps://${readFile:/host}:1636"), [1636]],
    [ldap("${readFile:/server}"), []],
    [`jenkins: { ${STRATEGY}, securityRealm: { activeDirectory: { domains: [{ servers: 'a:3269,b:3269' }] } } }`, [3269]],
    ["unclassified: { mailer: { smtpHost: mail } }", [25]],
    ["unclassified: { mailer: { smtpHost: mail, useSsl: yes } }", [465]],
    ["unclassified: { email-ext: { mailAccount: { smtpHost: mail, smtpPort: 587 } } }", [587]],
    ["unclassified: { mailer: { smtpHost: localhost } }", []],
    ["jenkins: { nodes: [{ permanent: { launcher: { ssh: { host: mac } } } }] }", [22]],
    ["unclassified: { a: [{ remote: 'git@example.com:a/b.git' }, { serverUrl: 'http://sonar:9000/a' }] }", [22, 9000]],
    ["unclassified: { a: { url: 'https://example.com', jenkinsUrl: 'http://ci:8080', text: 'http://a:81' } }", []],
    ["jenkins: { proxy: { name: proxy, port: 3128 } }\nunclassified: { a: { url: 'http://sonar:9000' } }", [3128]],
    ["x-unused: { url: 'http://sonar:9000' }", []],
  ])("%j needs the ports %j", (text, ports) => {
    expect(warned("jenkins-unreachable-server", text)).toEqual(ports.flatMap((port) => only(`Port.tcp(${port})`)));
  });
});
