import { readdirSync, readFileSync } from "fs";
import { join } from "path";
import { Synthesized } from "../support/cluster";
import { arn, Call, isAllowed, wrongDecisions } from "./evaluator";
import { STACKS } from "./stacks";

const ROOT = join(__dirname, "../..");
const read = (file: string) => readFileSync(join(ROOT, file), "utf8");

test("the manual's policy for Systems Manager reaches the machines of the README's platform, and no others", async () => {
  const [, json = ""] = /```json\n([^`]*ssm:SendCommand[^`]*)```/.exec(read("docs/machines.md")) ?? [];
  const stack = Synthesized.of(STACKS.README());
  const names = [
    ...Object.values(stack.resources("aws_instance")).map(({ tags }) =>
      (tags as { Name: string }).Name.replace("${each.key}", "agents-0001"),
    ),
    ...Object.values(stack.resources("aws_autoscaling_group")).map(
      (group) => /"Name" = "([^"]+)"/.exec(JSON.stringify(group).replaceAll('\\"', '"'))?.[1] ?? "",
    ),
  ];
  expect(names.map((name) => name.split(".")[0])).toEqual(expect.arrayContaining(["nodes-1", "agents-0001", "spot"]));
  const send = (name: string): Call => ["ssm:SendCommand", arn("ec2", "instance/i-1"), { "ssm:resourceTag/Name": name }];
  // The evaluator knows no documents without an account, such as AWS-RunShellScript.
  const allowed: Call[] = [...names.map(send), ["ssm:GetCommandInvocation", "*"], ["ssm:CancelCommand", "*"]];
  const denied: Call[] = [
    send("database.example.internal"),
    ["ssm:SendCommand", arn("ec2", "instance/i-1")],
    ["ssm:SendCommand", arn("ssm", "document/Own")],
    ["ssm:StartSession", arn("ec2", "instance/i-1")],
  ];
  expect(await wrongDecisions([JSON.parse(json)], { allowed, denied })).toEqual([]);
});

describe("the manual's table of permissions", () => {
  const [, table = ""] = /^## Permissions\n([^]*?)^## /m.exec(read("docs/company.md")) ?? [];
  let service = "";
  // An action without a prefix has the service of the previous one.
  const actions = [...table.matchAll(/^\|.*?\|(.*)\|$/gm)]
    .flatMap(([, cell]) => [...cell.matchAll(/`(?:([a-z0-9]+):)?([A-Z*][\w*]*)`/g)])
    .map(([, prefix, name]) => `${(service = prefix ?? service)}:${name}`);
  const policy = { Version: "2012-10-17", Statement: [{ Effect: "Allow", Action: actions, Resource: "*" }] };

  test("has only actions that exist", async () => {
    const exact = actions.filter((action) => !action.includes("*"));
    expect(exact.length).toBeGreaterThan(30);
    expect(await wrongDecisions([policy], { allowed: exact.map((action): Call => [action, "*"]) })).toEqual([]);
  });

  test("allows the calls of the commands and steps", async () => {
    const sources = (folder: string) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
        .filter((file) => /\.(ts|sh)$/.test(file))
        .map((file) => read(join(folder, file)));
    const operation = String.raw`(?:describe|get|put|delete|create|terminate|start|cancel|complete|update|resume|run|send)-[a-z-]+`;
    const call = new RegExp(String.raw`\b(ec2|ssm|auto_?scaling|secretsmanager)(?:", "|\("| )(${operation})`, "g");
    const calls = [...[...sources("lib/cli"), ...sources("programs/local")].join("\n").matchAll(call)].map(
      ([, prefix, name]) => `${prefix.replace("_", "")}:${name.replace(/(?:^|-)(.)/g, (_, letter) => letter.toUpperCase())}`,
    );
    expect(calls).toEqual(expect.arrayContaining(["ec2:DeleteTags", "ec2:RunInstances", "autoscaling:StartInstanceRefresh"]));
    const missing: string[] = [];
    for (const action of new Set(calls)) {
      missing.push(...((await isAllowed([policy], [action, "*"])) ? [] : [action]));
    }
    expect(missing).toEqual([]);
  });
});

test("the evaluator, which has the AGPL, is only a development tool", () => {
  const { packages } = JSON.parse(read("package-lock.json")) as { packages: Record<string, { dev?: boolean }> };
  const locked = Object.entries(packages).filter(([path]) => path.includes("@cloud-copilot/"));
  expect(locked.map(([, { dev }]) => dev)).toEqual([true, true, true, true]);
  // The bundle takes whatever the library imports.
  const files = readdirSync(join(ROOT, "lib"), { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  expect(files.filter((file) => read(join("lib", file)).includes("@cloud-copilot"))).toEqual([]);
});
