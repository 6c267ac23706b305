import { asJson, asMarkdown, asText } from "../../../cli/commands/review/output/formats";
import { layoutOf } from "../../../cli/commands/review/output/layout";
import { Review } from "../../../cli/commands/review/review";
import { hostList, say, Step } from "../../../cli/commands/review/steps/step";
import { fileTriggers } from "../../../lib/machine/files/file-triggers";
import { SECRET } from "../../support/review/platform";
import { EditedPlan, NODE, Triggers, WEB } from "./edited-plan";

const textOf = (review: Review, isFull = false) => asText(layoutOf(review, isFull));
const allFormats = (review: Review) => [textOf(review, true), asMarkdown(layoutOf(review, true)), asJson([review])].join("\n");

function withFile(before: string, after: string): Review {
  return new EditedPlan().rerun(NODE, (triggers) => {
    Object.assign(triggers.before, fileTriggers([{ path: "/etc/own", content: before }]));
    Object.assign(triggers.after, fileTriggers([{ path: "/etc/own", content: after }]));
  }).review;
}

describe("secrets", () => {
  test.each(["a first deployment", "a sensitive value", "removed pools, hosts, and an application"] as const)(
    "no format has the sensitive values in the plan of %s",
    (name) => {
      const plan = new EditedPlan(name);
      expect(JSON.stringify(plan.json)).toContain(SECRET);
      expect(allFormats(plan.review)).not.toMatch(new RegExp(`${SECRET}|swordfish`));
    },
  );

  test.each<[string, RegExp, (triggers: Triggers) => unknown]>([
    [
      "/etc/own",
      NODE,
      ({ before, after, sensitive }) => [
        (before["/etc/own"] = SECRET),
        (after["/etc/own"] = "new"),
        (sensitive["/etc/own"] = true),
      ],
    ],
    ["/etc/own", NODE, ({ after }) => Object.assign(after, { "/etc/own": SECRET, "mode of /etc/own": "0640" })],
    ["/etc/own", NODE, ({ after }) => (after["/etc/own"] = `-----BEGIN PRIVATE KEY-----\n${SECRET}\n`)],
    ["/etc/own", NODE, ({ after }) => (after["/etc/own"] = `AAAAAAAAAAAA${SECRET}=`)],
    ["/etc/own", NODE, ({ after }) => (after["/etc/own"] = `db.password = ${SECRET}\nurl=https://ada:${SECRET}@example.com\n`)],
    ["/etc/password", NODE, ({ after }) => (after["/etc/password"] = SECRET)],
    ["env.DSN", WEB, ({ after }) => (after.env = JSON.stringify({ DSN: SECRET }))],
    ["args", WEB, ({ after }) => (after.args = JSON.stringify(["--password", SECRET]))],
    ["labels.apiKey", WEB, ({ after }) => (after.labels = JSON.stringify({ apiKey: SECRET }))],
    [
      "parameters[0].env",
      WEB,
      ({ after }) => (after.container = JSON.stringify({ parameters: [{ key: "env", value: `A=${SECRET}` }] })),
    ],
  ])("names %s, but not its value (%#)", (name, address, edit) => {
    const all = allFormats(new EditedPlan().rerun(address, edit).review);
    expect(all).toContain(name);
    expect(all).not.toContain(SECRET);
  });

  test.each([
    ["password = correct horse VALUE", "password = (secret)"],
    ["serve --token=correct VALUE --port 1", "serve --token=(secret) --port 1"],
    ["postgres://ada:ab/VALUE@db/x", "postgres://(secret)@db/x"],
    ["DB_PASS=VALUE", "DB_PASS=(secret)"],
    ["requirepass VALUE", "requirepass (secret)"],
    ["password: |\n  first\n\n  VALUE\nport: 1", "  (secret)"],
    ["users:\n  - token:\n      VALUE", "      (secret)"],
    ["serve --password \\\nVALUE", "(secret)"],
    ["- password: >-\n    a\n  name: VALUE", "  name: new"],
    ["bypass=VALUE", "bypass=new"],
    ["https://example.com/@VALUE", "https://example.com/@new"],
  ])("shows a change of %j as %j", (text, shown) => {
    const [{ differences }] = withFile(text.replace("VALUE", "old"), text.replace("VALUE", "new")).steps;
    expect(differences?.[0].lines).toEqual([`- ${shown.replace("new", "old")}`, `+ ${shown}`]);
  });

  test("hides a value whose key is in a different part of a long file", () => {
    const text = `password: |\n${Array.from({ length: 5000 }, (_, index) => `  line ${index}\n`).join("")}`;
    expect(allFormats(withFile(text, text.replace("line 4000", SECRET)))).not.toContain(SECRET);
  });

  test("other resources have no values", () => {
    const { review } = new EditedPlan().add("aws_db_instance.main", { actions: ["update"], after: { password: SECRET } });
    expect(textOf(review)).toContain("update aws_db_instance.main: password");
    expect(allFormats(review)).not.toContain(SECRET);
  });

  test("hides a quoted value that starts in a different part of a long file", () => {
    const text = `PASSWORD="\n${Array.from({ length: 5000 }, (_, index) => `line ${index}\n`).join("")}"\n`;
    expect(allFormats(withFile(text, text.replace("line 4000", SECRET)))).not.toContain(SECRET);
  });
});

