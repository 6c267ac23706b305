import { Construct, IConstruct } from "constructs";
import { AccessManifest } from "../../contracts/manifests/access";
import { MachineManifest, OperationsManifest, ServiceManifest } from "../../contracts/manifests/operations";
import { NetworkInterface } from "../../core/aws";
import { TerraformResource } from "../../core/terraform";
import { inputLines, inRestartOrder, updateRecords } from "../../in-place-update/records";
import { namesOf } from "../../machine/machine-contents";
import { MachineConfig } from "../../machine/merge";
import { awsCredentials } from "../../remote/aws-credentials";
import { MachineAccess } from "../../remote/machine-access";
import { RemoteStep } from "../../remote/remote-step";
import { terraformAddress } from "../../terraform/dependencies";
import { renderTemplate } from "../../terraform/template";
import { MachineResources } from "../aws/machine-resources";
import type { Machine, MachineSetProps } from "../machine-set-props";
import { BootStep } from "./boot-step";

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
  const { timeout: _timeout, healthTimeout: _healthTimeout, strictHostKeyChecking: _isStrict, ...options } = ssh;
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
