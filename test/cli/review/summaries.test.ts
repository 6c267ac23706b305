import { platformJson } from "../../support/review/platform";
import { expectedSummary, recordedPlan, summaryOf } from "../../support/review/recorded-plans";
import { FIRST, ScenarioName, SCENARIOS } from "../../support/review/scenarios";

test.each(Object.keys(SCENARIOS) as ScenarioName[])("summarizes the recorded plan of %s", (name) => {
  expect(summaryOf(name, recordedPlan(name))).toBe(expectedSummary(name));
});

test("the recorded plans have the sentences of IMPACT that the library writes now, which review reads", () => {
  const sentencesIn = (json: object) => new Set(JSON.stringify(json).match(/(?<=")IMPACT: (a change|replaces) [^"]+/g));
  const recorded = sentencesIn(recordedPlan(FIRST));
  expect(recorded.size).toBeGreaterThan(20);
  expect(sentencesIn(platformJson())).toEqual(recorded);
});
