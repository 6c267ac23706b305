import { Duration, MesosCluster, MesosClusterProps, MesosMasters, ClusterSecurity, Size, ZooKeeperEnsemble } from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { newStack } from "../support/cluster";
import { savedFile } from "../support/inputs/user-files";
import { newHosts } from "../support/stacks/hosts";
import { ensemble } from "./zoo-cfg";

type Props = Partial<MesosClusterProps>;

/** The text of a machine with ZooKeeper, Marathon, and Metronome. */
function master(props: Props): string {
  const stack = newStack();
  new MesosCluster(stack, "Cluster", { name: "prod", metronome: {}, ...props });
  const { files } = SynthesizedCluster.fromStack(stack).machines.filter(({ name }) => name.includes("master"))[0];
  return files.map(({ content }) => content).join("\n");
}

const session = (seconds: number) => ({ zkSessionTimeout: Duration.seconds(seconds) });

describe("sessions", () => {
  test.each<[string, Props, string[]]>([
    ["Marathon's", { marathon: { options: session(120) } }, ["120000"]],
    ["Metronome's", { metronome: { options: session(50) } }, ["50000"]],
    ["the masters'", { masters: { flags: session(60) } }, ["60000"]],
    ["the agents'", { agents: { flags: session(45) } }, ["45000"]],
    ["the longest", { masters: { flags: session(70) }, marathon: { options: session(50) } }, ["70000"]],
    ["none within 20 ticks", { marathon: { options: session(40) } }, []],
    ["none within 20 longer ticks", { zooKeeper: { tickTime: Duration.seconds(3) }, marathon: { options: session(60) } }, []],
    ["the clients' default, with short ticks", { zooKeeper: { tickTime: Duration.milliseconds(200) } }, ["10000"]],
    ["the user's limit below that default", { zooKeeper: { maxSessionTimeout: Duration.seconds(8) } }, ["8000"]],
    ["the user's value", { zooKeeper: { maxSessionTimeout: Duration.minutes(3) }, agents: { flags: session(90) } }, ["180000"]],
  ])("maxSessionTimeout follows %s", (_, props, expected) => {
    expect(master(props).match(/(?<=^maxSessionTimeout=).*/gm) ?? []).toEqual(expected);
  });

  test.each<[RegExp, Props]>([
    [
      /options.zkSessionTimeout must be at most 1mins, because .*ZooKeeper would grant that instead, got 2mins; .* to 2mins/,
      { zooKeeper: { maxSessionTimeout: Duration.minutes(1) }, marathon: { options: session(120) } },
    ],
    [/flags.zkSessionTimeout must be at least 4secs, .* tickTime/, { masters: { flags: session(3) } }],
    [
      /at least 30secs, .* extraConfig.minSessionTimeout/,
      { zooKeeper: { extraConfig: { minSessionTimeout: "30000" } }, agents: { flags: session(20) } },
    ],
  ])("refuses a session that ZooKeeper would change: %s", (message, props) => {
    expect(() => master(props)).toThrow(message);
  });

  function adopted(props: object) {
    const stack = newStack();
    const nodes = newHosts(stack, [1, 2, 3], { adopted: true });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, ...props });
    new MesosMasters(stack, "Masters", { zooKeeper, nodes, security: ClusterSecurity.open(), flags: session(60) });
  }

  test("an adopted ensemble changes only if the program says so", () => {
    expect(() => adopted({})).toThrow("set the ensemble's maxSessionTimeout to 1mins");
    expect(() => adopted({ adoptedSettings: [{ flags: { maxSessionTimeout: "90000" } }] })).not.toThrow();
  });
});

describe("the size of znodes", () => {
  const large = { options: { zkMaxNodeSize: Size.mebibytes(4) } };
  const buffers = (props: Props) => master(props).match(/(?<=-Djute.maxbuffer=)\w+/g) ?? [];

  test("Marathon's maximum must fit into the ensemble's buffer", () => {
    expect(() => master({ marathon: large })).toThrow(
      /options.zkMaxNodeSize must be at most 1048575 bytes, .* put "-Djute.maxbuffer=4194304" into the ensemble's javaOpts/,
    );
    expect(buffers({ marathon: { options: { zkMaxNodeSize: Size.kibibytes(1000) } } })).toEqual([]);
  });

  test("Marathon and Metronome get the ensemble's buffer, unless they have their own", () => {
    const zooKeeper = { javaOpts: ["-Djute.maxbuffer=0x400000"] };
    expect(buffers({ zooKeeper, marathon: large }).sort()).toEqual(["0x400000", "4194304", "4194304"]);
    expect(buffers({ zooKeeper, metronome: { javaOpts: ["-Djute.maxbuffer=5000000"] } }).sort()).toEqual([
      "0x400000",
      "4194304",
      "5000000",
    ]);
  });

  test("a client's buffer must be a number", () => {
    expect(() => master({ marathon: { javaOpts: ["-Djute.maxbuffer=4M"] } })).toThrow("a number of bytes without a unit");
  });
});

describe("a setting in a place where ZooKeeper ignores it", () => {
  test.each([
    [{ extraConfig: { "jute.maxbuffer": "4194304" } }, "move it to `javaOpts` as -Djute.maxbuffer"],
    [{ extraConfig: { "zookeeper.forceSync": "no" } }, "move it to `javaOpts` as -Dzookeeper.forceSync"],
    [{ javaOpts: ["-Dzookeeper.minSessionTimeout=1000"] }, "move it to `extraConfig` as minSessionTimeout"],
    [{ javaOpts: ["-Dzookeeper.jute.maxbuffer=4194304"] }, "write -Djute.maxbuffer"],
    [{ javaOpts: ["-Djute.maxbuffer=4M"] }, "a number of bytes without a unit"],
  ])("is an error: %j", (props, message) => {
    expect(() => ensemble(props)).toThrow(message);
  });

  test.each([
    ["jute.maxbuffer=4194304", "move it to `javaOpts` as -Djute.maxbuffer"],
    ["admin.enableServer=true", "remove the line, and use fourLetterWordWhitelist"],
  ])("gets advice that works for %s in a file", (line, advice) => {
    expect(ensemble({ configFile: savedFile("zoo.cfg", line) }).warnings).toEqual([expect.stringContaining(advice)]);
  });
});
