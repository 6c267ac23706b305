import { electionLines, postponedElectionLines, Stops } from "../../../cli/health/elections";

test.each<[string, Stops, string[]]>([
  ["nothing", { frameworks: ["Marathon"] }, []],
  ["a master that follows", { followers: ["Masters", "Marathon"], frameworks: ["Marathon"] }, []],
  ["a follower of ZooKeeper without frameworks", { followers: ["ZooKeeper"] }, []],
  [
    "the leading master without frameworks",
    { leaders: ["Masters"] },
    ["INTERRUPTION: The masters will have no leader during an election. Outside a release, tasks keep running."],
  ],
  [
    "Marathon's leader",
    { leaders: ["Marathon"], frameworks: ["Marathon", "Metronome"] },
    ["INTERRUPTION: Marathon will have no leader during an election. Outside a release, tasks keep running."],
  ],
  [
    "the leading master",
    { leaders: ["Masters"], frameworks: ["Marathon"] },
    [
      "INTERRUPTION: The masters and Marathon will have no leader during an election. Outside a release, tasks keep running.",
      "Marathon's leader exits whenever it loses the leading master, and starts again by itself.",
    ],
  ],
  [
    "a follower of ZooKeeper",
    { followers: ["ZooKeeper"], frameworks: ["Marathon"] },
    [
      "INTERRUPTION: Marathon may have no leader during an election. Outside a release, tasks keep running.",
      "Marathon's leader exits whenever it loses its connection to ZooKeeper, and starts again by itself.",
    ],
  ],
  [
    "ZooKeeper's leader and any master",
    { leaders: ["ZooKeeper"], members: ["Masters"], frameworks: ["Metronome", "Marathon", "Marathon"] },
    [
      "INTERRUPTION: ZooKeeper, Marathon, and Metronome will have no leader during an election, and the masters may have none. Outside a release, tasks keep running.",
      "The leader of Marathon or Metronome exits whenever it loses its connection to ZooKeeper or the leading master, and starts again by itself.",
    ],
  ],
])("the elections after a stop of %s", (_, stops, lines) => {
  expect(electionLines(stops)).toEqual(lines);
});

test("an election must wait if a majority stops", () => {
  expect(postponedElectionLines({ leaders: ["Masters"], frameworks: ["Marathon"] }, "you deploy the stack")[0]).toBe(
    "INTERRUPTION: The masters and Marathon will have no leader until you deploy the stack, and will then hold an election.",
  );
});
