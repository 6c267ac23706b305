import { plannedAuthorities } from "../../../cli/secrets/authority-users";
import { MesosCluster } from "../../../lib";
import { missingForVendors } from "../../fakes/vendors/repositories";
import { describeUnless } from "../../support/describe-unless";
import { asCommandsRead } from "../../support/reference/examples";
import { aws, error, pathWith, project, setUpVendors, step } from "./step";

describeUnless(missingForVendors(), "the early check of a MesosCluster", () => {
  let ofDeployed: string[];
  setUpVendors();

  beforeAll(() => {
    const traefik = { publicHttps: { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABC" } };
    const stack = project.synthesize((scope) => new MesosCluster(scope, "Cluster", { name: "prod", traefik }));
    const record = { Name: "/stacks/first/0", Value: JSON.stringify(plannedAuthorities(asCommandsRead(stack))) };
    ofDeployed = [
      `*get-parameters-by-path*) printf %s '${JSON.stringify({ Parameters: [record] })}'`,
      `*describe-instances*) echo '["prod-master-1.prod.mesos.internal"]'`,
    ];
  });

  test("stops a second project with the same name, and not the first one", async () => {
    aws(...ofDeployed);
    expect(await step({ recordId: "second" })).toMatch(/^stops[^]*already uses the CA and the passwords under \/mesos\/prod\n/);
    expect(await step({ recordId: "first" })).toMatch(/^continues\n.* needs no early check/);
  });

  test("stops for a missing zone, and for too few Elastic IPs", async () => {
    aws(error("get-hosted-zone", "NoSuchHostedZone"), `*L-0263D0A3*) echo '{"Quota": {"Value": 2}}'`);
    // Without curl, the missing software hides no fault.
    const [, faults] = (await step({}, { PATH: pathWith("node", "aws") })).split(/^stops[^]*faults:/);
    expect(faults).toContain("- zone apps.example.com: the zone Z0123456789ABC does not exist");
    expect(faults).toContain("- quota Elastic IPs in eu-west-1: the stacks need 3, and the quota is 2");
  });

  test("names an old AWS CLI instead of the quota of Elastic IPs, which it cannot count", async () => {
    aws(`*L-0263D0A3*) echo '{"Quota": {"Value": 2}}'`, "--version) echo aws-cli/2.9.19");
    const output = await step({}, { PATH: pathWith("node", "aws") });
    expect(output).toMatch(/^continues[^]*AWS CLI: must be 2\.25\.0 or later, got 2\.9\.19/);
    expect(output).not.toContain("Elastic IPs");
  });
});
