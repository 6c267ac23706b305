import { Construct, IConstruct } from "constructs";
import { NetworkInterface } from "../../core/aws";
import { TerraformResource } from "../../core/terraform";
import { inputLines, inRestartOrder, UpdateRecords, updateRecords } from "../../in-place-update/records";
import { HealthCheck } from "../../machine/health-check";
import { namesOf } from "../../machine/machine-contents";
import { MachineConfig } from "../../machine/merge";
import { AwsCredentials, awsCredentials } from "../../remote/aws-credentials";
import { MachineAccess, SshAccessOptions } from "../../remote/machine-access";
import { RemoteStep } from "../../remote/remote-step";
import { terraformAddress } from "../../terraform/dependencies";
import { renderTemplate } from "../../terraform/template";
import { MachineResources } from "../aws/machine-resources";
import type { Machine, MachineSetProps } from "../machine-set";
import { BootStep } from "./boot-step";

/** What commands need to find, reach, and check running machines. Values can be Terraform references. */
export interface OperationsManifest {
  readonly domainName: string;
  /** Distribution and version, such as `Ubuntu 24.04`. */
  readonly operatingSystem: string;
  readonly access?: AccessManifest;
  /** Credentials of the instances' AWS provider. Existing hosts have none. */
  readonly credentials?: AwsCredentials;
  readonly batchSize: number;
  /** One for each named machine, or one for a whole pool. */
  readonly machines: readonly MachineManifest[];
  readonly services: readonly ServiceManifest[];
  /** Files that can contain certificates. */
  readonly certificates: readonly string[];
  /** The attributes of a new instance that an apply does not change on a running one. */
  readonly newInstance?: Readonly<Partial<Record<"ami" | "instance_type" | "key_name" | "kms_key_id", string>>>;
  readonly group?: GroupManifest;
}

/** The Terraform addresses around an Auto Scaling group, and what `rotate` must know about its machines. */
export interface GroupManifest {
  /** Keeps the image until it is replaced. */
  readonly configuration: string;
  readonly template: string;
  /** The steps that replace outdated machines. */
  readonly steps: readonly string[];
  /** No update runs on these machines, so they have no records. Undefined if they have no secrets. */
  readonly records?: UpdateRecords;
  /** What restarts each service. */
  readonly inputs?: readonly string[];
}

export interface AccessManifest {
  /** Undefined for Systems Manager. */
  readonly ssh?: Omit<SshAccessOptions, "timeout" | "healthTimeout">;
  /** Credentials for Systems Manager. */
  readonly credentials?: AwsCredentials;
  readonly healthSeconds?: number;
}

/** A machine with the Terraform addresses of its resources. Those of a pool have the host names as keys. */
export interface MachineManifest {
  /** `<hostname>` in a pool. */
  readonly hostname: string;
  /** The name of an existing host in the cluster, unless it is `hostname` with the domain. */
  readonly fqdn?: string;
  /** Whether the step that sets up this existing host is the check before its adoption. */
  readonly isAdopted?: boolean;
  /** Address of an existing host. */
  readonly address?: string;
  readonly networkInterface?: string;
  /** `roleName` is the name that a volume has on the machine. */
  readonly volumes: ReadonlyArray<Readonly<Record<"name" | "roleName" | "volume" | "attachment", string>>>;
  /** Its step in a rolling update, or those of all batches. Without `access`, the record of the configuration that it booted with. */
  readonly steps: readonly string[];
  /** With `<hostname>` and `<private_ip>` for each machine. */
  readonly checks: readonly HealthCheck[];
  /** The services that the stack starts, in the order of their restarts. */
  readonly started: readonly string[];
  /** The packages whose versions only the stack changes: those with a version, and those of its services. */
  readonly controlledPackages: readonly string[];
}

/** A service that commands need more of than its health check. */
export type ServiceManifest = (MastersManifest | AgentsManifest | FrameworkManifest | TraefikManifest) & {
  /** Its machines, if it does not run on all. */
  readonly hostnames?: readonly string[];
};

export type FrameworkManifest = MarathonManifest | MetronomeManifest;

export interface MastersManifest {
  readonly kind: "masters";
  readonly masters?: undefined;
  /** Construct path of the nodes of their ZooKeeper, which has the lock of commands. Undefined for an imported ensemble. */
  readonly zooKeeper?: string;
}

export interface AgentsManifest {
  readonly kind: "agents";
  /** Construct path of the masters' nodes. Undefined for imported masters. */
  readonly masters?: string;
  /** Input of `programs/api/drain.py`. */
  readonly grace: number;
  readonly drains: boolean;
  /** Set if a stop or a replacement erases the work directory. */
  readonly hasInstanceStore?: boolean;
}

export interface MarathonManifest {
  readonly kind: "marathon";
  readonly masters?: string;
  /** Name of the systemd service. */
  readonly service: string;
  /** The name with which it registers in Mesos. */
  readonly frameworkName: string;
  /** Input of `programs/api/framework_client.py`. */
  readonly client: { readonly endpoints: readonly string[] };
  readonly version: string;
  /** The first and the last port that it assigns to services. Text, because they can be references. */
  readonly servicePorts: readonly string[];
}

