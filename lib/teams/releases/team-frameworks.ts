import { Construct } from "constructs";
import { ImportedFramework } from "../../frameworks/imported-framework";
import { IMarathonService } from "../../marathon";
import { ApplicationRegistry } from "../../marathon/applications/application-registry";
import { Routing } from "../../marathon/applications/routes/proxies";
import { MarathonApi, servicePortsOf } from "../../marathon/marathon-api";
import { MesosMasters } from "../../mesos";
import { IMetronomeService } from "../../metronome";
import { DCOS_INSTALLER } from "../../packages/dcos-installer";
import { FrameworkApi } from "../../workloads/framework-api";
import { ZooKeeperEnsemble } from "../../zookeeper";
import { PublishedValues } from "./published-values";
import { teamProxy } from "./team-proxy";

/** Imports require addresses. A team connects to none of the services, so these reserved ones appear in no stack. */
const NOWHERE = { hosts: ["unknown.invalid:2181"], cidrBlocks: ["192.0.2.0/32"] };

export interface TeamFrameworks {
  readonly marathon: IMarathonService;
  readonly metronome: IMetronomeService;
}

/** The services that a team's `MarathonApplication`s and `MetronomeJob`s deploy to. They write definitions for the newest versions. */
export function teamFrameworks(
  scope: Construct,
  published: PublishedValues,
  apis: Record<keyof TeamFrameworks, FrameworkApi>,
): TeamFrameworks {
  const { cidrBlocks } = NOWHERE;
  const zooKeeper = ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(scope, "ZooKeeper", NOWHERE);
  const masters = MesosMasters.fromMesosMastersAttributes(scope, "Masters", { zooKeeper, cidrBlocks });
  const marathon = new ImportedFramework(scope, "Marathon", { masters, cidrBlocks, hosts: [] }, 8080);
  const metronome = new ImportedFramework(scope, "Metronome", { masters, cidrBlocks, hosts: [] }, 9000);

  const marathonApi: MarathonApi = {
    ...apis.marathon,
    version: DCOS_INSTALLER.marathonVersion,
    options: {},
    servicePorts: servicePortsOf({}),
    contents: new ApplicationRegistry(),
    masters,
    isClosed: false,
    proxies: [teamProxy(published, marathon.connections)],
    routing: new Routing(),
    // Only the machine knows the zones, so it adds their constraint.
    resilience: { zonesOf: () => 0 },
  };
  const metronomeApi = { ...apis.metronome, version: DCOS_INSTALLER.metronomeVersion, options: {} };

  return {
    marathon: Object.assign(marathon, { _api: marathonApi }),
    metronome: Object.assign(metronome, { _api: metronomeApi }),
  };
}
