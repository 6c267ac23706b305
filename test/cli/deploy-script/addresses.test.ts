import { addressLines } from "../../../cli/deploy-script/outputs";

/** An entry of cdktn's list of outputs. It indents only the first line of a JSON value. */
function entry(id: string, value: unknown): string {
  return `  ${id} = ${typeof value === "string" ? value : JSON.stringify(value, null, 2)}`;
}

const linesFor = (...entries: string[]) => addressLines(["prod", ...entries].join("\n").split("\n"));

test("lists each application with all of its addresses", () => {
  const urls = { "/shop": ["https://shop.example.com", "https://example.com"], "/api": ["https://api.example.com"] };
  expect(linesFor(entry("mesos-constructs-application_urls", urls))).toEqual([
    "/shop  https://shop.example.com https://example.com",
    "/api   https://api.example.com",
  ]);
});

test("names the address of a component after its construct", () => {
  const jenkins = `    ${entry("output", { url: "https://ci.example.com" })}`;
  expect(linesFor("  Cluster", "    Jenkins", jenkins, entry("bucket", "reports"))).toEqual([
    "Jenkins  https://ci.example.com",
    "bucket   reports",
  ]);
});

test("lists the user's outputs that fit on a line", () => {
  expect(linesFor(entry("my bucket", "reports"), `  ${entry("filter", "a = b")}`, entry("zones", []))).toEqual([
    "my bucket  reports",
    "filter     a = b",
    "zones      []",
  ]);
});

test.each([
  ["a sensitive value", entry("token", "<sensitive>")],
  ["a list", entry("zones", ["a", "b"])],
  ["a user's object with a url", entry("site", { url: "https://example.com" })],
  ["a component without a url", entry("output", { port: 80 })],
  ["a component's output that is not JSON", entry("output", "{\n  url\n}")],
  ["hidden addresses of applications", entry("mesos-constructs-application_urls", "<sensitive>")],
  ["a line of JSON that looks like an entry", '    "filter": "a = b"'],
  ["a line that is not indented", "Set retries = 3"],
])("omits %s", (_, text) => {
  expect(linesFor(text)).toEqual([]);
});

test.each([
  [15, []],
  [17, ["and 2 more"]],
])("lists 15 of %d outputs, and counts the rest", (count, rest) => {
  const names = Array.from({ length: count }, (_, index) => `queue${10 + index}`);
  const rows = names.slice(0, 15).map((name) => `${name}  ready`);
  expect(linesFor(...names.map((name) => entry(name, "ready")))).toEqual([...rows, ...rest]);
});
