import { CniNetwork } from "../../../lib";
import { describeUnless } from "../../support/describe-unless";
import { missingSystemdAnalyze, unitComplaints } from "../../support/formats/systemd-analyze";
import { agent } from "./agents";

const bridge = (name: string, props: object = {}) =>
  CniNetwork.bridge(name, { bridge: `${name}0`, ipam: { subnet: "172.16.28.0/24" }, ...props });

describeUnless(missingSystemdAnalyze, "systemd", () => {
  test("accepts the order of forwarding and Docker", () => {
    const { files } = agent({ cniNetworks: [bridge("test")], flags: { containerizers: ["docker", "mesos"] } });
    const docker = { path: "/usr/local/lib/systemd/system/docker.service", content: "[Service]\nExecStart=/bin/true\n" };
    const units = files.filter(({ path }) => /cni-forwarding|docker\.service\.d/.test(path));
    expect(units).toHaveLength(2);
    expect(unitComplaints([...units, docker])).toBe("");
  });
});
