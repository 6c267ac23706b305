import { randomUUID } from "crypto";
import { FakeProgram } from "../../../fakes/fake-programs";
import { eventually } from "../../../support/eventually";
import { Machine } from "../../../support/machine";

interface Invocation {
  Status: string;
  StandardOutputContent: string;
  StandardErrorContent: string;
}

const SEPARATOR = "mesos-constructs-standard-error";

/**
 * The AWS CLI's calls of Run Command, for the machines of a bench. Like the real service, it refuses an instance whose agent has not
 * started, and returns output only when a command has ended.
 */
export function runCommand(machineOf: (instanceId: string) => Machine | undefined): FakeProgram {
  const invocations = new Map<string, Invocation>();
  return ({ args }) => {
    const option = (name: string) => args[args.indexOf(name) + 1];
    if (args.includes("send-command")) {
      const machine = machineOf(option("--instance-ids"));
      if (machine === undefined) {
        throw new Error("An error occurred (InvalidInstanceId) when calling the SendCommand operation");
      }
      const id = randomUUID();
      const invocation = { Status: "Pending", StandardOutputContent: "", StandardErrorContent: "" };
      invocations.set(id, invocation);
      run(machine, id, JSON.parse(option("--parameters")), invocation).catch(({ message }: Error) =>
        Object.assign(invocation, { Status: "Failed", StandardErrorContent: message }),
      );
      return id;
    }
    const invocation = invocations.get(option("--command-id")) as Invocation;
    const query = option("--query");
    return query.startsWith("join(")
      ? [invocation.Status, invocation.StandardOutputContent, SEPARATOR, invocation.StandardErrorContent].join("\n")
      : (invocation[query as keyof Invocation] ?? "");
  };
}

async function run(
  machine: Machine,
  id: string,
  { commands, executionTimeout }: Record<string, string[]>,
  invocation: Invocation,
): Promise<void> {
  await eventually(300, () => machine.run("systemctl is-active dbus"));
  invocation.Status = "InProgress";
  const file = `/run/ssm-${id}`;
  const script = `cat > ${file} <<'${id}'
${commands.join("\n")}
${id}
sh ${file} < /dev/null > ${file}.out 2> ${file}.err
status=$?
cat ${file}.out; printf ${id}; cat ${file}.err
rm ${file}*
exit $status`;
  const { status, output } = await machine.try(script, { timeoutSeconds: Number(executionTimeout[0]) });
  const [standard, errors = ""] = output.split(id);
  invocation.StandardOutputContent = standard.slice(0, 24_000);
  invocation.StandardErrorContent = errors.slice(0, 8000);
  invocation.Status = status === 0 ? "Success" : "Failed";
}
