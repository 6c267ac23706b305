import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { unfinishedStepIn } from "../../../../lib/contracts/stack/step-markers";
import { deniedCalls } from "../../../iam/deploy-policy";
import { installAwsCli } from "../../../support/aws/aws-cli";
import { describeWithAws } from "../../../support/embedded-aws";
import { turnOnEarlyCheck } from "../../../support/terraform/early-check";
import { Terraform } from "../../../support/terraform/terraform";
import { output } from "../../../support/tools";
import { changesIn, Entrance, entranceWith } from "./entrance";

/** A stack of 0.6.0, in which Terraform owns the validation records. */
function withOwnedRecords({ resource: { terraform_data: _, ...resource }, ...json }: Entrance): object {
  const validations = Object.keys(resource.aws_acm_certificate).map((name, index) => {
    const { from } = json.removed?.[index] as { from: string };
    const option = `tolist(aws_acm_certificate.${name}.domain_validation_options)[0]`;
    const [{ zone_id }] = Object.values(resource.aws_route53_record).filter((record) =>
      JSON.stringify(record).includes(`"uniqueId":"${name.replace(/Certificate_\w+$/, "Domain")}`),
    ) as Array<{ zone_id: string }>;
    const values = { name: `\${${option}.resource_record_name}`, records: [`\${${option}.resource_record_value}`] };
    return [from.split(".")[1], { zone_id, type: "CNAME", ttl: 300, ...values }];
  });
  const records = { ...resource.aws_route53_record, ...Object.fromEntries(validations) };
  const text = JSON.stringify({ ...json, removed: undefined, resource: { ...resource, aws_route53_record: records } });
  return JSON.parse(text, (key, value) =>
    key === "depends_on" ? value.filter((each: string) => !each.startsWith("terraform_data.")) : value,
  );
}

