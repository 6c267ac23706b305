import { JavaRuntime, OperatingSystem } from "../../lib";
import { FrameworkCluster } from "../../lib/frameworks/framework-model";
import { LIBRARY } from "../marathon/marathons";
import { SECRET } from "../support/inputs/edge-cases";

const operatingSystem = OperatingSystem.UBUNTU_24_04;

export const CLUSTER: FrameworkCluster = { connectString: "zk-1:2181", masters: { zkUrl: "zk://zk-1:2181/mesos" } };

export const TLS = { certificate: SECRET, privateKey: SECRET };

export const ZK_CREDENTIALS = { zkAuthentication: { username: "framework", password: SECRET } };

/** What the roles of Marathon and Metronome both need. */
export const SOFTWARE = {
  operatingSystem,
  java: JavaRuntime.distribution(8)._installOn("Stack/Framework", operatingSystem, "amd64"),
  library: LIBRARY._installOn("Stack/Framework", operatingSystem),
  secrets: { hidesVariables: false },
};
