import { Construct } from "constructs";
import { pythonProgram } from "../bundler/program";
import { lastingPath } from "../core/lasting-path";
import { stableDigest } from "../core/stable-digest";
import { TerraformStack } from "../core/terraform";
import { endpointsOf } from "../frameworks/framework-model";
import { frameworkUnit } from "../frameworks/framework-role";
import { jsonText } from "../machine/files/reference-escapes";
import { MachineRole } from "../machine/machine-fragment";
import { isUnresolved } from "../machine/unresolved";
import { IMesosMasters } from "../mesos/cluster";
import { MachineBuilder } from "../nodes/machine-builder";
import { INodes } from "../nodes/nodes";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { MarathonApi } from "./marathon-api";
import { MarathonModel } from "./marathon-model";
import { MarathonServiceProps } from "./marathon-props";

/** The settings of `programs/installed/release_reporter.py`. */
export interface ReleaseReporterSettings {
  readonly key: string;
  /** The URLs of the ensembles whose members or masters ask it. */
  readonly ensembles: readonly string[];
  /** The systemd service and the URL of the Marathon on its machine. */
  readonly service: string;
  readonly url: string;
}

/**
 * Makes the rolling updates of Marathon, its masters, and its ZooKeeper wait for its unfinished releases. A restart of any of them
 * can cost Marathon its leader.
 *
 * @param api called during synthesis, when all applications exist
 */
export function guardReleases(
  marathon: Construct,
  nodes: INodes,
  model: MarathonModel,
  { masters, zooKeeper }: MarathonServiceProps,
  api: () => MarathonApi | undefined,
): void {
  const name = lastingPath(marathon);
  const key = stableDigest(name).slice(0, 12);
  const local = { service: model.serviceName, endpoints: endpointsOf(nodes.fqdns, model.apiPorts[0]) };
  const ensembles = [...new Set([masters.zooKeeper, zooKeeper ?? masters.zooKeeper])];
  const ownMachines = new Set(nodes._machines.builders);
  const machines = electingMachines(nodes, masters, model.serviceName, ensembles);

  for (const [builder, { services, stack }] of machines) {
    const route = ownMachines.has(builder) ? { key, local } : { key };
    builder.marathons.push(() => ({ name, services, ...route, timeouts: timeoutsIn(stack, api()) }));
  }

  // An adoption adds no service to the hosts.
  const needsReporter = [...machines.keys()].some((builder) => !ownMachines.has(builder));
  if (needsReporter && !nodes.operatingSystem._isAdopted) {
    const urls = ensembles.map(({ connectString }) => `zk://${connectString}`);
    nodes._machines.add({ role: reporterRole(marathon, nodes, model, key, urls) });
  }
}

/** The machines with rolling updates, each with those of its services whose restart can cause an election. */
function electingMachines(
  ownNodes: INodes,
  masters: IMesosMasters,
  serviceName: string,
  ensembles: readonly IZooKeeperEnsemble[],
) {
  const components = [
    ...ensembles.map(({ _nodes }) => ({ nodes: _nodes, service: "zookeeper" })),
    { nodes: masters._nodes, service: "mesos-master" },
    { nodes: ownNodes, service: serviceName },
  ];
  const machines = new Map<MachineBuilder, { readonly services: readonly string[]; readonly stack: TerraformStack }>();
  for (const { nodes, service } of components) {
    if (nodes?._machines.access === undefined) {
      continue;
    }
    for (const builder of nodes._machines.builders) {
      machines.set(builder, { services: [...(machines.get(builder)?.services ?? []), service], stack: TerraformStack.of(nodes) });
    }
  }
  return machines;
}

/** An ID that is known after apply is left out, because its resource can depend on the machines. */
function timeoutsIn(stack: TerraformStack, api: MarathonApi | undefined): Record<string, number | null> {
  const own = (api?.deployed ?? []).filter(({ id, scope }) => !isUnresolved(id) && TerraformStack.of(scope) === stack);
  const timeouts = own.map(({ id, seconds }) => [id, seconds]);
  const withoutTimeout = own.flatMap(({ id, databases = [] }) => (databases.some(isUnresolved) ? [id] : databases));
  return Object.fromEntries([...timeouts, ...withoutTimeout.map((id) => [id, null])]);
}

function reporterRole({ node }: Construct, nodes: INodes, model: MarathonModel, key: string, ensembles: string[]): MachineRole {
  const service = `${model.serviceName}-releases`;
  const [program, settingsFile] = [`/etc/${service}/reporter.py`, `/etc/${service}/reporter.json`];
  const unit = frameworkUnit(nodes.operatingSystem, {
    description: "Reports Marathon's unfinished releases to rolling updates",
    documentation: "https://mesosphere.github.io/marathon/",
    // Only root can read Marathon's password. The sandbox leaves it no capability.
    user: "root",
    environmentFiles: [],
    workingDirectory: "/",
    execStart: `${nodes.operatingSystem._facts.python} ${program} ${settingsFile}`,
  });
  return {
    name: node.path,
    configure: ({ fqdn }) => {
      const [url] = endpointsOf([fqdn], model.apiPorts[0]);
      const settings: ReleaseReporterSettings = { key, ensembles, service: model.serviceName, url };
      return {
        files: [
          { path: program, content: pythonProgram("installed.release_reporter") },
          { path: settingsFile, content: `${jsonText(settings)}\n` },
        ],
        units: [{ name: `${service}.service`, content: unit }],
        services: [{ name: service, state: "started" }],
      };
    },
  };
}
