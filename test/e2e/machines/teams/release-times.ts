import { shellQuote } from "../../../../lib/machine/files/formats";
import { LAST_MASTER, Platform, withMarathon } from "./platform";
import { SeparateStack, server, TeamProject } from "./team-project";

/** Marathon adds these to a definition. */
const STATUS_FIELD = /^(version|tasks|deployments$|lastTaskFailure$)/;

/** The milliseconds of whole applies. */
interface ReleaseTimes {
  readonly ours: number[];
  readonly byHand: number[];
  /** A release that crashes, with its rollback. */
  readonly crashing: number[];
}

/** Both stacks take turns to replace the instances of one application. */
export async function releasesByTurns(platform: Platform, rounds: number): Promise<ReleaseTimes> {
  const team = new TeamProject(platform);
  const plain = new SeparateStack(platform, "by-hand");
  const [ours, byHand, crashing]: number[][] = [[], [], []];
  await team.deploy(server("before the benchmark"));

  for (let round = 0; round < rounds; round++) {
    await plain.write(await handWrittenStack(platform, `by hand ${Date.now()}`));
    byHand.push(await timeOf(plain.apply()));

    await team.declare(server(`of the team ${Date.now()}`));
    ours.push(await timeOf(team.stack.apply()));

    await team.declare({ ...server(`that crashes ${Date.now()}`), cmd: "exit 1" });
    crashing.push(await timeOf(expect(team.stack.apply()).rejects.toThrow(/rolled\s+back[^]*is\s+healthy/)));
  }
  return { ours, byHand, crashing };
}

async function timeOf(apply: Promise<unknown>): Promise<number> {
  const start = performance.now();
  await apply;
  return performance.now() - start;
}

async function handWrittenStack(platform: Platform, release: string) {
  const [running] = (await platform.applications()).filter(({ id }) => id === "/shop/web");
  const fields = Object.entries(running).filter(([name]) => !STATUS_FIELD.test(name));
  const definition = JSON.stringify({
    ...Object.fromEntries(fields),
    env: { ...(running.env as object), team_RELEASE: release },
  });

  const script = [
    `marathon /v2/apps/shop/web -X PUT -d ${shellQuote(definition)}`,
    'while :; do open=$(marathon /v2/deployments); [ "$open" != "[]" ] || break; sleep 1; done',
  ].join("\n");
  const command = `ssh ubuntu@${LAST_MASTER} ${shellQuote(withMarathon(script))}`;
  const web = { triggers: { release }, provisioner: [{ "local-exec": { command } }] };
  return { provider: { null: [{}] }, resource: { null_resource: { web } } };
}
