/** The addresses and the names of machines with `scaling`. */
import { ownZones, RecordSet } from "../clean-up/other-kinds";
import { Context } from "../context";
import { CLIENT, domainOf } from "../platform/settings";
import { Check, ensure } from "./check";
import { deployment } from "./setup";

const WITH_OWN_RESOLVER = {
  needs: deployment,
  emulatorLacks: "its resolver is not Route 53",
  isRehearsed: true,
  losesNoRequest: true,
};

export const instanceData: Check = {
  name: "instance-data",
  needs: deployment,
  emulatorLacks: "its machines do not use cloud-init's data source for EC2",
  isRehearsed: true,
  losesNoRequest: true,
  async run({ machines }) {
    for (const machine of await machines.named("workers")) {
      const script = "xargs -0 -n 1 < /proc/$(pgrep -ox 'mesos-(agent|slave)')/cmdline | grep -E '^--(ip|attributes|domain)='";
      const flags = await machines.run(machine, script);
      ensure(flags.split("\n").includes(`--ip=${machine.address}`), `the agent on ${machine.id} lacks its address`, flags);
      ensure(flags.includes(machine.zone), `the agent on ${machine.id} lacks its zone ${machine.zone}`, flags);
    }
    return "cloud-init has given each agent of the pool its address and its zone";
  },
};

async function ensureAnswer({ machines }: Context, question: string, expected: string): Promise<void> {
  const answer = await machines.run(CLIENT, `getent hosts ${question} || true`);
  ensure(answer.split(/\s+/).includes(expected), `on ${CLIENT}, ${question} does not resolve to ${expected}`, answer);
}

const sharedName = ({ options }: Context): string => `agent.auto-scaling.${domainOf(options.run)}`;

export const dns: Check = {
  ...WITH_OWN_RESOLVER,
  name: "dns",
  async run(context) {
    const [{ address, ec2Name }] = await context.machines.named("workers");
    await ensureAnswer(context, ec2Name, address);
    await ensureAnswer(context, address, sharedName(context));
    return "EC2's names and the wildcard PTR records resolve";
  },
};

export const weightedRecords: Check = {
  ...WITH_OWN_RESOLVER,
  name: "weighted-records",
  async run(context) {
    const { project, account, machines } = context;
    await project.deploy({ hasWeightedRecords: true });
    const wildcards: RecordSet[] = [];
    for (const HostedZoneId of await ownZones(account)) {
      const records = await account.list<RecordSet>("route53 list-resource-record-sets", "ResourceRecordSets", { HostedZoneId });
      wildcards.push(...records.filter(({ Name, Type }) => Type === "PTR" && /^(\*|\\052)\./.test(Name)));
    }
    const simple = wildcards.filter(({ Weight }) => Weight === undefined);
    ensure(wildcards.length > 0 && simple.length === 0, "the wildcard PTR records are not all weighted", simple);
    // AWS reserves the address .3 of a subnet, so no machine has it, and no cache has its old answer.
    const subnets = await account.list<{ CidrBlock: string }>("ec2 describe-subnets", "Subnets", {
      Filters: [{ Name: "subnet-id", Values: [(await machines.named("workers"))[0].subnetId] }],
    });
    await ensureAnswer(context, subnets[0].CidrBlock.replace(/0\/\d+$/, "3"), sharedName(context));
    return "one deployment has turned the wildcard PTR records into weighted ones, which resolve";
  },
};