test("the stack's text stays text in Markdown, and cannot control a terminal", () => {
  const TEXT = "`<b> @team\x1b[2J\n# a";
  const plan = new EditedPlan().rerun(NODE, ({ after }) =>
    Object.assign(after, { "/etc/own": "```\n<b>\n", [`service ${TEXT}`]: "started" }),
  );
  const review = { ...plan.review, name: "[a](b)", warnings: [TEXT] };
  const shown = "`<b> @team\\x1b[2J\\x0a# a";
  expect(asMarkdown(layoutOf(review, true)).split("\n\n")).toEqual([
    "### `[a](b)`: no loss of tasks or data.",
    `**1.** Update \`node-1\`: start \`\` ${shown} \`\`.`,
    ["````diff", "+ /etc/own", "+   ```", "+   <b>", `+ service ${shown}: started`, "````"].join("\n"),
    `**WARNING:** \`\` ${shown} \`\``,
  ]);
  expect(allFormats(review)).not.toContain("\x1b");
});

describe("changed lines", () => {
  const numbered = (count: number, word: string) => Array.from({ length: count }, (_, index) => `${word} ${index}\n`).join("");

  test("of a long file come from all its parts", () => {
    const text = numbered(5000, "setting");
    const [{ differences }] = withFile(text, text.replace("setting 77\n", "edited\n")).steps;
    expect(differences).toEqual([{ name: "/etc/own", change: "changed", lines: ["- setting 77", "+ edited"] }]);
  });

  test("can also be moved ones", () => {
    expect(textOf(withFile("allow\ndeny\n", "deny\nallow\n"))).toContain("~ /etc/own (lines have a new order)");
  });

  test("show the end of a long line, if that differs", () => {
    const start = "word ".repeat(100);
    expect(textOf(withFile(`${start}old`, `${start}new`))).toMatch(/^ +- +\.\.\.[word ]{30}old\n +\+ +\.\.\.[word ]{30}new$/m);
  });

  test("fit on a screen, unless the user wants all", () => {
    const review = withFile(numbered(100, "old"), numbered(100, "new"));
    expect(textOf(review)).toMatch(/old 5\n +\+ +new 0\n[^]*new 5\n +\(--full shows 188 more lines\)$/);
    expect(textOf(review, true)).toContain("new 99");
  });
});

test("a screen omits harmless steps, but none with a risk", () => {
  const steps = Array.from({ length: 500 }, (_, position): Step => ({
    action: "deploy",
    text: say`Deploy ${position}.`,
    position,
  }));
  const lines = textOf({ ...new EditedPlan().review, steps: [...steps, { ...steps[0], risks: ["loses data"] }] }).split("\n");
  expect(lines.length).toBeLessThanOrEqual(40);
  expect(lines.slice(-2)).toEqual(["501. LOSES DATA: Deploy 0.", "470 more steps lose no tasks or data; --full lists them."]);
});

test("a list of machines does not grow with a pool", () => {
  const names = Array.from({ length: 9999 }, (_, index) => `agents-${String(index + 1).padStart(4, "0")}`);
  expect(hostList(names)).toBe("agents-0001..agents-9999");
  expect(hostList(names.filter((_, index) => index % 2 === 0))).toBe(
    "agents-0001, agents-0003, agents-0005, ... (5000 machines)",
  );
});
