require("tsx/cjs");
const { missingForMachines } = require("../test/support/machine");

/** What this computer lacks for a booted cluster with real Mesos, Marathon, Metronome, and Docker. */
function missingForRealServices() {
  const unset = ["MESOS_DEBS", "DCOS_INSTALLER", "DOCKER_DEBS"].filter((name) => !process.env[name]);
  return [...missingForMachines(), ...unset.map((name) => `${name} is not set`)];
}

module.exports = { missingForRealServices };
