import { copyFileSync, mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { describeWithAws } from "../support/embedded-aws";
import { Terraform } from "../support/terraform/terraform";

describeWithAws("the embedded AWS", (aws) => {
  let directory: string;
  let terraform: Terraform;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "embedded-aws-"));
    copyFileSync(join(__dirname, "main.tf"), join(directory, "main.tf"));
    terraform = new Terraform(directory, aws());
    await terraform.apply();
  });

  afterAll(() => {
    rmSync(directory, { recursive: true, force: true });
  });

  const output = async (name: string) => JSON.parse(await terraform.run("output", "-json", name)) as unknown;

  test("stores all attributes, so that a second plan is empty", async () => {
    expect(await terraform.plannedChanges()).toEqual([]);
  });

  test("creates a DNS record again after its deletion", async () => {
    const record = 'aws_route53_record.host["first"]';
    const applied = await terraform.run("apply", "-auto-approve", `-replace=${record}`, `-target=${record}`);
    expect(applied).toContain("1 added, 0 changed, 1 destroyed");
  });

  test("puts an instance into the zone of its interface", async () => {
    expect(await output("zone")).toBe("eu-west-1b");
  });

  test("assigns addresses that are neither used nor reserved", async () => {
    const addresses = (await output("addresses")) as string[];
    expect(new Set(addresses).size).toBe(20);
    expect(
      addresses.map((address) => Number(/^10\.20\.1\.(\d+)$/.exec(address)?.[1])).filter((last) => last < 4 || last > 254),
    ).toEqual([]);
    expect(addresses).not.toContain("10.20.1.70");
  });

  test("lists its machines with their unchanged user data", () => {
    expect(aws().machines()).toEqual([{ privateIp: "10.20.1.70", userData: "#cloud-config\nhostname: ${not a reference}\n" }]);
  });

  test("rejects requests that AWS rejects", async () => {
    const { errors: refusal } = await terraform.try("apply", "-auto-approve", "-refresh=false", "-var=refused=true");
    expect(refusal).toContain("InvalidPermission.Duplicate");
    expect(refusal).toContain("Address 10.20.1.3 is not a usable address");
    expect(refusal).toContain("Address 10.20.2.70 is not a usable address");
    expect(refusal).toContain("Address 10.20.1.70 is in use");
    expect(refusal).toContain("User data is limited to 16384 bytes");
    expect(refusal).toContain("InvalidVolume.ZoneMismatch");
    expect(refusal).toMatch(/InvalidInstanceType.*t3\.mediun/);
    expect(refusal).toContain("Volume of size 14GB is smaller than the image");
    expect(refusal).toContain("Value (us-east-1a) for parameter availabilityZone is invalid");
    expect(refusal).toContain("Unsupported volume type 'gp4'");
    expect(refusal).toContain("too small for volume type st1");
    expect(refusal).toContain("Volume iops of 10 does not fit a gp3 volume");
    expect(refusal).toContain("Volume iops of 3000 does not fit a io1 volume");
  });

  test("destroys all resources, including an instance's network interface", async () => {
    expect(await terraform.run("destroy", "-auto-approve", "-refresh=false")).toMatch(
      /Destroy complete! Resources: \d+ destroyed/,
    );
  });
});
