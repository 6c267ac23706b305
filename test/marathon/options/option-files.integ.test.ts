import * as fc from "fast-check";
import { CATALOGUE } from "../../../lib/marathon/options/option-catalogue";
import { confDirectory } from "../../../lib/marathon/options/option-files";
import { MarathonOption } from "../../../lib/marathon/options/resolve-options";
import { describeUnless } from "../../support/describe-unless";
import { missingSystemdReader, readBySystemd, sourcedByBash } from "../../support/formats/environment-file";
import { anyText } from "../../support/inputs/text";
import { Arguments, byConfDirectory, byMarathonItself, byName, bySplittingScript } from "./launchers";
import { attempt } from "./option-files.fixtures";

const NAMES = CATALOGUE.map(({ name }) => name).filter((name) => /^(?!app)[a-z_]+$/.test(name));

/** Values that at least one version supports. */
const value = anyText.filter(
  (text) => text === text.trim() && text !== "" && !text.startsWith("-") && !/[\r\n\p{Cc}\p{Surrogate}\p{NChar}]/u.test(text),
);

const someOptions: fc.Arbitrary<MarathonOption[]> = fc
  .uniqueArray(fc.tuple(fc.constantFrom(...NAMES), fc.option(value, { nil: undefined })), {
    selector: ([name]) => name,
    maxLength: 6,
  })
  .map((pairs) => pairs.map(([name, text]) => (text === undefined ? { name } : { name, value: text })));

const wanted = (options: readonly MarathonOption[]): Arguments =>
  options.map(({ name, value: text }): [string, string?] => (text === undefined ? [name] : [name, text])).sort(byName);

/** How each version reads options. */
const LAUNCHERS: ReadonlyArray<readonly [string, string, (text: string) => Arguments]> = [
  ["sourcedFile", "1.3.5", (text) => bySplittingScript(sourcedByBash(text), "every")],
  ["sourcedFile", "1.4.13", (text) => bySplittingScript(sourcedByBash(text), "every")],
  ["environmentFile", "1.5.8", (text) => bySplittingScript(readBySystemd(text), "every")],
  ["environmentFile", "1.5.9", (text) => bySplittingScript(readBySystemd(text), "first")],
  ["environmentFile", "1.5.10", (text) => byMarathonItself(readBySystemd(text))],
  ["environmentFile", "1.6.322", (text) => bySplittingScript(readBySystemd(text), "every")],
  ["environmentFile", "1.6.392", (text) => bySplittingScript(readBySystemd(text), "every")],
  ["environmentFile", "1.6.486", (text) => bySplittingScript(readBySystemd(text), "first")],
  ["environmentFile", "1.6.496", (text) => bySplittingScript(readBySystemd(text), "first")],
  ["environmentFile", "1.6.535", (text) => byMarathonItself(readBySystemd(text))],
  ["environmentFile", "1.11.24", (text) => byMarathonItself(readBySystemd(text))],
];

describeUnless(missingSystemdReader, "files of variables", () => {
  test.each(LAUNCHERS)("%s of Marathon %s: preserves options", async (_form, version, launch) => {
    await fc.assert(
      fc.property(someOptions, (options) => {
        const possible = options.filter((option) => typeof attempt(version, [option]) === "string");
        expect(launch(attempt(version, possible) as string)).toEqual(wanted(possible));
      }),
      { numRuns: 2 },
    );
  });

  /** Options that at least one version breaks. */
  const AWKWARD: readonly MarathonOption[] = [
    { name: "reporter_datadog", value: "udp://localhost:8125?prefix=m" },
    { name: "http_realm", value: "a b" },
    { name: "sentry_tags", value: "a\tb" },
    { name: "mesos_role", value: "*" },
    { name: "mesos_user", value: "l?b" },
    { name: "executor", value: "[l]ib" },
    { name: "env_vars_prefix", value: "MARATHON_" },
    { name: "marathon_store_timeout", value: "5" },
  ];

  test.each(LAUNCHERS)("%s of Marathon %s: rejects only options that it would break", (_form, version, launch) => {
    const arrived = launch(attempt("1.11.24", AWKWARD) as string).map((option) => JSON.stringify(option));
    const lost = AWKWARD.filter((option) => !arrived.includes(JSON.stringify(wanted([option])[0])));
    expect(AWKWARD.filter((option) => typeof attempt(version, [option]) !== "string")).toEqual(lost);
  });

  test("contain other variables", () => {
    const text = attempt("1.11.24", [{ name: "disable_ha" }]) as string;
    const expected = { JAVA_OPTS: "-Xmx512m -Xms512m", LIBPROCESS_IP: "10.0.0.7", MARATHON_DISABLE_HA: "" };
    expect(readBySystemd(text)).toEqual(expected);
    expect(sourcedByBash(text)).toEqual(expected);
  });

  test("the directory of packages before 1.5 preserves options", async () => {
    await fc.assert(
      fc.property(someOptions, (options) => {
        expect(byConfDirectory(confDirectory("Test", "1.4.13", options))).toEqual(wanted(options));
      }),
      { numRuns: 2 },
    );
  });
});
