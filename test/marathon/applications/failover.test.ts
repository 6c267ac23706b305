import { App, TerraformStack, Testing } from "cdktf";
import { MachineAccess, MarathonApplication, MarathonServiceAttributes } from "../../../lib";
import { withMarathon } from "../marathons";
import { WEB } from "./applications";
import { importMarathon, StackJson, synthesize } from "./stacks";

const KEY = "ssh-ed25519 AAAA";

/** The variables with which the first deployment of a stack chooses its machine. */
function variablesIn({ resource }: StackJson): Record<string, string> {
  const [, step] = Object.entries(resource?.null_resource ?? {}).find(([name]) => name.includes("Deployment")) ?? [];
  return (step?.provisioner as Array<{ "local-exec": { environment: Record<string, string> } }>)[0]["local-exec"].environment;
}

function imported(attributes: Partial<MarathonServiceAttributes>): string {
  const stack = new TerraformStack(Testing.app(), "team");
  new MarathonApplication(stack, "App", { marathon: importMarathon(stack, attributes), ...WEB });
  return JSON.stringify(variablesIn(synthesize(App.of(stack)).team));
}

test("a different stack and the output for imports get the network interfaces of all machines", () => {
  const { stack, marathon } = withMarathon({}, undefined, { access: MachineAccess.systemsManager(), size: 3 });
  new MarathonApplication(new TerraformStack(App.of(stack), "apps"), "App", { marathon, ...WEB });
  const { test: service, apps } = synthesize(App.of(stack));
  expect(JSON.stringify(variablesIn(apps))).toMatch(/INSTANCE.*terraform_remote_state.*\.candidates/);
  expect(JSON.stringify(service.locals)).toMatch(/"candidates":"(\$\{aws_network_interface\.[\w-]+\.id\} ?){3}"/);
  expect(JSON.stringify(service.output)).toMatch(/others.*master-2_interface_\w+\.id.*master-3_interface_\w+\.id/);
});

test("an import chooses between the machines of its deploymentTarget", () => {
  const machine = (number: number) => ({
    address: `10.0.0.${number}`,
    hostname: `m-${number}`,
    networkInterfaceId: `eni-${number}`,
  });
  const facts = { framework: "Marathon", client: { endpoints: ["http://m-1:8080"] }, version: "1.11.24", options: {} };
  const deploymentTarget = JSON.stringify({ ...facts, ...machine(1), region: "eu-west-1", others: [machine(2), machine(3)] });
  expect(imported({ access: MachineAccess.systemsManager(), deploymentTarget })).toContain("eni-1 eni-2 eni-3");
  expect(imported({ access: MachineAccess.ssh({ strictHostKeyChecking: false }), deploymentTarget })).toContain(
    "10.0.0.1 10.0.0.2 10.0.0.3",
  );
});

test("an import skips hosts without a host key if the first has one", () => {
  const access = MachineAccess.ssh({ strictHostKeyChecking: false, hostKeys: { a: KEY, c: KEY } });
  expect(imported({ access, version: "1.11.24", hosts: ["a", "b", "c"] })).toContain('"HOSTS":"a c"');
});
