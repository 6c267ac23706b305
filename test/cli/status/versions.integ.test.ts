import * as fc from "fast-check";
import { compareDebian, compareRpm, matchesPattern } from "../../../cli/software/versions";
import { describeUnless } from "../../support/describe-unless";
import { sample } from "../../support/sample";
import { missingTools, output } from "../../support/tools";

const part = fc.string({ unit: fc.constantFrom("0", "1", "9", "10", ".", "a", "Z", "+", "~"), maxLength: 4 });
const versions = fc.tuple(fc.constantFrom("", "", "5:"), part, part).map(([epoch, a, b]) => `${epoch}1${a}-1${b}`);
const pairs = sample(fc.tuple(versions, versions), 300);

describeUnless(missingTools("dpkg", "rpm"), "the order of versions", () => {
  test("is that of dpkg", () => {
    const order =
      "o() { dpkg --compare-versions $1 lt $2 && echo -1 || { dpkg --compare-versions $1 gt $2; echo $((1 - $?)); }; }";
    const expected = output("sh", [], { input: [order, ...pairs.map(([a, b]) => `o ${a} ${b}`)].join("\n") });
    expect(pairs.map(([a, b]) => compareDebian(a, b)).join("\n")).toBe(expected.trim());
  });

  test("is that of rpm", () => {
    const expected = output("rpm", ["--eval", pairs.map(([a, b]) => `%{lua:print(rpm.vercmp("${a}", "${b}"))}`).join(" ")]);
    expect(pairs.map(([a, b]) => compareRpm(a, b)).join(" ")).toBe(expected.trim());
  });
});

test.each([
  ["1.11.0-0.9.0*", "1.11.0-0.9.0.ubuntu2404", true],
  ["1.*", "11.0", false],
  ["2.580.2", "2.580.21", false],
  ["1.0+b1", "1.0+b1", true],
  ["[12][!6].*", "25.0.5-1.el7", true],
  ["[12][!6].*", "26.1.4-1.el7", false],
])("the pattern %s matches %s: %s", (pattern, version, expected) => {
  expect(matchesPattern(pattern, version)).toBe(expected);
});
