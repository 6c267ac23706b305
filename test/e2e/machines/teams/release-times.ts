import { shellQuote } from "../../../../lib/machine/files/formats";
import { LAST_MASTER, Platform, withMarathon } from "./platform";
import { SeparateStack, server, TeamProject } from "./team-project";

/** Marathon adds these to a definition. */
const STATUS_FIELD = /^(version|tasks|deployments$|lastTaskFailure$)/;

/** The milliseconds of whole applies. Both stacks take turns to replace the instances of one application. */
export async function releasesByTurns(platform: Platform, rounds: number): Promise<{ ours: number[]; byHand: number[] }> {
  const team = new TeamProject(platform);
  const plain = new SeparateStack(platform, "by-hand");
  const [ours, byHand]: number[][] = [[], []];
  await team.deploy(server("before the benchmark"));

  for (let round = 0; round < rounds; round++) {
    await plain.write(await handWrittenStack(platform, `by hand ${Date.now()}`));
    byHand.push(await timeToApply(plain));

    await team.declare(server(`of the team ${Date.now()}`));
    ours.push(await timeToApply(team.stack));
  }
  return { ours, byHand };
}

async function timeToApply(stack: SeparateStack): Promise<number> {
  const start = performance.now();
  await stack.apply();
  return performance.now() - start;
}

async function handWrittenStack(platform: Platform, release: string) {
  const [running] = (await platform.applications()).filter(({ id }) => id === "/shop/web");
  const fields = Object.entries(running).filter(([name]) => !STATUS_FIELD.test(name));
  const definition = JSON.stringify({ ...Object.fromEntries(fields), env: { ...(running.env as object), RELEASE: release } });

  const script = [
    `marathon /v2/apps/shop/web -X PUT -d ${shellQuote(definition)}`,
    'while :; do open=$(marathon /v2/deployments); [ "$open" != "[]" ] || break; sleep 1; done',
  ].join("\n");
  const command = `ssh ubuntu@${LAST_MASTER} ${shellQuote(withMarathon(script))}`;
  const web = { triggers: { release }, provisioner: [{ "local-exec": { command } }] };
  return { provider: { null: [{}] }, resource: { null_resource: { web } } };
}
