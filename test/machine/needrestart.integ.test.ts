import { machineFiles } from "../../lib/machine/machine-contents";
import { Service } from "../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { describeUnless } from "../support/describe-unless";
import { ALL_SYSTEMS, machineOf } from "../support/stacks/one-machine";
import { missingTools, output } from "../support/tools";

const settingsOn = (os: OperatingSystem, ...services: Service[]) =>
  machineFiles(machineOf(os, { services })).filter(({ path }) => path.startsWith("/etc/needrestart/"));

const started = (name: string): Service => ({ name, state: "started" });

test("configures needrestart only on systems whose images contain it", () => {
  const having = ALL_SYSTEMS.filter((os) => settingsOn(os, started("zookeeper")).length > 0);
  expect(having.map(String)).toEqual(["Ubuntu 22.04", "Ubuntu 24.04"]);
});

test("does not configure needrestart on a machine without services", () => {
  expect(settingsOn(OperatingSystem.UBUNTU_24_04, { name: "mesos-master", state: "masked" })).toEqual([]);
});

/** Reads settings like needrestart, after its own, and returns the units that it restarts after a library update. */
const NEEDRESTART = `use strict;
use warnings FATAL => "all";
our %nrconf = (override_rc => { qr(^dbus) => 0 });
eval do { local $/; <STDIN> };
die $@ if $@;
my @restarted = grep { my $unit = $_; !grep { $unit =~ /$_/ && !$nrconf{override_rc}{$_} } keys %{ $nrconf{override_rc} } } @ARGV;
print join(" ", @restarted);
`;

describeUnless(missingTools("perl"), "needrestart", () => {
  function restarted(services: readonly Service[], units: readonly string[]): string[] {
    const [{ content }] = settingsOn(OperatingSystem.UBUNTU_24_04, ...services);
    return output("perl", ["-e", NEEDRESTART, ...units.map((unit) => `${unit}.service`)], { input: content }).split(" ");
  }

  test("does not restart the machine's services, but all others", () => {
    const services = [started("zookeeper"), started("mesos-master"), { name: "mesos-agent", state: "masked" } as const];
    const units = ["cron", "dbus", "mesos-agent", "mesos-master", "mesos-master-exporter", "my-zookeeper", "zookeeper"];
    expect(restarted(services, units)).toEqual([
      "cron.service",
      "mesos-agent.service",
      "mesos-master-exporter.service",
      "my-zookeeper.service",
    ]);
  });

  test("treats service names literally", () => {
    expect(restarted([started("marathon-a.b"), started("job@1")], ["marathon-a.b", "marathon-axb", "job@1"])).toEqual([
      "marathon-axb.service",
    ]);
  });
});
