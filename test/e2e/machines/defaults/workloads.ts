import { eventually } from "../../../support/eventually";
import { Bench } from "../../../support/machine";
import { JOB_LOG } from "./programs";

export const AGENT = "agents-0001";

/** Asks each Traefik for the application. Returns the distinct answers. */
export async function usersOfApplication({ machines }: Bench): Promise<string[]> {
  const traefiks = machines.filter(({ hostname }) => hostname.startsWith("traefik-"));
  const answers = traefiks.map((each) =>
    eventually(120, () => each.run(`curl -fsS -H 'Host: hello.marathon' ${each.privateIp}`)),
  );
  return [...new Set(await Promise.all(answers))].map((answer) => answer.trim());
}

/** Waits for the next run of the job. */
export async function userOfNextJob(bench: Bench): Promise<string> {
  const agent = bench.machine(AGENT);
  await agent.run(`rm -f ${JOB_LOG}`);
  return (await eventually(300, () => agent.run(`grep -m 1 . ${JOB_LOG}`))).trim();
}
