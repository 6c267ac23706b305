import * as fc from "fast-check";
import { FakeProgram, Invocation } from "../../fakes/fake-programs";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { IS_LONG_RUN } from "../../support/long-run";
import { Ended } from "../projects/project";
import { sample } from "../sample";

const fail = (): string => {
  throw new Error("Connection timed out");
};

/** Each fault, as a function of the correct answer. An outage also fails all later reads of the same source. */
const FAULTS = {
  failure: fail,
  outage: fail,
  "empty answer": () => "",
  "cut answer": (answer: string) => answer.slice(0, answer.length / 2),
};

/** The sampled scenarios of one command make about this many reads in all. A sample has at least `MIN_SCENARIOS`. */
const SAMPLED_READS = 800;
const MIN_SCENARIOS = 6;

/** Runs a command with a fault at one of its reads, which are the calls that record no event. */
export class FailingRead {
  /** The sources of all reads so far, such as `masters`, `node-1`, `aws describe-instances`, or `terraform state`. */
  public readonly sources: string[] = [];

  private queue: Promise<unknown> = Promise.resolve();

  public constructor(
    private readonly cluster: FakeCluster,
    public readonly fault: keyof typeof FAULTS = "failure",
    public readonly position = Infinity,
  ) {}

  /** The source that has stopped answering. */
  public get silentSource(): string | undefined {
    return this.fault === "outage" ? this.sources[this.position] : undefined;
  }

  public async run(...args: readonly string[]): Promise<Ended> {
    const { programs } = this.cluster;
    const originals = { ...programs };
    for (const [name, program] of Object.entries(originals)) {
      // One call at a time, so that each event and each request belongs to the current call.
      programs[name] = (invocation) => {
        const answer = this.queue.then(() => this.call(name, program, invocation));
        this.queue = answer.catch(() => undefined);
        return answer;
      };
    }
    return this.cluster.run(...args).finally(() => Object.assign(programs, originals));
  }

  public toString(): string {
    return `${this.fault} of ${this.sources[this.position]} at read ${this.position}`;
  }

  private async call(name: string, program: FakeProgram, invocation: Invocation): Promise<string> {
    const { length: events } = this.cluster.events;
    const answer = await program(invocation);
    if (this.cluster.events.length > events) {
      return answer;
    }
    const source = this.sourceOf(name, invocation);
    const isAffected = this.sources.push(source) - 1 === this.position || source === this.silentSource;
    return isAffected ? FAULTS[this.fault](answer) : answer;
  }

  private sourceOf(name: string, { args, input }: Invocation): string {
    if (name !== "ssh") {
      return `${name} ${args[name === "aws" ? 1 : 0]}`;
    }
    const fields = JSON.parse(/^PROGRAM\n(.*)\nINPUT/m.exec(input)?.[1] ?? "{}");
    const hostname = String(this.cluster.requests.at(-1)).replace("run on ", "");
    return "masters" in fields ? "masters" : "endpoints" in fields ? "marathon" : hostname;
  }
}

/**
 * Runs a scenario without a fault, and then with each fault at each of its reads. Without `LONG_RUN`, it runs a sample of these,
 * plus an outage of each source from its first read.
 *
 * @param play prepares the cluster, runs the command through its argument, and checks the result
 * @param isInSimulation whether `test/simulation` makes the command's reads fail too, so that the smallest sample is enough
 */
export async function failEachRead(
  cluster: FakeCluster,
  play: (read: FailingRead) => Promise<void>,
  isInSimulation = false,
): Promise<void> {
  const faultless = new FailingRead(cluster);
  await play(faultless);
  const { length: count } = faultless.sources;
  expect(count).toBeGreaterThan(0);
  const faults = Object.keys(FAULTS) as Array<keyof typeof FAULTS>;
  const all = faultless.sources.flatMap((_, position) => faults.map((fault) => new FailingRead(cluster, fault, position)));
  const wanted = Math.max(isInSimulation ? 0 : Math.round(SAMPLED_READS / count), MIN_SCENARIOS);
  const size = IS_LONG_RUN ? all.length : Math.min(all.length, wanted);
  const [chosen] = sample(fc.noBias(fc.subarray(all, { minLength: size, maxLength: size })), 1);
  // Many guards compare with a source's first answer, and a random sample would rarely make that read fail.
  const outagesFromStart = all.filter(
    ({ fault, position }) => fault === "outage" && faultless.sources.indexOf(faultless.sources[position]) === position,
  );
  for (const read of new Set([...outagesFromStart, ...chosen])) {
    await play(read).catch((error: Error) => {
      throw new Error(`${read}\n${error.message}`, { cause: error });
    });
  }
}
