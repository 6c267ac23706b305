import { progressOf } from "../../../cli/commands/local/progress";

const SHOP = "prod  \u001b[1mnull_resource.shop (Cluster/Shop)";
const WAITING = [
  `${SHOP} (local-exec): /shop: 0 of 2 instances started`,
  `${SHOP} (local-exec): /shop: last failure (agent-1): manifest unknown`,
  ...Array(4).fill(`${SHOP} (local-exec): still waiting: /shop: 0 of 2 instances started`),
  `${SHOP} (local-exec): Executing: ["/bin/sh"]`,
  `${SHOP} (local-exec): local-exec: Executing: Suppressed by quiet=true`,
  `${SHOP}: Still creating... [3m0s elapsed]`,
  '      aws_instance.agents (Cluster/Agents)["1"]: Still creating... [10s elapsed]',
  '      aws_instance.agents (Cluster/Agents)["2"]: Creation complete after 11s',
];

test("shows why a step waits, even after many reminders", () => {
  expect(progressOf(WAITING.join("\n"), 20).split("\n")).toEqual([
    ": 1 resources are done, waiting for Cluster/Shop (20 s)",
    "  /shop: last failure (agent-1): manifest unknown",
    "  /shop: 0 of 2 instances started",
  ]);
});

test("forgets the reason of a finished step", () => {
  const log = [...WAITING, `${SHOP}: Creation complete after 4m`].join("\n");
  expect(progressOf(log, 20)).toBe(": 2 resources are done, waiting for Cluster/Agents (20 s)");
});

test("shows only the time for an empty log", () => {
  expect(progressOf("", 20)).toBe(" (20 s)");
});
