import { risksOf } from "../../../cli/commands/review/review";
import { EditedPlan } from "./edited-plan";

const ROLE = "aws_iam_role.Shop_TaskRole_role_0A1B2C3D";

function trusting(pools: string | string[], identity: string | string[] = "marathon:shop") {
  const statement = { Effect: "Allow", Principal: { AWS: pools }, Condition: { StringLike: { "sts:ExternalId": identity } } };
  return { assume_role_policy: JSON.stringify({ Statement: [statement] }) };
}

test.each([
  ["a further pool", ROLE, trusting(["a", "b"], ["marathon:shop"]), []],
  ["a lost pool", ROLE, trusting(["b"]), ["unknown"]],
  ["a different identity", ROLE, trusting(["a"], "marathon:*"), ["unknown"]],
  ["a role of the user", "aws_iam_role.own", trusting(["a", "b"]), ["unknown"]],
])("judges a trust policy with %s", (_, address, after, risks) => {
  const plan = new EditedPlan().add(address, { actions: ["update"], before: trusting("a"), after });
  expect(risksOf(plan.review)).toEqual(risks);
});

test.each([
  [["aws_iam_role.old", "aws_iam_role.new"], []],
  [["aws_iam_role.new"], ["unknown"]],
])("judges a trust policy that is known after apply, and refers to %j", (references, risks) => {
  const plan = new EditedPlan()
    .add("aws_iam_role.old", { actions: ["no-op"], before: { arn: "a" }, after: { arn: "a" } })
    .add("aws_iam_role.new", { actions: ["create"], before: null })
    .add(ROLE, { actions: ["update"], before: trusting("a"), after_unknown: { assume_role_policy: true } });
  const blocks = plan.json.configuration?.root_module?.resources as unknown as object[];
  blocks.push({ address: ROLE, expressions: { assume_role_policy: { references } } });

  expect(risksOf(plan.review)).toEqual(risks);
});
