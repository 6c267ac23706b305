import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { Connections, Port } from "../../../../lib";
import { newStack, Synthesized } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { Terraform } from "../../../support/terraform/terraform";
import { temporaryFolder } from "../../../support/tools";

const POSTGRES = Port.tcp(5432);
const [INGRESS, EGRESS] = ["ingress", "egress"].map((direction) => `aws_vpc_security_group_${direction}_rule`);

/** Each caller imports both groups. */
function stackJson(...callers: string[]) {
  const stack = newStack();
  const [client, server] = ["Client", "Server"].map((id) => new SecurityGroup(stack, id));
  for (const caller of callers) {
    const from = Connections.fromSecurityGroupId(stack, `${caller}Client`, client.id);
    Connections.fromSecurityGroupId(stack, `${caller}Server`, server.id).allowFrom(from, POSTGRES, "orders");
    from.allowToCidr("10.9.0.0/24", POSTGRES, "archive");
  }
  return Synthesized.of(stack).json;
}

/** The stack with the addresses that version 0.5.0 gave its rules. */
function releasedJson(): object {
  const { moved: _moved, resource, ...json } = stackJson("Shop", "Report");
  const ruleOf = (type: string, description: string) =>
    Object.values(resource[type]).find((rule) => rule.description === description);
  const rules = {
    [INGRESS]: { "ShopServer_ShopClient-to-ShopServer-5432-tcp-6b76d423_Ingress_204ADDA7": ruleOf(INGRESS, "orders") },
    [EGRESS]: {
      "ShopServer_ShopClient-to-ShopServer-5432-tcp-6b76d423_Egress_08A2D6C8": ruleOf(EGRESS, "orders"),
      "ShopClient_ShopClient-to-10-9-0-0-24-5432-tcp-3ec20422_Egress_F50F6921": ruleOf(EGRESS, "archive"),
    },
  };
  return { ...json, resource: { ...resource, ...rules } };
}

describeWithAws("rules that several callers share", (aws) => {
  const folder = temporaryFolder();

  test("persist through the upgrade, and when their first caller leaves", async () => {
    const terraform = new Terraform(folder, aws());
    terraform.writeJson(releasedJson());
    expect(await terraform.apply()).toContain("5 added");

    terraform.writeJson(stackJson("Shop", "Report"));
    const upgrade = await terraform.apply();
    expect(upgrade.match(/ has moved to /g)).toHaveLength(3);
    expect(upgrade).toContain("0 added, 0 changed, 0 destroyed");

    terraform.writeJson(stackJson("Report"));
    expect(await terraform.plannedChanges()).toEqual([]);
  });
});
