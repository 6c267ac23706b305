import { execFileSync } from "node:child_process";
import { join } from "node:path";
import * as fc from "fast-check";
import * as ts from "typescript";
import { printStatement } from "../../../../cli/commands/adopt/project/code/print";
import { KEEP_VALUE } from "../../../../lib/workloads/definitions/kept-values";
import { amongFiles, filesIn, Generated, generated } from "./generated";
import { agent, application, inventory, machine, marathon, master, metronome, settingsOf } from "./inventories";

const ROOT = join(__dirname, "../../../..");

const TEXT = "a\"b'c`${var.x}%{if y}*/</b>\\[x](y)\u202e";
const TOKEN = "${TfToken[TOKEN.1]}";

const modules = {
  libraries: [
    { file: "/usr/lib/libfixed.so", modules: [{ name: "fixed", parameters: [{ key: "resources", value: "cpus:4" }] }] },
  ],
};
const resources = [
  {
    name: "disk",
    type: "SCALAR",
    scalar: { value: 2048 },
    role: "db",
    disk: { source: { type: "MOUNT", mount: { root: "/mnt/a" } } },
  },
];

const usual = inventory({
  master: master(
    { cluster: TEXT, new_flag: TEXT, offer_timeout: "2mins", user_token: TOKEN },
    { environment: settingsOf({ GLOG_v: "1" }) },
  ),
  agents: [
    agent({
      modules: JSON.stringify(modules),
      resource_estimator: "fixed",
      resources: JSON.stringify(resources),
      launcher: "posix",
    }),
    agent({ executor_environment_variables: `{"__proto__": "a", "B": ${JSON.stringify(TEXT)}}` }),
  ],
  frameworks: [
    marathon({ logstash: "tcp://logs:5000", logging_level: "warn", disable_ha: "true" }),
    metronome({ METRONOME_HISTORY_COUNT: "5" }),
  ],
  applications: [
    application("/web", { cmd: TEXT, labels: { a: TOKEN } }),
    application("/../../Web"),
    application("/we.b"),
    application("/we-b"),
  ],
  mesos: { weights: { [TEXT]: 2 }, quotas: [{ role: "db", guarantees: { mem: 1536, seats: 2 }, limits: {} }] },
});

const CLUSTER = {
  ...usual,
  machines: [...usual.machines, machine(`x${TEXT}\n# y`, 50, [agent({ hostname: "10.0.0.50" })])],
  notUnderstood: [{ machine: "master-1", text: "<script>\n# Heading \u001b[2J [link](https://example.com)" }],
};

const DANGER = {
  severity: "high",
  title: "Red\u001b[31m\nline.",
  machines: [],
  why: "`<code>` stays.",
  fix: "Fix <it>.",
} as const;

let project: Generated;

beforeAll(async () => {
  project = await generated(CLUSTER, [DANGER]);
});

test("any text is a string in TypeScript", async () => {
  const text = fc.oneof(
    fc.string({ unit: "binary" }),
    fc.string({ unit: fc.constantFrom(..."\\\"'`${}\n\u2028") }),
    fc.constant("__proto__"),
  );
  await fc.assert(
    fc.property(text, text, (key, value) => {
      const printed = printStatement("return ", Object.fromEntries([[key, [value]]]));
      expect(Object.entries(new Function(printed)())).toEqual([[key, [value]]]);
    }),
  );
});

test("text reaches the machines and Marathon unchanged, and Terraform sees no template in it", () => {
  expect(filesIn(project, "master-1", "/etc/mesos-master")).toMatchObject({ cluster: TEXT, new_flag: TEXT });
  expect(JSON.parse(project.files["applications/web.json"])).toMatchObject({ cmd: TEXT, labels: { a: KEEP_VALUE } });
  expect(JSON.stringify(project.stack.toTerraform())).not.toMatch(/[^$]\$\{var\.x|[^%]%\{if y/);
  expect(project.section("Do this first")).toMatch(
    /user_token=.* is dropped. It contains text that cdktf would take for a reference/,
  );
});

test("files have plain names that differ in more than their case", () => {
  const paths = Object.keys(project.files).filter((path) => path.includes("/"));
  expect(paths).toEqual(["web", "web-2", "we-b", "we-b-2"].map((name) => `applications/${name}.json`));
});

test("the report and the summary show text without its markup and control characters", () => {
  expect(project.section("Not understood")).toContain("\\<script> # Heading \\\\x1b\\[2J \\[link\\](https://example.com).");
  expect(project.section("Dangers")).toContain("`<code>` stays. Fix \\<it>.");
  expect(project.summary).toContain("Danger: Red line.\n");
  expect(Object.values(project.files).join()).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}]/u);
});

test("the project type-checks, and has the format of Prettier", () =>
  amongFiles(Object.entries(project.files), () => {
    const { compilerOptions } = JSON.parse(project.files["tsconfig.json"]);
    const paths = { "mesos-constructs": [join(ROOT, "lib/index.ts")], cdktf: [join(ROOT, "node_modules/cdktf/lib/index.d.ts")] };
    const given = {
      ...compilerOptions,
      paths,
      typeRoots: [join(ROOT, "node_modules/@types")],

      noUnusedLocals: true,
    };
    const { options } = ts.convertCompilerOptionsFromJson(given, process.cwd());
    const names = ["main.ts", "hosts.ts", "main.test.ts", "write-machines.ts"];
    const program = ts.createProgram(names, options);
    const errors = names.flatMap((name) => program.getSemanticDiagnostics(program.getSourceFile(name)));
    expect(errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, " "))).toEqual([]);
    execFileSync(join(ROOT, "node_modules/.bin/prettier"), ["--check", ...names], { cwd: process.cwd(), stdio: "pipe" });
  }));
