import { TerraformStack } from "cdktf";
import { AgentScaling, MesosResources } from "../../../../lib";
import { LIFECYCLE_UNIT } from "../../../../lib/machine/outbound";
import { LIFECYCLE_SETTINGS } from "../../../../lib/mesos/agents/agent-lifecycle";
import { FakeAws, GroupInstance } from "../../../fakes/secrets/fake-aws";
import { eventually } from "../../../support/eventually";
import { Bench, Machine } from "../../../support/machine";
import { EC2_DOMAIN } from "../../../support/machine/vpc";
import { Plan } from "../../../support/plan/plan";
import { plannedRoles } from "../../../support/plan/planned-roles";
import { execute, Identity } from "../security/closed-cluster";

/** Properties of a pool whose agents have more CPUs than all others. */
export const WORKERS = { scaling: AgentScaling.between(1, 5), resources: MesosResources.parse("cpus:1000;mem:1024") };

const TASK_CPUS = 750;

/** It needs a second after SIGTERM. */
const TASK = `#!/bin/sh
trap 'trap "" TERM; sleep 1; touch /var/tmp/$1.ended; exit' TERM
touch /var/tmp/$1.started
while :; do sleep 0.2; done`;

export interface WorkerTask {
  /** Waits until its framework has heard of its loss. Without a notice from the agent, that would take more than a minute. */
  isLost(): Promise<unknown>;
  /** Fails unless it has finished its work after SIGTERM. */
  endedGracefully(): Promise<unknown>;
}

/** The machine of a stack's only Auto Scaling group, with the part that AWS plays for it. */
export class Worker {
  public readonly machine: Machine;
  private readonly identity: Pick<GroupInstance, "group" | "role">;
  private launches = 0;

  public constructor(
    bench: Bench,
    private readonly aws: FakeAws,
    stack: TerraformStack,
  ) {
    [this.machine] = bench.launched;
    const plan = Plan.of(stack);
    const group = plan.text(plan.ofType("aws_autoscaling_group")[0], "name") ?? "";
    this.identity = { group, role: plannedRoles(stack)[this.machine.privateIp].name };
  }

  /** What the masters show for its agent. */
  public get registration() {
    const { hostname, launchedIn: zone } = this.machine;
    return { hostname: `${hostname}.${EC2_DOMAIN}`, active: true, attributes: { zone } };
  }

  /** Starts a new instance. */
  public async launch(userData?: string): Promise<void> {
    await this.machine.cutPower();
    const id = `i-${++this.launches}`;
    await this.change({ ...this.identity, id, target: "InService", openHook: "launch", spotTime: "", calls: [] });
    await (this.launches === 1 ? this.machine.powerOn() : this.machine.replace(userData));
  }

  public change(changes: Partial<GroupInstance>): Promise<GroupInstance> {
    return this.aws.instance(this.machine.privateIp, changes);
  }

  public async calls(action: string): Promise<GroupInstance["calls"]> {
    return (await this.change({})).calls.filter(({ Action }) => Action === action);
  }

  /** Waits until the service has completed a hook, and checks the result. */
  public async completes(hook: "launch" | "termination", result = "CONTINUE"): Promise<void> {
    await eventually(hook === "launch" ? 600 : 90, async () => expect((await this.change({})).openHook).toBe(""));
    const last = (await this.calls("CompleteLifecycleAction")).at(-1);
    expect(last).toMatchObject({ LifecycleHookName: hook, LifecycleActionResult: result });
  }

  /** Sends the termination notice, and waits for the hook. */
  public async terminate(): Promise<void> {
    await this.change({ target: "Terminated", openHook: "termination" });
    await this.completes("termination");
  }

  /** The latest value of the metric. */
  public allocation(): Promise<number> {
    return eventually(90, async () => {
      const calls = await this.calls("PutMetricData");
      expect(calls).not.toEqual([]);
      return Number(calls[calls.length - 1]["MetricData.member.1.Value"]);
    });
  }

  /** Restarts the service, which then gives a dead agent only so many seconds. */
  public async setPatience(seconds: number): Promise<void> {
    await this.machine.run(
      `sed -Ei 's/("patience":)[0-9]+/\\1${seconds}/' ${LIFECYCLE_SETTINGS}; systemctl restart ${LIFECYCLE_UNIT}`,
    );
  }

  /** Runs a task that allocates three quarters of the machine. Its framework runs on a different agent. */
  public async runTask(from: Machine, name: string, identity?: Identity): Promise<WorkerTask> {
    const { machine } = this;
    const log = `/var/log/${name}.log`;
    await machine.run(`cat > /usr/local/bin/task <<'E'\n${TASK}\nE\nchmod 755 /usr/local/bin/task`);
    await from.run(`${execute(name, `exec /usr/local/bin/task ${name}`, identity, TASK_CPUS)} > ${log} 2>&1 &`);
    const hears = (state: string, seconds: number) => eventually(seconds, () => from.run(`grep ${state} ${log} || ! cat ${log}`));
    await hears("TASK_RUNNING", 120);
    await eventually(60, () => machine.run(`test -e /var/tmp/${name}.started`));
    return { isLost: () => hears("TASK_LOST", 30), endedGracefully: () => machine.run(`test -e /var/tmp/${name}.ended`) };
  }
}
