import { Duration, MesosPackages, OperatingSystem } from "../../../lib";
import { masterMachines } from "../../support/masters/loopback-cluster";

type Settings = Parameters<typeof masterMachines>;

const dropIn = (name: string, ...settings: Settings) =>
  masterMachines(...settings)[0].dropIns.find((each) => each.name === `${name}.conf`)?.content;

test("an adopted master hands over with the port that it keeps", () => {
  const adoptedSettings = [{ hostnames: ["host-1"], flags: { port: "5055" } }];
  expect(dropIn("handover", { adoptedSettings }, { adopted: true })).toContain("mesos-handover 5055\n");
});

test("masters with TLS have a short first attempt to read the registry", () => {
  expect(dropIn("fetch-timeout")).toContain("MESOS_REGISTRY_FETCH_TIMEOUT=15secs\n");
});

test.each<[string, Settings]>([
  ["the user sets it", [{ flags: { registryFetchTimeout: Duration.minutes(5) } }]],
  ["they have no TLS", [{ tls: undefined }]],
  ["they are adopted", [{}, { adopted: true }]],
  [
    "systemd does not report aborts",
    [{ packages: MesosPackages.mesosphere({ version: "1.11.0" }) }, { operatingSystem: OperatingSystem.UBUNTU_16_04 }],
  ],
])("masters keep their timeout for the registry if %s", (_, settings) => {
  expect(dropIn("fetch-timeout", ...settings)).toBeUndefined();
});
