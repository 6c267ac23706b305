import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { WORK } from "../../../scripts/embedded-aws/folders";
import { describeWithTerraform } from "../../support/embedded-aws";
import { demo } from "../../support/projects/demo";

describeWithTerraform("the demo", () => {
  test("deploys the README's cluster without a warning, and reads its machines back", async () => {
    let log = "";
    const { output, ...result } = await demo(["--keep"], {}, async (printed) => {
      const [, launcher] = /^ {2}emulated=(.*)/m.exec(printed) ?? [];
      log = readFileSync(join(dirname(launcher), "log"), "utf8");
    });

    expect(result).toEqual({ status: 0, errors: [] });
    expect(log).toContain("Apply complete!");
    expect(log).toContain("mesos-constructs: created /mesos/prod/tls/authority-key");
    // Providers from a local mirror have checksums only for this platform.
    expect(log.match(/\bWarning: (?!Incomplete lock file).*/g)).toBeNull();

    expect(output).toMatch(/ZooKeeperEnsemble .* prod-master-1, prod-master-2, prod-master-3\n/);
    expect(output).toMatch(/JenkinsMesos .* prod-jenkins-1\n/);
    expect(output).toMatch(/prod-master-2\.prod\.mesos\.internal +A 10\.20\.(\d+)\.(\d+) +PTR \2\.\1\.20\.10\.in-addr\.arpa\n/);
    expect(readFileSync(join(WORK, "demo/production/prod-master-2/rootfs/etc/mesos-master/quorum"), "utf8")).toBe("2\n");
  });
});
