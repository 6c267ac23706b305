import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { TerraformResource } from "../core/terraform";
import { registerUnique } from "../core/unique-keys";
import { definitionsJson, ExpectedDefinition } from "../in-place-update/adoption";
import { keyCommandLines } from "../in-place-update/commands";
import { ScriptOptions } from "../in-place-update/preamble";
import { asAdopted } from "../machine/adoption";
import { volumesAsDirectories } from "../machine/data-volume";
import { keyDownloads, rolloutTriggers } from "../machine/machine-contents";
import { OutboundSettings } from "../machine/outbound";
import { Architecture, placeholder } from "../machine/placeholders";
import { withUpstartJobs } from "../machine/services/upstart";
import { usesApt } from "../machine/software/repository-files";
import { SETUP_MARK, watchSetup } from "../migrations/stack-age";
import { NetworkContext } from "../network/network-context";
import { registerHostname } from "../network/unique-names";
import { MachineAccess } from "../remote/machine-access";
import { RemoteTarget } from "../remote/management-host";
import { RemoteScript } from "../remote/remote-script";
import { RemoteStep } from "../remote/remote-step";
import { changeDigest } from "../terraform/change-digest";
import { vendorKeysOf } from "./defaults/machine-defaults";
import { addDescription } from "./description-local";
import type { ExistingHost, ExistingHostsProps } from "./existing-hosts";
import { IP_LENGTH, MachineBuilder } from "./machine-builder";
import { Machine } from "./machine-set-props";
import { BatchMember, Rollout } from "./updates/rollout";
import { VolumeRequest } from "./volumes/data-volumes";

/** The properties of the hosts, with their defaults. */
type HostProps = Omit<ExistingHostsProps, "architecture"> & {
  readonly architecture: Architecture;
  readonly access: MachineAccess;
  readonly outbound?: OutboundSettings;
};

/**
 * One existing machine. A first step does the work of cloud-init: it sets up the machine and starts its services. It does not wait for other
 * machines, because the first voter would wait forever. Rolling updates apply later changes. On an adopted host, the first step only
 * checks that the rolling update is safe.
 */
export class ExistingHostMachine extends Construct implements Machine {
  /** Connection data for steps on the machine. */
  public readonly target: RemoteTarget;

  public readonly builder: MachineBuilder;

  /** The step that sets up the machine. */
  public readonly resource: TerraformResource;

  public readonly records = [];

  public readonly fqdn: string;

  public readonly definitions: Array<() => ExpectedDefinition> = [];

  private readonly architecture: Architecture;

  private readonly descriptionTrigger: Record<string, string>;

  public constructor(scope: Construct, { hostname, address, fqdn }: ExistingHost, network: NetworkContext, props: HostProps) {
    super(scope, hostname);
    const { path } = this.node;
    const { operatingSystem, memory, access, outbound } = props;
    const isAdopted = props.adopted === true;
    this.architecture = props.architecture;

    registerHostname(this, network, hostname);
    // Different bastions can lead to different machines with the same address.
    const holder = registerUnique(this, "existing host", access._ssh?.bastion?.host ?? "", address);
    if (holder !== undefined) {
      throw new ConfigurationError(path, {
        what: `this machine is already configured by ${holder}`,
        got: address,
        fix: "use one ExistingHosts for all components of a machine, or correct the address",
      });
    }

    this.fqdn = fqdn ?? `${hostname}.${network.domainName}`;
    this.builder = new MachineBuilder({
      path,
      operatingSystem,
      machine: { hostname, fqdn: this.fqdn, privateIp: placeholder("private_ip") },
      memory,
      outbound,
      vendorKeys: vendorKeysOf(this),
      transform: (sum) => {
        const machine = volumesAsDirectories(isAdopted ? asAdopted(sum) : sum);
        return operatingSystem._hasUpstart ? withUpstartJobs(machine) : machine;
      },
    });
    this.builder.setPlaceholder("private_ip", { reference: address, longest: IP_LENGTH });
    this.builder.addRole({
      name: path,
      // Cloud images include Python for cloud-init, and yum needs it.
      configure: () => ({ packages: usesApt(operatingSystem) ? [{ name: "python3" }] : [] }),
    });

    this.target = { host: address, hostname, operatingSystem };
    this.resource = new RemoteStep(this, "setup", {
      access,
      target: this.target,
      run: () => this.script(isAdopted ? { mode: "check" } : { isFirstSetup: true }),
      // A check that has passed says nothing about a different configuration.
      triggers: () => ({
        ...this.identity,
        ...(isAdopted ? { checked: changeDigest(JSON.stringify(rolloutTriggers(this.builder.config))) } : SETUP_MARK),
      }),
    }).resource;
    if (!isAdopted) {
      watchSetup(this.resource);
    }
    this.descriptionTrigger = addDescription(this, this.builder, this.resource, {
      setUp: (config) => ({ commands: keyCommandLines(keyDownloads(config)), firstUnits: [] }),
      known: () => this.builder.references,
    });
  }

  /** The machine's part of a rolling update, which starts after all machines of the group are set up. */
  public update(rollout: Rollout, setups: readonly TerraformResource[]): BatchMember {
    return {
      scope: this,
      id: "rollout",
      fqdns: this.fqdn,
      target: this.target,
      script: (options) => this.script(options),
      triggers: () => ({
        ...this.identity,
        ...this.builder.triggers,
        ...this.descriptionTrigger,
        ...rollout.impactOn(this.builder.config),
      }),
      dependsOn: setups,
    };
  }

  public addVolumes(volumes: readonly VolumeRequest[]): TerraformResource[] {
    const disk = volumes.find(({ props }) => Object.values(props).some((value) => value !== undefined));
    if (disk !== undefined) {
      throw new ConfigurationError(this.node.path, {
        what: `properties of the data volume ${disk.name} have no effect on existing hosts, which store data on their own disks`,
        fix: "remove them, and mount your own disk at the data directory if necessary",
      });
    }
    return [];
  }

  /** The update of an adopted host compares the definitions again, because it can run days after the check. */
  private script(options: ScriptOptions): RemoteScript {
    const definitions = this.target.operatingSystem._isAdopted
      ? definitionsJson(this.definitions.map((each) => each()))
      : undefined;
    const expected = { architecture: this.architecture, isInstance: false };
    return this.builder.script({ ...options, expected, definitions });
  }

  private get identity(): Record<string, string> {
    return { fqdn: this.fqdn, address: this.target.host };
  }
}
