import { Duration } from "../../lib";
import { savedFile } from "../support/inputs/user-files";
import { ensemble } from "./zoo-cfg";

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
