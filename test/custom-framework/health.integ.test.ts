import { MachineAccess, MesosFrameworkProps } from "../../lib";
import { HealthCheck } from "../../lib/machine/health-check";
import { PYTHONS } from "../support/programs/pythons";
import { health } from "../support/programs/run-health";
import { withPlainReferences } from "../support/steps/run-step";
import { steps } from "../support/steps/steps";
import { BATCH, credential, newCluster } from "./cluster";

const access = MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA" });

/** The checks in the script of the step `ready`. */
function checksOf(props: Partial<MesosFrameworkProps>): HealthCheck[] {
  const { add, stack } = newCluster({}, { access });
  void add({ ...BATCH, ...props }).ready;
  const escaped = /\{\\"hostname\\".*?\}\]\}/.exec(JSON.stringify(steps(stack)["Batch/ready"]))?.[0];
  return JSON.parse(withPlainReferences(JSON.parse(`"${escaped}"`))).checks;
}

test.each([
  [{}, { kind: "process" }],
  [{ port: 8000 }, { kind: "port", port: 8000 }],
  [
    { port: 8000, healthCheckPath: "/up", https: true, leaderElection: true },
    {
      kind: "http",
      path: "/up",
      url: "https://master-1.example.internal:8000",
      others: [2, 3].map((n) => `https://master-${n}.example.internal:8000`),
    },
  ],
])("checks the health of %j", (props, check) => {
  expect(checksOf(props)).toMatchObject([{ service: "framework-batch", ...check }]);
});

test("checks a framework on the masters' machines after the last master, even if nothing uses ready", () => {
  const { add, stack } = newCluster({}, { access });
  add(BATCH);
  expect(steps(stack)["Batch/ready"].before).toEqual(["Master/master-2/leader"]);
});

describe.each(PYTHONS)("with %s, an unhealthy scheduler", (python) => {
  const run = (command: string, props: Partial<MesosFrameworkProps>, before?: HealthCheck[]) =>
    health(command, checksOf(props), "framework-batch", { python, before, unit: { ActiveState: "failed" } });

  test("lets the update reach the leading master if its registration is new", async () => {
    const later = "checking framework-batch later";
    expect(await run("wait", {})).toContain(later);
    expect(await run("wait", { role: "new" }, checksOf({}))).toContain(later);
    expect(await run("wait", { authentication: { ...credential("new"), principal: "batch" } }, checksOf({}))).toContain(later);
    expect(await run("ready", {})).toContain("its unit is failed");
  });

  test("stops the update after other changes, and on dedicated machines", async () => {
    expect(await run("wait", { command: ["new"] }, checksOf({}))).toContain("its unit is failed");
    expect(await run("wait", { size: 1, access })).toContain("its unit is failed");
  });
});
