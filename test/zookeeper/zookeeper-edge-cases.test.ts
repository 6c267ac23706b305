import { Duration, Size, ZooKeeperEnsembleProps, ZooKeeperPackages } from "../../lib";
import { ref, Token } from "../../lib/core/terraform";
import {
  checkSrvrEnabled,
  checkZooKeeperSettings,
  resolveZooKeeper,
  riskySettings,
  ZooKeeperModel,
} from "../../lib/zookeeper/zookeeper-model";
import { zooKeeperRole } from "../../lib/zookeeper/zookeeper-role";
import { settingsOf } from "../support/formats/unit-file";
import { ADOPTED, casesOf, contentOf, SECRET, testValues } from "../support/inputs/edge-cases";
import { ensemble } from "../support/stacks/ensemble";
import { MACHINE } from "../support/stacks/one-machine";

const PATH = "Stack/Zk";
const hostnames = ["zk-1", "zk-2", "zk-3"];
const installed = ZooKeeperPackages._default(ADOPTED)._installOn(PATH, ADOPTED);

const adopted = (props: ZooKeeperEnsembleProps, stage?: Parameters<typeof resolveZooKeeper>[4]) =>
  resolveZooKeeper(PATH, { hostnames, fqdns: hostnames, operatingSystem: ADOPTED }, installed, props, stage);
const machine = (model: ZooKeeperModel, hasVolume?: boolean) => zooKeeperRole(PATH, ADOPTED, model, hasVolume).configure(MACHINE);
const withoutSrvr = (version: string) => ({
  ...ensemble({ fourLetterWordWhitelist: ["ruok"] }),
  installed: { ...installed, version },
});
const { rejects } = casesOf(ensemble);

testValues("dataDir", (dataDir) => ensemble({ dataDir }), {
  valid: ["/data/boot", "/var/logs"],
  invalid: ["data", "/var/log", "/var/log/zk", "/home/zk"],
});
testValues("commands", (word) => ensemble({ fourLetterWordWhitelist: [word] }), {
  valid: ["srvr", "*"],
  invalid: ["stats", "SRVR", "a"],
});
testValues("myIds", (id) => ensemble({ myIds: [id, 2, 3] }), { valid: [1, 255], invalid: [0, 256] });
testValues("memberAddresses", (address) => adopted({ memberAddresses: { "zk-1": address } }), {
  valid: ["a", "10.0.0.1"],
  invalid: ["a:2888", "-a", "a."],
});
testValues("adopted lines", (name) => adopted({ adoptedSettings: [{ flags: { [name]: "1" } }] }), {
  valid: ["server.2", "snapCount"],
  invalid: ["server.4"],
});
testValues("srvr on versions with a whitelist", (version) => checkSrvrEnabled(PATH, withoutSrvr(version)), {
  valid: ["3.4.9"],
  invalid: ["3.4.10"],
});

rejects("an unknown leaving member", { leaving: ["zk-9"] });
rejects("an even size", {}, 4);
rejects("a privileged port", { clientPort: 80 });
rejects("too few IDs", { myIds: [1] });
rejects("a repeated ID", { myIds: [1, 1, 2] });
rejects("one reference for all addresses", { memberAddresses: Token.asStringMap(ref("var.addresses")) });
rejects("an address on new machines", { memberAddresses: { "zk-1": "10.0.0.1" } });
casesOf(adopted).rejects("the address of an unknown member", { memberAddresses: { "zk-9": "10.0.0.9" } });
casesOf(checkZooKeeperSettings).rejects("several mistakes at once", PATH, {
  initLimit: 2 ** 31,
  extraConfig: { clientPort: "1" },
  limits: { nofile: -1 },
});

test.each<[string, ZooKeeperEnsembleProps]>([
  ["all commands", { fourLetterWordWhitelist: ["*"] }],
  ["snapshots that stay", { autopurgePurgeInterval: Duration.hours(0) }],
  ["a line that trusts a missing snapshot", { extraConfig: { "snapshot.trust.empty": "true", forceSync: "yes" } }],
  ["an option that trusts a missing snapshot", { javaOpts: ["-Dzookeeper.snapshot.trust.empty=true"] }],
])("warns about %s", (_, props) => {
  expect(riskySettings(ensemble(props))).toMatchSnapshot();
});

