import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Duration, ZooKeeperEnsemble, ZooKeeperEnsembleProps } from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { newNetwork, newStack, warnings } from "../support/cluster";
import { describeUnless } from "../support/describe-unless";
import { SAMPLES, savedFile } from "../support/user-files";

function ensemble(props: ZooKeeperEnsembleProps) {
  const stack = newStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), ...props });
  const file = SynthesizedCluster.fromStack(stack).machines[0].files.find(({ path }) => path.endsWith("/zoo.cfg"));
  return { lines: file?.content.split("\n") ?? [], warnings: warnings(stack) };
}

test("a file gives the result of the typed properties", () => {
  const lines = [
    "\uFEFF! a",
    ' TICKTIME = "3000"',
    "clientPort: 2182 # b",
    "autopurge.purgeInterval 2",
    "4lw.commands.whitelist=srvr,\\",
    "  stat",
  ];
  expect(ensemble({ configFile: savedFile("zoo.cfg", lines.join("\r\n")) })).toEqual(
    ensemble({
      tickTime: Duration.seconds(3),
      clientPort: 2182,
      autopurgePurgeInterval: Duration.hours(2),
      fourLetterWordWhitelist: ["srvr", "stat"],
    }),
  );
});

test("a property takes precedence, with a warning", () => {
  expect(ensemble({ configFile: savedFile("zoo.cfg", "initLimit=7"), initLimit: 8 })).toEqual({
    lines: expect.arrayContaining(["initLimit=8"]),
    warnings: [expect.stringContaining("line 1: initLimit is not used, because the property initLimit is set")],
  });
});

test.each([
  ["\ntickTime=2s", "line 2] tickTime must be a whole number without a unit"],
  ["tickTime=1\ntickTime=2", "line 2] tickTime is repeated"],
  ["initLimit=0", "initLimit must be a whole number from 1"],
])("rejects %j", (content, message) => {
  expect(() => ensemble({ configFile: savedFile("zoo.cfg", content) })).toThrow(message);
});

const FOLDER = join(SAMPLES, "zookeeper");

describeUnless(existsSync(FOLDER) ? [] : [FOLDER], "public files of ZooKeeper", () => {
  test("each setting is on the machines or in a warning", () => {
    for (const name of readdirSync(FOLDER)) {
      const configFile = join(FOLDER, name);
      const result = ensemble({ configFile });
      const unused = readFileSync(configFile, "utf8")
        .match(/^\w.*/gm)
        ?.filter((line) => !result.lines.includes(line));
      expect(result.warnings).toEqual(unused?.map((line) => expect.stringContaining(`${line.split("=")[0]} is not used`)));
    }
  });
});
