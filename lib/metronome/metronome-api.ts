import { Construct } from "constructs";
import { endpointsOf } from "../frameworks/framework-model";
import { ImportedFramework } from "../frameworks/imported-framework";
import { certificateFile } from "../frameworks/java-keystore";
import { IMesosMasters } from "../mesos/cluster";
import { INodes } from "../nodes/nodes";
import { checkValue } from "../settings/check-value";
import { keepsFlag } from "../settings/kept-settings";
import { DeploymentMachine } from "../workloads/deployment-stacks";
import { deploymentMachine, deploymentTargetOf, FrameworkFacts, importTarget } from "../workloads/deployment-target";
import { FrameworkApi, frameworkApi } from "../workloads/framework-api";
import { JobDependencies } from "./jobs/dependents";
import { MetronomeModel, VERSION } from "./metronome-model";
import { MetronomeServiceProps } from "./metronome-props";
import type { MetronomeServiceAttributes } from "./metronome-service";
import { MetronomeOptions } from "./options/metronome-options";

/** Access to the API of a Metronome, and its version. */
export interface MetronomeApi extends FrameworkApi {
  readonly version: string;
  readonly options: MetronomeOptions;
  readonly principal?: string;
  /** Whether adopted hosts have features that `options` lacks. */
  readonly keepsFeatures?: boolean;
}

/** Lists a Metronome for the commands. With `access` to its machines, returns its API and the text that imports it. */
export function describeMetronomeApi(
  service: Construct,
  nodes: INodes,
  { apiPorts, tls, serviceName, frameworkName, version, kept }: MetronomeModel,
  { allowedSecrets, authentication, masters, options = {} }: MetronomeServiceProps,
): (MetronomeApi & { readonly deploymentTarget: string }) | undefined {
  const client = {
    endpoints: endpointsOf(nodes.fqdns, apiPorts[0]),
    ...(tls === undefined ? {} : { certificate: certificateFile(serviceName) }),
  };
  nodes._machines.services.push({
    kind: "metronome",
    masters: masters._nodes?._machines.manifestPath,
    service: serviceName,
    frameworkName,
    client,
    version,
  });
  const facts = { client, version, options, principal: authentication?.principal, allowedSecrets };
  const machine = deploymentMachine(nodes);
  return (
    machine && {
      ...apiOn(service, masters, machine, facts),
      frameworkName,
      keepsFeatures: keepsFlag(kept, "features_enable") || keepsFlag(kept, "gpu_scheduling_behavior"),
      deploymentTarget: deploymentTargetOf("Metronome", { nodes, masters }, machine, facts, SHARED_OPTIONS),
    }
  );
}

const SHARED_OPTIONS = ["featuresEnable", "gpuSchedulingBehavior", "mesosUser"] as const;

/** An existing Metronome. */
export class ImportedMetronome extends ImportedFramework {
  public readonly _api?: MetronomeApi;

  public constructor(scope: Construct, id: string, attributes: MetronomeServiceAttributes) {
    super(scope, id, attributes, attributes.port ?? 9000);
    const target = importTarget<MetronomeOptions>(this, "Metronome", attributes);
    checkValue(this.node.path, { version: target?.facts.version }, VERSION);
    this._api = target && apiOn(this, this.masters, target.machine, target.facts);
  }
}

function apiOn(
  service: Construct,
  masters: IMesosMasters,
  machine: DeploymentMachine,
  facts: FrameworkFacts<MetronomeOptions>,
): MetronomeApi {
  const { client, version, options, principal } = facts;
  // The input of a removal is from the last apply, so only its arguments can have what the stack declares now.
  const removalArgs = (scope: Construct) => JobDependencies.of(scope, api.identity).imported;
  const api: FrameworkApi = frameworkApi(service, masters, machine, client, {
    deploy: "api.job",
    remove: "api.remove_job",
    removalArgs,
  });
  return { ...api, version, options, principal };
}
