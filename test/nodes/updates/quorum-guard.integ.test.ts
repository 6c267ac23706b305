import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { MachineAccess } from "../../../lib";
import { INamedNodes } from "../../../lib/nodes/nodes";
import { QuorumGuard } from "../../../lib/nodes/updates/quorum-guard";
import { newStack } from "../../support/cluster";
import { describeWithAws } from "../../support/embedded-aws";
import { Members, MembersChange, MEMBERS_CHANGES } from "../../support/steps/membership-changes";
import { Terraform } from "../../support/terraform/terraform";

const ACCESS = MachineAccess.systemsManager();
/** Only a step on a machine can check whether the removed member still runs, so a plan rejects this. */
const WITH_ITS_VOTE: MembersChange = {
  name: "with-its-vote",
  before: { members: ["zk-1 1", "zk-2 2"] },
  after: { members: ["zk-1 1"] },
  isSafe: false,
};
const CHANGES = [...MEMBERS_CHANGES, WITH_ITS_VOTE];
const WITHOUT_ACCESS: MembersChange = {
  name: "without-access",
  before: { members: ["zk-1 1"] },
  after: { members: ["zk-1 1", "zk-2 2"] },
  isSafe: false,
};

/** Members on minimal machines in a network. */
function addMembers(stack: TerraformStack, id: string, { members, leaving, quorum }: Members, access?: MachineAccess): void {
  const scope = new Construct(stack, id);
  const nodes = new Construct(scope, "nodes");
  const hostnames = [...members, ...(leaving ?? [])].map((member) => member.split(" ")[0]);
  Object.assign(nodes, {
    hostnames,
    _machines: { networkContext: { network: { zoneId: "Z0123456789" } }, lastSteps: [], access },
  });
  const role = { name: id, configure: () => ({}) };
  new QuorumGuard(scope, { nodes: nodes as unknown as INamedNodes, role, service: "voter", members, leaving, quorum });
}

/** Errors of a plan by construct. */
function refusals(errors: string): Record<string, string> {
  const lines = errors.replace(/[│╷╵]/g, "").replace(/\s+/g, " ");
  return Object.fromEntries([...lines.matchAll(/\[test\/([\w-]+)\] (.*?)\./g)].map(([, name, text]) => [name, text]));
}

describeWithAws("voting members", (aws) => {
  const folder = mkdtempSync(join(tmpdir(), "terraform-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const unsafe = CHANGES.filter(({ isSafe }) => !isSafe).map(({ name }) => name);

  test("are recorded, and plans reject every unsafe change", async () => {
    const terraform = new Terraform(folder, aws());
    const put = (which: (change: MembersChange) => "before" | "after") => {
      const stack = newStack();
      CHANGES.forEach((change) => addMembers(stack, change.name, change[which(change)], ACCESS));
      addMembers(stack, WITHOUT_ACCESS.name, WITHOUT_ACCESS[which(WITHOUT_ACCESS)]);
      terraform.write(stack);
    };
    put(() => "before");
    await terraform.apply();

    put(() => "after");
    const { status, errors } = await terraform.try("plan");
    const refused = refusals(errors);
    expect(status).toBe(1);
    expect(Object.keys(refused).sort()).toEqual([...unsafe, WITHOUT_ACCESS.name].sort());
    expect(refused["two-more"]).toBe(
      "cannot change members from zk-1 1, zk-2 2, zk-3 3 to zk-1 1, zk-2 2, zk-3 3, zk-4 4, zk-5 5 in one apply, because two independent " +
        "majorities could serve clients; run `npx --no-install mesos-constructs reconfigure`, which changes one member at a time",
    );
    expect(refused["with-its-vote"]).toBe(
      "cannot remove voting members, because the others could wait for them forever: zk-2 2; run `npx --no-install mesos-constructs reconfigure`, " +
        "or add them to `leaving` and apply before you remove their machines",
    );
    expect(refused.shifted).toContain("running members would get different IDs; set `myIds: [1, 3, 4]` to keep them");
    expect(refused["shifted-and-one-more"]).toContain("`myIds: [1, 3, 4, 8]`");
    expect(refused["three-to-five"]).toContain(
      "cannot change masters from master-1, master-2, master-3 with a quorum of 2 to " +
        "master-1, master-2, master-3, master-4, master-5 with a quorum of 3 in one apply",
    );
    expect(refused[WITHOUT_ACCESS.name]).toContain(
      "cannot change members from zk-1 1 to zk-1 1, zk-2 2, because running members cannot be updated without access",
    );

    // Safe changes update the record.
    put(({ isSafe }) => (isSafe ? "after" : "before"));
    await terraform.apply();
    expect(await terraform.plannedChanges()).toEqual([]);

    // A pending unsafe change does not prevent the destruction of the stack.
    put(() => "after");
    await terraform.run("destroy", "-auto-approve");
    // Without a record, a plan accepts the same change.
    expect(await terraform.try("plan", "-detailed-exitcode")).toMatchObject({ status: 2 });
  });
});
