import { cdkCommand } from "../../lib/core/command";
import { cdkScripts } from "../../lib/core/project-scripts";
import { savedDirectory } from "../support/inputs/user-files";
import { inFolder } from "../support/projects/run-project";

const withScripts = (scripts: object) => ({ "package.json": JSON.stringify({ scripts }) });

function adviceAmong(files: Record<string, string>): string[] {
  return inFolder(savedDirectory(files), () => [cdkCommand("synth"), cdkCommand("deploy", "prod", "--terraform-parallelism=20")]);
}

test.each(["cdktn", "cdktf"] as const)("messages name the scripts of a new project with %s", (cdk) => {
  expect(adviceAmong(withScripts(cdkScripts(cdk)))).toEqual([
    "npm run synth",
    "npm run deploy -- prod --terraform-parallelism=20",
  ]);
});

test("messages name the scripts of a package.json with a byte order mark", () => {
  const content = `\uFEFF${JSON.stringify({ scripts: cdkScripts("cdktn") })}`;
  expect(adviceAmong({ "package.json": content })).toContain("npm run synth");
});

test.each([undefined, "cdktf deploy '*' --auto-approve"])("messages name the installed command if the script is %s", (deploy) => {
  expect(adviceAmong(withScripts({ ...cdkScripts("cdktf"), deploy }))).toContain(
    "npx cdktf deploy prod --terraform-parallelism=20",
  );
});

test.each<Record<string, string>>([{}, { "package.json": "{" }, { "package.json": "{}" }, withScripts({ synth: "make" })])(
  "messages name cdktn among the files %j",
  (files) => {
    expect(adviceAmong(files)).toEqual(["cdktn synth", "cdktn deploy prod --terraform-parallelism=20"]);
  },
);
