import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { printFigure } from "../figures";
import { Fault } from "./faults";
import { User } from "./user";

export interface Story {
  readonly stack: string;
  readonly program: string;
  readonly fault: () => Fault;
  /** The machines that report the fault. Of a pool, only the first one does. */
  readonly failing: readonly string[];
  /** Returns what the application answers. */
  readonly ask: (user: User) => Promise<string>;
}

const BILLED = ["aws_instance", "aws_ebs_volume", "aws_nat_gateway", "aws_eip", "aws_lb"];

/** A first deployment meets a fault twice, with and without the early check. The user follows the advice, and deploys once more. */
export function describeStory(name: string, { stack, program, fault: faultOf, failing, ask }: Story): void {
  describeWithTerraform(stack, () =>
    describeMachines(`a first deployment with ${name}`, () => {
      let user: User;
      let fault: Fault;
      const step = (title: string, body: () => Promise<void>) =>
        test(title, () => user.keepingLogs(`${stack} ${name} ${title}`, body), 1_500_000);

      beforeAll(async () => {
        [user, fault] = [await User.start(program), faultOf()];
        user.createJenkinsPassword();
        fault.cause(user);
      });
      afterAll(() => user?.stop());

      step("stops before it creates anything that is billed", async () => {
        const { status, error } = await user.deploy();
        expect([status, error]).toEqual([1, expect.stringMatching(fault.early)]);
        expect((await user.terraform.resources()).filter(({ type }) => BILLED.includes(type))).toEqual([]);
      });

      step("without that check, names each failed machine, its step, and the cause", async () => {
        const { status, progress, error } = await user.deploy({ earlyCheck: "off" });
        const ended = Date.now();
        // Terraform's errors quote the output of their steps.
        const errors = error.split("Error: ").slice(1);
        const hostnameIn = (text: string) => /mesos-constructs: ([\w-]+): .*the first boot failed/.exec(text)?.[1] ?? text;
        expect([status, errors.map(hostnameIn).sort()]).toEqual([1, failing]);
        errors.forEach((text) => expect(text).toMatch(fault.onMachine(user)));
        expect(failing.filter((hostname) => new RegExp(`_${hostname}_rollout\\S+: Creating`).test(progress))).toEqual([]);
        const times = await Promise.all(failing.map((hostname) => bootEndOf(user, hostname)));
        printFigure(
          `${stack}, ${name}: the apply ended ${((ended - Math.max(...times)) / 1000).toFixed(0)} s after the last failed boot`,
        );
      });

      step("status says the same", async () => {
        const { status, output } = await user.run("status", "--json", "--plan-timeout=0");
        expect([status, output]).toEqual([2, expect.stringMatching(/^\{/)]);
        const { problems, recovery } = JSON.parse(output.replace(/\n\}\n[^]*/, "}"));
        const ofBoots = problems.filter(({ what }: { what: string }) => what.startsWith("the first boot failed: "));
        expect(ofBoots.flatMap(({ machines }: { machines: string[] }) => machines)).toEqual(expect.arrayContaining([...failing]));
        expect(problems[0]).toMatchObject({
          what: expect.stringMatching(fault.onMachine(user)),
          next: "correct the cause, and run cdktn deploy my-cluster",
        });
        expect(recovery).toBeUndefined();
      });

      step("one more deployment ends with an application that answers", async () => {
        await fault.fix(user);
        const { status, progress, error } = await user.deploy();
        expect(status === 0 ? "" : `${progress.slice(-3000)} ${error}`).toBe("");
        expect(progress).not.toMatch(/aws_(instance|ebs_volume)\.\S+: (Creating|Destroying)/);
        await Promise.all(user.bench.machines.map((machine) => machine.checkSoundness()));
        await eventually(60, async () => expect(await ask(user)).toMatch(/^Hello from /));
        await eventually(60, async () => expect(await user.run("status", "--plan-timeout=0")).toMatchObject({ status: 0 }));
      });
    }),
  );
}

async function bootEndOf({ bench }: User, hostname: string): Promise<number> {
  return 1000 * Number(await bench.machine(hostname).run("stat -L -c %Y /run/cloud-init/result.json"));
}

/** Asks the task itself, on the machine where it runs. */
export async function askTask({ bench }: User): Promise<string> {
  const request = "curl -fsS localhost:$(pgrep -af '^python3 -m http.server' | awk '{ print $NF }')";
  const answers = await Promise.all(bench.machines.map((machine) => machine.try(request)));
  return answers.find(({ status }) => status === 0)?.output ?? answers.map(({ output }) => output).join();
}

export function askTraefik({ bench }: User): Promise<string> {
  const traefik = bench.machine("traefik-1");
  return traefik.run(`curl -fsS -H 'Host: hello.marathon' ${traefik.privateIp}`);
}