test("does not warn about other settings with the same values", () => {
  const extraConfig = { "snapshot.trust.empty": "false", syncEnabled: "true" };
  expect(riskySettings(ensemble({ maxClientCnxns: 0, extraConfig }))).toEqual([]);
});

test("a stage of a resize sets the IDs, the voters, and the members that clients use", () => {
  const stage = { members: hostnames, ids: { "zk-1": 4, "zk-2": 5, "zk-3": 6 }, listed: ["zk-2", "zk-1"] };

  expect(adopted({}, stage)).toMatchObject({ leaving: [], connectString: "zk-2:2181,zk-1:2181" });
  expect(adopted({}, { ...stage, leaving: "zk-3" })).toMatchObject({
    voters: [{ myId: 4 }, { myId: 5 }],
    leaving: [{ myId: 6 }],
  });
});

test("clients use the adopted address of a member", () => {
  expect(adopted({ memberAddresses: { "zk-2": "10.0.0.2" } }).connectString).toBe("zk-1:2181,10.0.0.2:2181,zk-3:2181");
});

test("claims its heap, and ports of which only the clients' can change", () => {
  expect(machine(ensemble())).toMatchObject({
    heaps: [{ what: "ZooKeeper", size: Size.mebibytes(512) }],
    ports: [
      { port: 2181, what: "ZooKeeper clients" },
      { port: 2888, what: "ZooKeeper quorum", fixed: true },
      { port: 3888, what: "ZooKeeper leader election", fixed: true },
    ],
  });
});

test("a version with Logback writes rotating files, and only warnings to the journal", () => {
  const { files = [] } = machine({ ...ensemble(), installed: { ...installed, hasLogback: true } });
  const content = files.find(({ path }) => path.endsWith("/logback.xml"))?.content;

  expect(content).toMatch(/RollingFileAppender">\s*<file>\/var\/log\/zookeeper\/zookeeper.log</);
  expect(content).toMatch(/ConsoleAppender">\s*<filter .*<level>WARN</);
});

test("health checks send only srvr while old members remain", () => {
  expect(machine({ ...ensemble(), hasOldMembers: true }).health).toMatchObject([{ words: ["srvr"] }]);
});

test("health checks get a custom data directory only if it has no volume", () => {
  const model = adopted({ adoptedSettings: [{ flags: { dataDir: "/data/zk" } }] });

  expect(machine(model, false)).toMatchObject({ health: [{ dataDir: "/data/zk" }], volumes: [{ refusesNesting: true }] });
  expect(machine(model).health?.[0]).not.toHaveProperty("dataDir");
  expect(machine(ensemble(), false).health?.[0]).not.toHaveProperty("dataDir");
});

test("an adopted member keeps its user, and only secret files have its secrets", () => {
  const fragment = machine(
    adopted({ adoptedSettings: [{ user: "zk", secretFlags: { "ssl.keyStore.password": SECRET }, secretJavaOpts: [SECRET] }] }),
  );
  const { users = [], units = [], secretFiles = [] } = fragment;
  const setting = (name: string) => settingsOf(units[0].content, "Service", name);
  const secret = { secret: SECRET._reference };

  expect(users).toEqual([]);
  expect(["User", "Group", "ProtectHome"].flatMap(setting)).toEqual(["zk"]);
  expect(setting("ExecStart")[0]).toContain(" ${SECRET_JAVA_OPTION_0} -cp ");
  expect(secretFiles).toMatchObject([
    {
      owner: "zk",
      before: ["zookeeper"],
      content: [expect.stringContaining("tickTime="), "ssl.keyStore.password=", secret, "\n"],
    },
    { path: "/etc/default/zookeeper.adopted-secrets", content: ['SECRET_JAVA_OPTION_0="', secret, '"\n'] },
  ]);
  expect(contentOf(fragment, secretFiles[0].path)).toBeUndefined();
});
