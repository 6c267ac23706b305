import {
  ClusterSecurity,
  JenkinsMesos,
  MarathonService,
  MesosMasters,
  MetricsDestination,
  MetronomeService,
  ZooKeeperEnsemble,
} from "../../lib";
import { LEAST } from "../jenkins/jenkinses";
import { archive, LIBRARY } from "../marathon/marathons";
import { archive as metronome } from "../metronome/metronomes";
import { newNetwork, newStack } from "../support/cluster";
import { withMasters } from "./clusters";

const marathon = (props: object) => {
  const { stack, masters } = withMasters();
  new MarathonService(stack, "Marathon", { masters, size: 1, packages: archive(), nativeJavaLibrary: LIBRARY, ...props });
};
const metronomeWith = (props: object) => {
  const { stack, masters } = withMasters();
  new MetronomeService(stack, "Metronome", { masters, size: 1, archive: metronome(), nativeJavaLibrary: LIBRARY, ...props });
};

test.each<[string, string, () => unknown]>([
  ["httpPort", "Marathon", () => marathon({ httpPort: 80 })],
  ["httpsPort", "Marathon", () => marathon({ httpsPort: 443 })],
  ["libprocessPort", "Marathon", () => marathon({ libprocessPort: 1023 })],
  ["httpPort", "Metronome", () => metronomeWith({ httpPort: 80 })],
  [
    "slaveAgentPort",
    "Jenkins",
    () => {
      const { stack, masters } = withMasters();
      new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, slaveAgentPort: 50 });
    },
  ],
  ["port", "Telegraf", () => MetricsDestination.prometheus({ port: 80 })],
])("rejects ports that only root can open: %s of %s", (property, service, attempt) => {
  expect(attempt).toThrow(`${property} must be from 1024 to 65535, because ${service} does not run as root, got `);
});

test("accepts privileged ports for masters, which run as root", () => {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  expect(() => new MesosMasters(stack, "Masters", { zooKeeper, port: 443, security: ClusterSecurity.open() })).not.toThrow();
});
