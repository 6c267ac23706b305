import { execFile } from "child_process";
import { setTimeout as sleep } from "timers/promises";
import { promisify } from "util";
import { Bench } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { AppliedResource } from "../../../support/plan/plan";
import { printFigure } from "../figures";

/** Where the public load balancer sends requests, according to Terraform's state. */
export function publicTarget(state: readonly AppliedResource[]): string {
  const [group, attachment] = ["aws_lb_target_group", "aws_lb_target_group_attachment"].map(
    (wanted) => state.find(({ type }) => type === wanted)?.values,
  );
  return `http://${attachment?.target_id}:${group?.port}`;
}

/** Sends a request in place of the load balancer. Returns the body and the status, which is 000 without a response. */
export async function publicRequest(bench: Bench, host: string, url: string, ...options: string[]): Promise<string> {
  const curl = ["curl", "-q", "-s", "--noproxy", "*", "--interface", INTERNET.loadBalancer, "-m", "20", "-w", " %{http_code}"];
  const command = [`--net=${bench.namespaces.internet}`, ...curl, "-H", `Host: ${host}`, ...options, url];
  return (await promisify(execFile)("nsenter", command).catch((error: { stdout: string }) => error)).stdout;
}

/** Sends requests until the work has ended. Returns its result, and the different answers in alphabetical order. */
export async function answersDuring<T>(what: string, work: Promise<T>, request: () => Promise<string>): Promise<[T, string[]]> {
  let isDone = false;
  const answers: string[] = [];
  const done = () => (isDone = true);
  for (work.then(done, done); !isDone; await sleep(250)) {
    answers.push(await request());
  }
  const different = [...new Set(answers)].sort();
  const counts = different.map((answer) => answers.filter((each) => each === answer).length);
  printFigure(`sent ${counts.join(" + ")} requests during ${what}`);
  return [await work, different];
}