// Real Terraform and the real AWS CLI. Each test continues with the stack of the previous one.
describeWithAws("public names", (aws) => {
  const folder = mkdtempSync(join(tmpdir(), "aliases-"));
  let terraform: Terraform;
  let hostedZoneId: string;

  const cli = (...args: string[]) => JSON.parse(output(join(folder, "aws"), args, { env: aws().environment() }) || "null");
  const records = (): string[] =>
    cli(
      "route53",
      "list-resource-record-sets",
      "--hosted-zone-id",
      hostedZoneId,
      "--query",
      "ResourceRecordSets[].join(' ', [Type, Name])",
    )
      .filter((each: string) => !/^(NS|SOA) /.test(each))
      .map((each: string) => each.replace(/_\w+/, "_acm"))
      .sort();
  const addRecord = (Name: string, Type: string, Value: string) => {
    const Changes = [{ Action: "CREATE", ResourceRecordSet: { Name, Type, TTL: 60, ResourceRecords: [{ Value }] } }];
    cli(
      "route53",
      "change-resource-record-sets",
      "--hosted-zone-id",
      hostedZoneId,
      "--change-batch",
      JSON.stringify({ Changes }),
    );
  };
  const alias = (domainName: string) => ({ domainName, hostedZoneId });
  const deploy = async (...aliases: Parameters<typeof entranceWith>[0]) => {
    terraform.writeJson(entranceWith(aliases));
    return changesIn(await terraform.apply());
  };

  beforeAll(() => {
    installAwsCli(folder);
    const PATH = `${folder}:${process.env.PATH}`;
    terraform = new Terraform(folder, { environment: (base) => ({ ...aws().environment(base), PATH }) });
    const zone = cli("route53", "create-hosted-zone", "--name", "example.com", "--caller-reference", "company");
    hostedZoneId = zone.HostedZone.Id.split("/").at(-1);
    // The checks of names ask no vendor.
    turnOnEarlyCheck(terraform, { https_proxy: "", http_proxy: "", no_proxy: "127.0.0.1" });
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test("keep their validation records through an upgrade, whose checks accept the library's own records", async () => {
    terraform.writeJson(withOwnedRecords(entranceWith([alias("www.example.com")])));
    await terraform.apply();
    const before = records();
    expect(before).toEqual(["A www.example.com.", "CNAME _acm.www.example.com."]);

    expect((await deploy(alias("www.example.com"))).sort()).toEqual([
      "Creating terraform_data Aliaswwwexamplecom_ValidationRecord",
      "Creating terraform_data ValidationRecord",
    ]);
    expect(records()).toEqual(before);
  });

  test("are added and removed without a change of other hosts", async () => {
    expect(await deploy(alias("example.com"), alias("www.example.com"))).toEqual([
      "Creating aws_acm_certificate Aliasexamplecom_Certificate",
      "Creating terraform_data Aliasexamplecom_ValidationRecord",
      "Creating aws_acm_certificate_validation Aliasexamplecom_Validation",
      "Creating aws_lb_listener_certificate Aliasexamplecom_Listener",
      "Creating aws_route53_record Aliasexamplecom_Domain",
    ]);

    // AWS refuses to delete a certificate that a listener uses.
    expect(await deploy(alias("example.com"))).toEqual([
      "Destroying aws_route53_record Aliaswwwexamplecom_Domain",
      "Destroying aws_lb_listener_certificate Aliaswwwexamplecom_Listener",
      "Destroying aws_acm_certificate_validation Aliaswwwexamplecom_Validation",
      "Destroying terraform_data Aliaswwwexamplecom_ValidationRecord",
      "Destroying aws_acm_certificate Aliaswwwexamplecom_Certificate",
    ]);
    expect(await terraform.plannedChanges()).toEqual([]);
  });

  test("fail before anything is created if the name leads to a different site, and move there on request", async () => {
    addRecord("www.example.com", "CNAME", "old-site.example.net");
    terraform.writeJson(entranceWith([alias("example.com"), alias("www.example.com")]));
    const refused = await terraform.try("apply", "-auto-approve");
    expect(refused.errors).toMatch(/already has the CNAME record www.example.com\s+Fix: .*deleteExisting: true/);
    expect(changesIn(refused.output)).toEqual([]);

    // The validation record of the earlier alias is still there, as that of a company's certificate would be.
    terraform.writeJson(entranceWith([alias("example.com"), { ...alias("www.example.com"), deleteExisting: true }]));
    const moved = await terraform.apply();
    expect(changesIn(moved).slice(-3)).toEqual([
      "Creating aws_lb_listener_certificate Aliaswwwexamplecom_Listener",
      "Creating terraform_data Aliaswwwexamplecom_Replacement",
      "Creating aws_route53_record Aliaswwwexamplecom_Domain",
    ]);
    expect(moved).toContain("old-site.example.net");
    expect(records().filter((each) => each.endsWith(" www.example.com."))).toEqual(["A www.example.com."]);
    expect(await terraform.plannedChanges()).toEqual([]);
  });

  test("get a new certificate after ACM has refused one", async () => {
    const file = join(folder, "terraform.tfstate");
    const state = readFileSync(file, "utf8");
    // The emulated ACM issues every certificate.
    writeFileSync(file, state.replace(/"status": "(ISSUED|PENDING_VALIDATION)"/, '"status": "FAILED"'));
    const { errors } = await terraform.try("plan", "-refresh=false");
    const address = unfinishedStepIn(errors.split("\n"));
    expect(address).toMatch(/^aws_acm_certificate\./);
    expect(await terraform.try("plan", "-refresh=false", `-replace=${address}`)).toMatchObject({ status: 0 });
    writeFileSync(file, state);
  });

  test("get a deleted validation record back when the renewal waits for it", async () => {
    const before = records();
    const zone = ["--hosted-zone-id", hostedZoneId];
    const sets = cli("route53", "list-resource-record-sets", ...zone, "--query", "ResourceRecordSets[?Type == 'CNAME']");
    const Changes = sets.map((ResourceRecordSet: object) => ({ Action: "DELETE", ResourceRecordSet }));
    cli("route53", "change-resource-record-sets", ...zone, "--change-batch", JSON.stringify({ Changes }));
    expect(records()).not.toEqual(before);

    // The emulated ACM renews nothing.
    const file = join(folder, "terraform.tfstate");
    const summary = { renewal_status: "PENDING_VALIDATION", renewal_status_reason: "", updated_at: "" };
    const waiting = `"renewal_summary": ${JSON.stringify([summary])}`;
    writeFileSync(file, readFileSync(file, "utf8").replaceAll('"renewal_summary": []', waiting));
    await terraform.run("apply", "-auto-approve", "-refresh=false");
    expect(records()).toEqual(before);
  });

  test("leave the validation records after a destroy, and the manual's policy allows all of that", async () => {
    await terraform.run("destroy", "-auto-approve");
    expect(records()).toEqual(["CNAME _acm.example.com.", "CNAME _acm.www.example.com."]);
    expect(await deniedCalls(aws())).toEqual([]);
  });
});
