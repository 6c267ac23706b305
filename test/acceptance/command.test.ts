import { readFileSync } from "fs";
import { join } from "path";
import { CHECKS } from "../../scripts/acceptance-app/checks";
import { acceptanceCommand, optionsOf } from "../../scripts/acceptance-app/command";
import { cleanUpCommand } from "../../scripts/acceptance-app/options";
import { ACCOUNT, RUN } from "./fake-context";

const page = (name: string) => readFileSync(join(__dirname, "../../docs", name), "utf8");
const GUIDE = page("acceptance.md") + page("development/acceptance.md");

function parse(line: string) {
  const command = acceptanceCommand()
    .exitOverride()
    .configureOutput({ writeErr() {} });
  command.parse(line.split(" ").slice(1), { from: "user" });
  return optionsOf(command.args[0], command.opts());
}

test.each([
  ["--yes", "missing required argument 'account'"],
  ["12345", "12 digits"],
  [`${ACCOUNT} --region eu-west-1 --clean-up run-`, "the ID that the run has printed"],
  [`${ACCOUNT} --clean-up ${RUN}`, "--clean-up needs --region"],
  [`${ACCOUNT} --role arn:aws:iam::210987654321:role/other`, "--role must be in the account"],
  [`${ACCOUNT} --debian`, 'need the account "local"'],
  [`local --role arn:aws:iam::${ACCOUNT}:role/test`, "needs a real account"],
  ["local --time-limit 0", "from 1 to 999"],
  ["local --only rebot", "Allowed choices"],
])("refuses %s", (args, message) => {
  expect(() => parse(`scripts/acceptance ${args}`)).toThrow(message);
});

test.each(GUIDE.match(/^scripts\/acceptance .*/gm) ?? [])("accepts %s, and prints a command that cleans up after it", (line) => {
  const options = parse(line);
  const { run, account, region, isLocal } = options;
  expect(parse(cleanUpCommand(options))).toMatchObject({ run, account, region, isLocal });
});

test("the guide describes each check", () => {
  const firstCells = GUIDE.match(/^\| `[^|]+/gm)?.join() ?? "";
  expect(firstCells.match(/[\w-]+/g)?.sort()).toEqual(CHECKS.map(({ name }) => name).sort());
});

test("each check comes after those that it depends on", () => {
  const early = CHECKS.filter(({ needs, blockedBy }, index) =>
    [needs, blockedBy].some((each) => each && !CHECKS.slice(0, index).includes(each)),
  );
  expect(early).toEqual([]);
});

test("the role's second policy has only permissions that the manual lists for its commands", () => {
  const rows =
    page("account.md")
      .match(/^\| `(check|create-secrets|logs)`.*/gm)
      ?.join() ?? "";
  const actions: string[] = JSON.parse(page("acceptance-policy.json")).Statement.flatMap(
    ({ Action }: { Action: string }) => Action,
  );
  expect(actions.filter((action) => !rows.includes(`${action.split(":")[1]}\``))).toEqual([]);
});
