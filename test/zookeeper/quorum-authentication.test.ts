import { OperatingSystem } from "../../lib/machine/operating-system";
import { Secret } from "../../lib/machine/secrets/secret";
import { QuorumAuthentication } from "../../lib/zookeeper/quorum-authentication";
import { ZooKeeperModel } from "../../lib/zookeeper/zookeeper-model";
import { zooKeeperRole } from "../../lib/zookeeper/zookeeper-role";
import { readProperties } from "../support/formats/java-properties";
import { settingsOf } from "../support/formats/unit-file";
import { ensemble } from "../support/stacks/ensemble";

const { CENTOS_7, DEBIAN_12, RHEL_7, UBUNTU_16_04, UBUNTU_22_04, UBUNTU_24_04 } = OperatingSystem;
const password = Secret.fromParameter("/zookeeper/quorum");

const on = (model: ZooKeeperModel) =>
  zooKeeperRole("Stack/Zk", DEBIAN_12, model).configure({
    hostname: "zk-1",
    fqdn: "zk-1.mesos.example.internal",
    privateIp: "10.20.0.5",
  });
const zooCfg = (model: ZooKeeperModel) =>
  readProperties(on(model).files?.find(({ path }) => path.endsWith("/zoo.cfg"))?.content as string);
const command = (model: ZooKeeperModel) => settingsOf(on(model).units?.[0].content as string, "Service", "ExecStart")[0];

describe("quorum authentication", () => {
  test("rejects other members, and stores the password in a file that only the server can read", () => {
    const model = ensemble({ quorumAuthentication: { password } });
    expect(zooCfg(model)).toMatchObject({
      "quorum.auth.enableSasl": "true",
      "quorum.auth.learnerRequireSasl": "true",
      "quorum.auth.serverRequireSasl": "true",
    });
    expect(command(model).split(" ")).toContain("-Djava.security.auth.login.config=/etc/zookeeper/conf/jaas.conf");
    const secret = { secret: { kind: "parameter", name: "/zookeeper/quorum" }, escape: "jaas" };
    expect(on(model).secretFiles).toEqual([
      {
        path: "/etc/zookeeper/conf/jaas.conf",
        mode: "0400",
        owner: "zookeeper",
        content: [expect.any(String), secret, expect.any(String), secret, expect.any(String)],
        before: ["zookeeper"],
      },
    ]);
  });

  test("can be enabled in steps", () => {
    const steps: Array<Partial<QuorumAuthentication>> = [
      { learnerRequireSasl: false, serverRequireSasl: false },
      { learnerRequireSasl: true, serverRequireSasl: false },
      {},
    ];
    const settings = steps.map((step) => zooCfg(ensemble({ quorumAuthentication: { password, ...step } })));
    expect(settings.map((cfg) => cfg["quorum.auth.enableSasl"])).toEqual(["true", "true", "true"]);
    expect(settings.map((cfg) => cfg["quorum.auth.learnerRequireSasl"])).toEqual(["false", "true", "true"]);
    expect(settings.map((cfg) => cfg["quorum.auth.serverRequireSasl"])).toEqual(["false", "false", "true"]);
  });

  test.each([DEBIAN_12, UBUNTU_22_04, UBUNTU_24_04])("is available on %s", (os) => {
    expect(() => ensemble({ quorumAuthentication: { password } }, 3, os)).not.toThrow();
  });
});

test("without authentication, machines get none of its settings", () => {
  expect(Object.keys(zooCfg(ensemble())).filter((key) => key.startsWith("quorum."))).toEqual([]);
  expect(command(ensemble())).not.toContain("login");
  expect(on(ensemble()).secretFiles).toEqual([]);
});

describe("fails if", () => {
  test.each([
    [UBUNTU_16_04, "3.4.8"],
    [CENTOS_7, "3.4.6"],
    [RHEL_7, "3.4.6"],
  ])("%s has an older version of ZooKeeper", (os, version) => {
    expect(() => ensemble({ quorumAuthentication: { password } }, 3, os)).toThrow(
      `[Stack/Zk] quorumAuthentication requires ZooKeeper 3.4.10 or later, got "${version}"; ` +
        "use Debian 12, Ubuntu 22.04, or Ubuntu 24.04, or remove it",
    );
  });

  test.each(["", "a b", 'a"', "a;", "user@host", "ä"])("the user name is %p", (username) => {
    expect(() => ensemble({ quorumAuthentication: { username, password } })).toThrow(
      `[Stack/Zk] quorumAuthentication.username must be a name of letters, digits, and _ . -, got ${JSON.stringify(username)};`,
    );
  });

  test("the password is plain text", () => {
    const quorumAuthentication = { password: "secret" as unknown as Secret };
    expect(() => ensemble({ quorumAuthentication })).toThrow(
      /^\[Stack\/Zk\] quorumAuthentication\.password must be a reference to a secret(?!.*"secret")/,
    );
  });

  test("members would reject each other", () => {
    expect(() => ensemble({ quorumAuthentication: { password, learnerRequireSasl: false } })).toThrow(
      "[Stack/Zk] quorumAuthentication.serverRequireSasl requires learnerRequireSasl, because members would reject each other; " +
        "turn learnerRequireSasl on, or turn both off for the first step",
    );
  });
});
