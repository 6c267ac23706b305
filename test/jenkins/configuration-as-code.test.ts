import { warnings } from "../support/cluster";
import { savedFile } from "../support/user-files";
import { machineOf, withJenkins, withOldJenkins } from "./jenkinses";

const files = (...texts: string[]) => ({ configurationAsCode: texts.map((text, index) => savedFile(`site-${index}.yml`, text)) });

const SITE = `jenkins:
  systemMessage: "Grüße from \${HOME}, ^\${literal}, %{ if } and {{ jinja }}"
  clouds:
    - amazonEC2: { name: ec2 }
`;
const LDAP = "jenkins:\n  securityRealm:\n    ldap: { password: '${readFile:/etc/jenkins/ldap}' }\n";

test("loads the user's files unchanged, and the library's cloud last", () => {
  const machine = machineOf(withJenkins(files(SITE, LDAP)));
  const loaded = machine.files.filter(({ path }) => path.startsWith("/etc/jenkins/casc/"));
  expect(loaded.sort((a, b) => (a.path < b.path ? -1 : 1)).map(({ content }) => content)).toEqual([
    SITE,
    LDAP,
    expect.stringContaining("mesosMasterUrl"),
  ]);
  expect(machine.text).toContain('"CASC_JENKINS_CONFIG=/etc/jenkins/casc"');
  expect(machine.text).toContain('"CASC_STRICT_SECRET_RESOLUTION=true"');
});

test("an empty list changes nothing", () => {
  expect(machineOf(withJenkins(files())).text).toBe(machineOf(withJenkins()).text);
});

const OWN_SOURCES = { javaOpts: ["-Dcasc.jenkins.config=/etc/site/casc"] };

test.each([{ environment: { CASC_JENKINS_CONFIG: "/etc/site/casc" } }, { ...OWN_SOURCES, ...files(SITE) }])(
  "the refusal of %j names the property",
  (props) => {
    expect(() => withJenkins(props)).toThrow("list your YAML files in configurationAsCode");
  },
);

test("only warns about other sources of YAML, which can have their own connection to Mesos", () => {
  expect(warnings(withJenkins(OWN_SOURCES).stack)).toContainEqual(
    expect.stringContaining("list your YAML files in configurationAsCode"),
  );
});

test.each([
  [[SITE, SITE], "both set jenkins.systemMessage"],
  [["jenkins:\n"], "and the library's file both set jenkins,"],
  [["jenkins: { clouds: [{ mesos: {} }] }"], "use agentTemplates"],
  [["jenkins: { authorizationStrategy: unsecured }"], "use a strategy that requires a login"],
  [["jenkins: { authorizationStrategy: legacy }"], "use a strategy that requires a login"],
  [["jenkins: { authorizationStrategy: loggedInUsersCanDoAnything }"], "set allowAnonymousRead: false"],
  [["jenkins: { authorizationStrategy: { loggedInUsersCanDoAnything: {} } }"], "set allowAnonymousRead: false"],
  [["unclassified: { location: { url: 'https://ci' } }"], "remove it, and set `https` or `url`"],
  [["a: 1\n---\nb: 2\n"], "line 2: invalid YAML (multiple docs)"],
  [["a: *other\n"], "alias without an earlier anchor"],
  [["- a\n"], "must contain a mapping"],
])("rejects %j", (texts, message) => {
  expect(() => withJenkins(files(...texts))).toThrow(message);
});

test.each([false, true])("accepts a file that sets allowAnonymousRead to %s", (value) => {
  const text = `jenkins: { authorizationStrategy: { loggedInUsersCanDoAnything: { allowAnonymousRead: ${value} } } }`;
  expect(machineOf(withJenkins(files(text))).file("/etc/jenkins/casc/001.yaml").content).toBe(text);
});

test.each([
  [[LDAP], true],
  [["jenkins: { securityRealm: { local: { allowsSignup: true } } }"], true],
  [["jenkins: { securityRealm: { local: { allowsSignup: false } } }"], false],
  [[LDAP, "jenkins: { authorizationStrategy: { globalMatrix: {} } }"], false],
])("warns if %j makes every user an administrator: %s", (texts, isWarned) => {
  expect(warnings(withJenkins(files(...texts)).stack).some((text) => text.includes("is an administrator"))).toBe(isWarned);
});

test("lets files override each other with the plugin's strategy for that", () => {
  expect(() => withJenkins({ ...files(SITE, SITE), environment: { CASC_MERGE_STRATEGY: "override" } })).not.toThrow();
});

test("requires the plugin that reads the files", () => {
  expect(() => withOldJenkins("0.14.0", files(SITE))).toThrow("requires the plugin configuration-as-code");
});
