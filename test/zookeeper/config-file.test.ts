import { Duration } from "../../lib";
import { savedFile } from "../support/inputs/user-files";
import { ensemble } from "./zoo-cfg";

test("a file gives the result of the typed properties", () => {
  const lines = [
    "\uFEFF! a",
    " tick\\u0054ime = +3000 ",
    "# A comment does not continue: \\",
    "clientPort: 2182",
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

test("a key without a property is sent to extraConfig", () => {
  expect(ensemble({ configFile: savedFile("zoo.cfg", "globalOutstandingLimit=500") }).warnings).toEqual([
    expect.stringContaining(
      "globalOutstandingLimit is not used, because no property has this key of zoo.cfg; move it to `extraConfig`",
    ),
  ]);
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
  ["ticktime=3000", "line 1] ZooKeeper ignores ticktime, because its keys are case-sensitive; write tickTime"],
  ['tickTime="3000"', "line 1] tickTime must be a whole number without a unit, quotes, or a comment"],
  ["tickTime=3000 # ms", "line 1] tickTime must be a whole number without a unit, quotes, or a comment"],
  ["4lw.commands.whitelist=srvr stat", "4lw.commands.whitelist must be a four-letter command"],
  ["dataDir=C:\\users", "zoo.cfg: \\u must be followed by four hexadecimal digits; write a backslash as \\\\"],
  ["initLimit=0", "initLimit must be a whole number from 1"],
])("rejects %j", (content, message) => {
  expect(() => ensemble({ configFile: savedFile("zoo.cfg", content) })).toThrow(message);
});
