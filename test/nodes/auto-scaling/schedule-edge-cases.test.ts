import { AgentSchedule } from "../../../lib";
import { ref, Token } from "../../../lib/core/terraform";
import { resolveSchedules } from "../../../lib/nodes/auto-scaling/schedule-model";
import { casesOf, testValues } from "../../support/inputs/edge-cases";

const MORNING = { cron: "0 7 * * *" };

const resolve = (schedules: AgentSchedule[], timeZone?: string, min = 2) =>
  resolveSchedules("Stack/Agents", { min, max: 10 }, { schedules, timeZone });
const inEvening = (schedule: Partial<AgentSchedule>) => resolve([MORNING, { cron: "0 19 * * *", ...schedule }]);
const withCron = (cron: string) => resolve([{ cron }]);
const everyMinute = (length: number) =>
  Array.from({ length }, (_, index) => ({ cron: `${index % 60} ${Math.floor(index / 60)} * * *` }));
const { rejects } = casesOf(resolve);

testValues("timeZone", (timeZone) => resolve([MORNING], timeZone), {
  valid: ["UTC", "Etc/UTC", "Europe/Berlin"],
  invalid: ["US/Eastern", "Europe/Atlantis", "Europe/berlin"],
});
testValues("the pool's min", (minCapacity) => inEvening({ minCapacity }), { valid: [2], invalid: [1, 0] });
testValues("minCapacity", (minCapacity) => inEvening({ minCapacity }), { valid: [10], invalid: [11, -1, 1.5] });
testValues("maxCapacity", (maxCapacity) => inEvening({ minCapacity: 4, maxCapacity }), { valid: [4, 10], invalid: [3, 11] });
testValues("desiredCapacity", (desiredCapacity) => inEvening({ minCapacity: 4, maxCapacity: 6, desiredCapacity }), {
  valid: [4, 6],
  invalid: [3, 7],
});
testValues("the number of fields", withCron, {
  valid: [" 0  7 * * * "],
  invalid: ["0 7 * *", "0 7 * * * 2030", Token.asString(ref("var.cron"))],
});
testValues("the extensions of cron", withCron, {
  valid: ["*/15 * * * *", "10-40/15 * * * *"],
  invalid: ["0 7 L * *", "10/15 * * * *", "0 10/2 * * *"],
});
testValues("the kinds of days", withCron, { valid: ["0 7 1 * *", "0 7 * * MON"], invalid: ["0 7 1 * MON"] });
testValues("the day of the month", withCron, { valid: ["0 7 29 2 *"], invalid: ["0 7 30 2 *", "0 7 30-31 2 *"] });

rejects("too many schedules", everyMinute(126));
rejects("a time zone without schedules", [], "UTC");
rejects("two schedules in the same minute", [MORNING, { cron: "0 * * * *" }]);
rejects("a min that never applies", [{ ...MORNING, minCapacity: 3 }]);
rejects("a pool that is always empty", [{ ...MORNING, maxCapacity: 0 }], undefined, 0);
