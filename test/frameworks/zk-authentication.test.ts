import { OperatingSystem, Secret, ZkAuthentication } from "../../lib";
import { SynthesizedCluster, SynthesizedMachine } from "../../lib/testing";
import { archive as marathon, mesosphere, options, variablesOf, withMarathon } from "../marathon/marathons";
import { archive as metronome, withMetronome } from "../metronome/metronomes";
import { settingsOf } from "../support/formats/unit-file";

const zkAuthentication = { username: "state", password: Secret.fromParameter("/zookeeper/state") };
const AT = "@master-1.mesos.example.internal:2181";
const SECRETS = "/etc/mesos-constructs/secrets.json";

interface Described {
  readonly path: string;
  readonly mode: string;
  readonly owner: string;
  readonly content: ReadonlyArray<{ readonly text?: string; readonly secret?: string; readonly escape?: string }>;
}

/** The secret files of a machine, with their mode, owner, and content. */
function secrets(machine: SynthesizedMachine): Record<string, string> {
  return Object.fromEntries(
    (JSON.parse(machine.file(SECRETS).content) as Described[]).map(({ path, mode, owner, content }) => [
      `${path} ${mode} ${owner}`,
      content.map(({ text, secret, escape }) => text ?? `<${escape} ${secret}>`).join(""),
    ]),
  );
}

const machineOf = ({ stack }: Pick<ReturnType<typeof withMarathon>, "stack">) =>
  SynthesizedCluster.fromStack(stack).machine("master-1");

/** Content of all files that every user of a machine can read. */
const readable = (machine: SynthesizedMachine) =>
  machine.files.filter(({ mode = "0644" }) => /[4-7]$/.test(mode)).map(({ content }) => content);

const environmentFiles = (machine: SynthesizedMachine, service: string) =>
  settingsOf(machine.file(`/usr/local/lib/systemd/system/${service}.service`).content, "Service", "EnvironmentFile");

describe("the password of the state in ZooKeeper", () => {
  test("is a variable that only Marathon's unit gets, and no option", () => {
    const made = withMarathon({ zkAuthentication });
    const machine = machineOf(made);
    expect(secrets(machine)).toEqual({
      "/etc/marathon/secrets 0400 root": `MARATHON_ZK="zk://state:<marathonZkVariable /zookeeper/state>${AT}/marathon"\n`,
    });
    expect(options(machine.file("/etc/default/marathon").content)).not.toHaveProperty("MARATHON_ZK");
    expect(environmentFiles(machine, "marathon")).toEqual(["/etc/default/marathon", "/etc/marathon/secrets"]);
    expect(readable(machine).join("")).not.toContain("zk://state");
    expect(made.marathon.zkUrl).toBe(`zk://${AT.slice(1)}/marathon`);
  });

  test("is in one file with Marathon's other secrets", () => {
    const password = Secret.fromParameter("/marathon/http");
    const machine = machineOf(
      withMarathon({ frameworkName: "batch", zkAuthentication, httpCredentials: { user: "a", password } }),
    );
    expect(secrets(machine)).toEqual({
      "/etc/marathon-batch/secrets 0400 root":
        'MESOSPHERE_HTTP_CREDENTIALS="a:<environment /marathon/http>"\n' +
        `MARATHON_ZK="zk://state:<marathonZkVariable /zookeeper/state>${AT}/marathon-batch"\n`,
    });
  });

  test("is a file among the options of Marathon's package before 1.5", () => {
    const made = withMarathon({ packages: mesosphere("1.4.13"), zkAuthentication }, OperatingSystem.UBUNTU_16_04);
    const machine = machineOf(made);
    expect(secrets(machine)).toEqual({
      "/etc/marathon/conf/zk 0400 marathon": `zk://state:<marathonZkUrl /zookeeper/state>${AT}/marathon\n`,
    });
    const paths = machine.files.map(({ path }) => path);
    expect(paths.filter((path) => path === "/etc/marathon/conf/zk")).toEqual([]);
    expect(paths).toContain("/etc/marathon/conf/master");
    expect(machine.file("/etc/systemd/system/marathon.service.d/secrets.conf").content).toContain("Requires=secrets.service");
  });

  test("is a variable that only Metronome's unit gets", () => {
    const made = withMetronome({ zkAuthentication, zkPath: "/jobs" });
    const machine = machineOf(made);
    expect(secrets(machine)).toEqual({
      "/etc/metronome/secrets 0400 root": `METRONOME_ZK_URL="zk://state:<marathonZkVariable /zookeeper/state>${AT}/jobs"\n`,
    });
    expect(variablesOf(machine.file("/etc/default/metronome").content)).not.toHaveProperty("METRONOME_ZK_URL");
    expect(environmentFiles(machine, "metronome")).toEqual(["/etc/default/metronome", "/etc/metronome/secrets"]);
    expect(machine.file("/etc/systemd/system/metronome.service.d/secrets.conf").content).toContain("Requires=secrets.service");
    expect(made.metronome.zkUrl).toBe(`zk://${AT.slice(1)}/jobs`);
  });

  test.each(["0.1.9", "0.4.5", "0.5.1", "0.6.70"])("is supported by Metronome %s", (version) => {
    const made = withMetronome({ archive: metronome(version), zkAuthentication });
    expect(Object.keys(secrets(machineOf(made)))).toEqual(["/etc/metronome/secrets 0400 root"]);
  });

  test.each([
    [marathon("1.9.114"), OperatingSystem.UBUNTU_24_04],
    [marathon("1.10.5"), OperatingSystem.UBUNTU_24_04],
    [mesosphere("1.3.7"), OperatingSystem.UBUNTU_16_04],
    [mesosphere("1.11.24"), OperatingSystem.UBUNTU_16_04],
  ])("is supported by other versions of Marathon: %#", (packages, os) => {
    expect(Object.keys(secrets(machineOf(withMarathon({ packages, zkAuthentication }, os))))).toHaveLength(1);
  });
});

