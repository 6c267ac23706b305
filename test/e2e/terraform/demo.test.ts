import { newCluster, warningIds } from "../../cluster/clusters";
import { describeWithAws } from "../../support/embedded-aws";
import { Terraform } from "../../support/terraform/terraform";
import { temporaryFolder } from "../../support/tools";

describeWithAws("a new cluster", (aws) => {
  const folder = temporaryFolder();

  test("has no warning in its first plan", async () => {
    const publicHttps = { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABCDEFGHIJ" };
    const { stack, cluster } = newCluster({ traefik: { publicHttps } });
    cluster.addApplication("Shop", { image: "nginx:1.27", port: 80, healthCheckPath: "/", routes: [{ internetFacing: true }] });
    cluster.addJob("Report", { cmd: "date", schedule: { cron: "0 3 * * *" } });
    cluster.addJenkins("Jenkins");
    expect(warningIds(stack)).toEqual([]);

    const terraform = new Terraform(folder, aws());
    terraform.write(stack);
    expect((await terraform.run("plan")).match(/^Warning: [^]*/m)).toBeNull();
  }, 300_000);
});
