import { Unanswered } from "../../scripts/acceptance-app/checks/check";
import { laterPool, roleRenewal, taskNeeds, taskRoles } from "../../scripts/acceptance-app/checks/needs";
import { Report, SEARCH_CREDENTIALS } from "../../scripts/acceptance-app/shop-reports";
import { ACCOUNT, fakeContext, RUN } from "./fake-context";

const REFUSAL = "botocore.exceptions.CredentialRetrievalError: Received non 200 response 403 from container metadata";
const SEARCHES = ["found", "nothing", "CredentialRetrievalError: Read timeout", REFUSAL, REFUSAL];

const callerOf = (name: string) => `arn:aws:sts::${ACCOUNT}:assumed-role/Cluster-${name}-2027/i-later`;

function contextWith({ report = {} as Partial<Report>, searches = SEARCHES, agent = "i-later", message = "started shop.1" }) {
  async function run(_: string, script: string): Promise<string> {
    const server = String(/(?<=http:\/\/)\w+/.exec(script));
    const good = { task: `${server}.1`, seconds: 5000, caller: callerOf(server), greeting: `Hello, ${server}` };
    return script === SEARCH_CREDENTIALS ? searches.join("\n") : JSON.stringify({ ...good, ...report });
  }

  return fakeContext({
    aws: { "ecr create-repository": {}, "logs filter-log-events": { events: [{ message }] } },
    project: { run: async () => "", settings: { run: RUN, account: ACCOUNT, region: "eu-west-1" } },
    machines: { run, named: async () => [{ id: agent }] },
  });
}

test("task-needs requires each server's own role and object", async () => {
  const run = (report: Partial<Report>) => taskNeeds.run(contextWith({ report }));
  await expect(run({})).resolves.toContain("their own roles");
  await expect(run({ caller: callerOf("shop") })).rejects.toThrow("/billing has a foreign role");
  await expect(run({ greeting: "Hello, shop" })).rejects.toThrow("/billing lacks");
  await expect(run({ greeting: undefined })).rejects.toThrow("timed out");
});

test("task-roles passes if the agent refuses foreign roles", async () => {
  await expect(taskRoles.run(contextWith({}))).resolves.toContain("its own role");
});

test.each([
  [0, "nothing"],
  [1, "found"],
  [2, "found"],
  [3, "found"],
  [3, "CredentialRetrievalError: Connect timeout"],
  [4, "found"],
])("task-roles fails if search %d ends with %s", async (position, result) => {
  const searches = SEARCHES.map((each, index) => (index === position ? result : each));
  await expect(taskRoles.run(contextWith({ searches }))).rejects.toThrow(result);
});

test("later-pool requires the new agent, and the earlier output", async () => {
  await expect(laterPool.run(contextWith({}))).resolves.toContain("added later");
  await expect(laterPool.run(contextWith({ agent: "i-other" }))).rejects.toThrow("do not run on later-0001");
  await expect(laterPool.run(contextWith({ message: "started shop.2" }))).rejects.toThrow("lacks the output of shop.1");
});

test("role-renewal has no answer while the first credentials may be valid", async () => {
  await expect(roleRenewal.run(contextWith({}))).resolves.toContain("after 83 minutes");
  await expect(roleRenewal.run(contextWith({ report: { seconds: 3500 } }))).rejects.toThrow(Unanswered);
});