describe.each([
  ["Marathon", withMarathon],
  ["Metronome", withMetronome],
] as const)("%s rejects", (id, make) => {
  const made = (authentication: object) => () => make({ zkAuthentication: { ...zkAuthentication, ...authentication } });

  test.each(["", "a:b", "a/b", "a b", "ä"])("the user %j", (username) => {
    expect(made({ username })).toThrow(
      `[test/${id}] zkAuthentication.username must be printable ASCII without spaces, colons, and slashes, got ${JSON.stringify(username)}`,
    );
  });

  test("a plain password, without showing it", () => {
    const password = "hunter2" as unknown as ZkAuthentication["password"];
    expect(made({ password })).toThrow(
      new RegExp(`^\\[test/${id}\\] zkAuthentication\\.password must be a reference to a secret(?!.*hunter2)`),
    );
  });
});

describe("Marathon rejects a secret if its version shows it in", () => {
  const OLD = OperatingSystem.UBUNTU_16_04;
  const secret = Secret.fromParameter("/marathon/secret");
  test.each([
    ["the list of processes", mesosphere("1.3.6"), OLD],
    ["the list of processes", marathon("1.4.13"), OLD],
    ["the list of processes", mesosphere("1.5.8"), OLD],
    ["the list of processes", marathon("1.5.9"), undefined],
    ["the list of processes", marathon("1.6.493"), undefined],
    ["its log", marathon("1.5.15"), undefined],
    ["its log", marathon("1.6.590"), undefined],
    ["its log", marathon("1.8.244"), undefined],
    ["its log", marathon("1.9.109"), undefined],
  ])("%s: %#", (where, packages, os) => {
    const shows = (property: string) =>
      `[test/Marathon] this version of Marathon shows ${property} in ${where}, got "${packages.version}"; `;
    const packaged = "use Marathon 1.9.114 or later, or Mesosphere's package of 1.3.7 to 1.4";
    expect(() => withMarathon({ packages, zkAuthentication }, os)).toThrow(shows("zkAuthentication.password") + packaged);
    expect(() => withMarathon({ packages, sentry: secret }, os)).toThrow(shows("sentry") + packaged);
    expect(() => withMarathon({ packages }, os)).not.toThrow();
  });

  test("its log: Datadog's key", () => {
    expect(() => withMarathon({ packages: marathon("1.8.244"), metricsDatadogApiKey: secret })).toThrow(
      '[test/Marathon] this version of Marathon shows metricsDatadogApiKey in its log, got "1.8.244"; use Marathon 1.9.114 or later',
    );
  });
});
