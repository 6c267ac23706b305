import { JenkinsPlugins, MachineContent, Port, Secret } from "../../lib";
import { Synthesized, warnings } from "../support/cluster";
import { machineOf, plugin, withJenkins, withOldJenkins } from "./jenkinses";
import { files, only } from "./team-files";

const SITE = `jenkins:
  systemMessage: "Grüße from \${HOME}, ^\${literal}, %{ if } and {{ jinja }}"
  clouds:
    - amazonEC2: { name: ec2 }
`;
const LDAP =
  "jenkins:\n  authorizationStrategy: globalMatrix\n  securityRealm:\n    ldap: { password: '${readFile:/etc/jenkins/ldap}' }\n";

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
  [["jenkins: { authorizationStrategy: unsecured }"], "use a strategy that requires authentication"],
  [["jenkins: { authorizationStrategy: legacy }"], "use a strategy that requires authentication"],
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

test("lists all managed settings in one error", () => {
  const text = "jenkins: { slaveAgentPort: 1 }\nunclassified: { location: { url: 'https://ci' } }";
  expect(() => withJenkins(files(text))).toThrow(/slaveAgentPort .*line 1.*\n.*location.url .*line 2/);
});

function withFile(text: string, props: object = {}) {
  const plugins = [...JenkinsPlugins.MESOS_2_0, ...["credentials", "ldap", "matrix-auth"].map((name) => plugin(name, "1.0"))];
  return withJenkins({ ...files(text), plugins, ...props });
}

test("warns about deleted credentials even with CASC_CREDENTIALS_MERGE_STRATEGY, which the plugin does not read", () => {
  const text = "credentials: { system: { domainCredentials: [{ credentials: [{ usernamePassword: { id: git } }] }] } }";
  const { stack } = withFile(text, { environment: { CASC_CREDENTIALS_MERGE_STRATEGY: "merge" } });
  Synthesized.of(stack);
  expect(warnings(stack)).toEqual(only("deletes those that people have created in Jenkins"));
});

test.each([
  [389, "so logins fail; call connections.allowToCidr() with the server's network and Port.tcp(636)"],
  [636, undefined],
])("compares the directory's port with a later rule for port %d", (port, expected) => {
  const { stack, jenkins } = withFile(`jenkins:
  authorizationStrategy: { globalMatrix: {} }
  securityRealm: { ldap: { configurations: [{ server: "ldaps://directory.example.com:636" }] } }`);
  jenkins.connections.allowToCidr("10.30.0.0/24", Port.tcp(port), "LDAP");
  Synthesized.of(stack);
  expect(warnings(stack)).toEqual(only(expected));
});

test("finds the values of a later MachineContent, except a secret that only root can read", () => {
  const { stack, jenkins } = withFile(
    "jenkins:\n  systemMessage: ${A} ${B} ${c} ${readFile:/etc/site/c} ${readFile:/etc/site/root}",
    {
      environment: { SECRETS: "/etc/site" },
    },
  );
  const secret = Secret.fromParameter("/jenkins/site");
  new MachineContent(stack, "Site", {
    nodes: jenkins.nodes,
    files: [
      { path: "/etc/site/variables", content: "B=b\n" },
      { path: "/etc/site/c", owner: "jenkins", secret },
      { path: "/etc/site/root", secret },
    ],
    dropIns: [
      {
        unit: "jenkins.service",
        name: "site.conf",
        content: "[Service]\nEnvironment=A=a\nEnvironmentFile=-/etc/site/variables\n",
      },
    ],
  });
  Synthesized.of(stack);
  expect(warnings(stack)).toEqual(only("no readable file for ${readFile:/etc/site/root}"));
});

test("lets files override each other with the plugin's strategy for that", () => {
  expect(() => withJenkins({ ...files(SITE, SITE), environment: { CASC_MERGE_STRATEGY: "override" } })).not.toThrow();
});

test("requires the plugin that reads the files", () => {
  expect(() => withOldJenkins("0.14.0", files(SITE))).toThrow("requires the plugin configuration-as-code");
});