export interface MetronomeManifest extends Omit<MarathonManifest, "kind" | "servicePorts"> {
  readonly kind: "metronome";
}

export interface TraefikManifest {
  readonly kind: "traefik";
  /** Construct path of the nodes of its Marathon's masters. Commands share their lock. */
  readonly masters?: string;
  /** The port of its dashboard. */
  readonly port: number;
}

/** Describes machines for commands. Call it during synthesis. */
export function operationsManifest(
  nodes: Construct,
  { machines, networkContext, privateIps, aws, rollout, scaling, batchSize = 1 }: MachineSetProps,
  services: readonly ServiceManifest[],
  lastSteps: readonly TerraformResource[],
): OperationsManifest {
  const [{ builder, resource }] = machines;
  const { operatingSystem, secretFiles } = builder.original;
  const kmsKey = aws?.spec.options.rootVolumeKmsKeyId;
  // An Auto Scaling group has no rolling updates, so only commands use its access.
  const access = scaling === undefined ? rollout?.access : aws?.spec.options.access;
  return {
    ...asTemplates({
      domainName: networkContext.domainName,
      operatingSystem: operatingSystem.toString(),
      batchSize,
      services,
      certificates: secretFiles.map(({ path }) => path).filter((path) => /(?<!key)\.(pem|crt)$/.test(path)),
      group: scaling && {
        configuration: addressIn(nodes, "configuration"),
        template: addressIn(nodes, "template"),
        steps: lastSteps.map(terraformAddress),
        records: secretFiles.length === 0 ? undefined : updateRecords(builder.original),
        inputs: inputLines(builder.config),
      },
    }),
    // Like the arguments of Terraform's resources, these values are not escaped.
    access: access && accessManifest(nodes, access, resource),
    credentials: aws && awsCredentials(nodes, {}, resource),
    newInstance: aws && {
      ami: aws.imageId,
      instance_type: aws.spec.instanceType,
      key_name: aws.spec.options.keyName,
      // The state has the key of an alias.
      kms_key_id: kmsKey?.includes(":key/") === true ? kmsKey : undefined,
    },
    machines: machines.map((machine, index) =>
      asTemplates(machineManifest(machine, privateIps[index], networkContext.domainName)),
    ),
  };
}

export function accessManifest(nodes: Construct, access: MachineAccess, instance?: TerraformResource): AccessManifest {
  const { _ssh: ssh, _healthSeconds: healthSeconds } = access;
  if (ssh === undefined) {
    return { credentials: awsCredentials(nodes, access, instance), healthSeconds };
  }
  const { timeout: _timeout, healthTimeout: _healthTimeout, ...options } = ssh;
  return { ssh: options, healthSeconds };
}

function machineManifest(machine: Machine, address: string, domainName: string): MachineManifest {
  const { builder, resource } = machine;
  const { hostname, fqdn, adoption, health: checks } = builder.original;
  const software = { checks, ...softwareOf(builder.original) };
  if (!(machine instanceof MachineResources)) {
    const ownName = resource.terraformResourceType === "null_resource" && fqdn !== `${hostname}.${domainName}`;
    return {
      hostname,
      ...(ownName && { fqdn }),
      ...(adoption && { isAdopted: true }),
      address,
      volumes: [],
      steps: [],
      ...software,
    };
  }
  const scope = resource.node.scope as IConstruct;
  const { children } = scope.node;
  const updates = children.filter((child) => child instanceof RemoteStep).filter((step) => !(step instanceof BootStep));
  const steps = updates.map((step) => terraformAddress(step.resource));
  return {
    hostname,
    networkInterface: children.filter((child) => child instanceof NetworkInterface).map(terraformAddress)[0],
    volumes: [...machine.volumes].map(([name, { roleName, volume, attachment }]) => ({
      name,
      roleName,
      volume: terraformAddress(volume),
      attachment: terraformAddress(attachment),
    })),
    steps: steps.length > 0 ? steps : [addressIn(scope, "booted-with")],
    ...software,
  };
}

/** Newer versions can break Mesos. Adopted hosts and a user's image have them without the stack's knowledge. */
const DOCKER_PACKAGES = ["docker", "docker.io", "docker-ce", "docker-ce-cli", "docker-engine"];

function softwareOf({ services, packages, health }: MachineConfig): Pick<MachineManifest, "started" | "controlledPackages"> {
  const started = inRestartOrder(namesOf(services, "started"));
  const controlled = packages.filter(({ name, version }) => version !== undefined || started.some((each) => name.includes(each)));
  const docker = health.some(({ kind }) => kind === "mesos-agent") ? DOCKER_PACKAGES : [];
  return { started, controlledPackages: [...new Set([...controlled.map(({ name }) => name), ...docker])] };
}

function addressIn({ node }: IConstruct, id: string): string {
  return terraformAddress(node.findChild(id) as TerraformResource);
}

/** Escapes the texts in a value for a Terraform local. */
export function asTemplates<Value>(value: Value): Value {
  return JSON.parse(renderTemplate(JSON.stringify(value), (name) => `<${name}>`));
}
