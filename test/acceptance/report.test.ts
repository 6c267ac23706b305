import { Redaction } from "../../scripts/acceptance-app/redaction";
import { reportText } from "../../scripts/acceptance-app/report";
import { ACCOUNT, fakeContext } from "./fake-context";

const PASSWORD = "f3a9c1d2e4b5a6978877";

async function reportOf(text: string, detail = text): Promise<string> {
  const redaction = new Redaction(ACCOUNT);
  await redaction.learnSecrets(fakeContext({ aws: { "ssm get-parameters-by-path": { Parameters: [{ Value: PASSWORD }] } } }));
  const requests = { sent: 300, failed: 2, lastFailures: [] };
  const failure = {
    name: "reboot",
    outcome: "failed",
    seconds: 119.7,
    requests,
    detail,
    logs: [{ title: "Log", text }],
  } as const;
  return reportText(
    { heading: "## Run", results: [failure, { name: "replace", outcome: "not run", detail: "late" }], left: [] },
    redaction,
  );
}

test("has a row for each check, and keeps text from breaking the table or the log", async () => {
  expect(await reportOf("```\n# title", "a | b\nc")).toBe(`## Run

| check   | time | outcome    | failed requests | details |
| ------- | ---- | ---------- | --------------- | ------- |
| reboot  | 2:00 | **failed** | 2 of 300        | a \\| b c |
| replace |      | not run    |                 | late |

0 passed, 1 failed, 0 unanswered, 1 not run.

Nothing of this run is left.

### reboot

Log:

    \`\`\`
    # title
`);
});

test.each([
  ["the account", `bucket-${ACCOUNT}-eu`, "123456"],
  ["the account across two lines", "arn:aws:iam::1234567\n   │ 89012:role/x", "89012"],
  ["a different account", "arn:aws:organizations::210987654321:policy", "210987"],
  ["the caller's name", `arn:aws:sts::${ACCOUNT}:assumed-role/Admin/someone@example.com is not authorized`, "someone"],
  ["an access key", "ASIAABCDEFGHIJKLMNOP", "ABCDEF"],
  ["an encoded refusal", "Encoded authorization failure message: abc-DEF_123", "DEF_"],
  ["a password without a name", `logging in with ${PASSWORD}`, "f3a9c1"],
  ["a password at the cut of a long line", `${"x ".repeat(245)}${PASSWORD}`, "f3a9c1"],
])("hides %s", async (_, text, part) => {
  expect(await reportOf(text)).not.toContain(part);
});

test("hides an unknown password in a log", async () => {
  expect(await reportOf("--zk=zk://mesos:hunter2@voter-1 password=hunter2", "failed")).not.toContain("hunter2");
});

test("does not call the account clean before the clean-up has ended", () => {
  expect(reportText({ heading: "", results: [] }, new Redaction(ACCOUNT))).toContain("The clean-up has not finished.");
});
