import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { ConfigurationError, ErrorDetails, unresolvedValue } from "../../core/errors";
import { lastingStackId } from "../../core/lasting-path";
import { Size } from "../../core/size";
import { warn } from "../../core/warnings";
import { isUnresolved } from "../../machine/unresolved";
import { checkProperties } from "../../properties/check-properties";
import { checkUnique, checkValue, ValueType } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import { hasInstanceStore } from "../agents/disks/instance-store";
import { IMesosMasters } from "../cluster";
import { isAtLeast } from "../flags/mesos-build";
import { MesosResource, MesosResources } from "../resources/mesos-resources";
import { label, Resource } from "../resources/resource-model";
import { resourceJson } from "../resources/resource-parser";
import { excessAmounts, misspelledResources } from "../resources/resource-warnings";
import { agentNames } from "./agent-names";
import { MasterApi } from "./master-api";

/** A directory on an agent that persists when tasks end. */
export interface MesosPersistentVolume {
  /** ID, unique for the role on the agent: at most 255 characters, without slashes. */
  readonly id: string;

  /** Name of the directory in the sandbox of tasks. It cannot change later. */
  readonly containerPath: string;

  /**
   * Size on the disk of the agent's work directory, preferably in whole MiB. Since Mesos 1.6.0, it can grow and shrink, regardless of the
   * volume's contents.
   */
  readonly size: Size;
}

/** What to do with persistent volumes that are removed from the stack. */
export enum MesosVolumesOnRemoval {
  /** Keeps the volumes with their data and reserved disk. The output lists them. */
  KEEP = "keep",
  /** Destroys the volumes and deletes all data on them. */
  DESTROY = "destroy",
}

/** Properties of `MesosReservation`. */
export interface MesosReservationProps {
  /** The cluster's masters. They must be in the same stack, with `access` to their machines. */
  readonly masters: IMesosMasters;

  /** Host name of the agent's machine, such as `agents-0001`. For an agent outside this app, include the domain. Not an agent of an autoscaling pool. */
  readonly agent: string;

  /** The role to reserve resources for. It can contain slashes (a hierarchy) since Mesos 1.3.0. */
  readonly role: string;

  /**
   * Principal of the reservation, for `unreserveResources` and `destroyVolumes` in ACLs.
   *
   * @default - the masters' `authentication.operator` if their HTTP endpoints require authentication, because Mesos accepts no other; otherwise
   * none
   */
  readonly principal?: string;

  /**
   * Resources to reserve in addition to the volumes. They cannot have roles.
   *
   * @default - only the disk of the volumes
   */
  readonly resources?: MesosResources;

  /**
   * Persistent volumes. The library also reserves their disk.
   *
   * @default - none
   */
  readonly volumes?: MesosPersistentVolume[];

  /**
   * What to do with volumes that you remove from `volumes`, or with the whole construct. The last applied value counts, so apply `DESTROY` before
   * you remove the construct.
   *
   * @default MesosVolumesOnRemoval.KEEP
   */
  readonly volumesOnRemoval?: MesosVolumesOnRemoval;
}

/**
 * Resources on one agent that are reserved for a role in a running cluster, with persistent volumes. Unlike static reservations in the
 * `resources` of pools, they can grow and shrink. An apply reserves or releases only the difference.
 *
 * The library marks its reservations with the label `mesos-constructs` and the stack's ID, and does not change other reservations of the role.
 * Removing the construct releases everything that is not in use, except volumes, because they contain data.
 *
 * The masters' ACLs must allow `reserveResources`, `unreserveResources`, `createVolumes`, `destroyVolumes`, `viewRoles`, and for resized volumes
 * `resizeVolumes` for `authentication.operator`.
 *
 * @see https://mesos.apache.org/documentation/latest/reservation/
 * @see https://mesos.apache.org/documentation/latest/persistent-volume/
 * @example
 * new MesosReservation(stack, "Database", { masters, agent: pool.nodes.hostnames[0], role: "db", resources: MesosResources.parse("cpus:1") });
 */
export class MesosReservation extends Construct {
  public constructor(scope: Construct, id: string, props: MesosReservationProps) {
    super(scope, id);
    props = checkProperties(this, "MesosReservationProps", props);
    if (isUnresolved(props.volumesOnRemoval)) {
      throw unresolvedValue(this.node.path, "volumesOnRemoval");
    }

    const { path } = this.node;
    const { masters, role, volumes = [], volumesOnRemoval = MesosVolumesOnRemoval.KEEP } = props;
    const api = new MasterApi(this, masters);
    const [agent] = agentNames(this, masters, "agent", props.agent);
    const principal = checkOwner(path, api, props);
    const resources = checkContents(path, props);

    const disks = volumes.map(({ size }) => MesosResource.disk(size)._resource);
    this.warnAboutResources(masters, agent, [...resources, ...disks]);
    if (volumes.length > 0) {
      checkLater(this, () => ({ errors: [erasedVolumes(masters, agent)] }));
      masters._pools.volumePlacements.push(({ _nodes }) => _nodes?._machines.fqdns?.includes(agent) === true);
    }
    masters._pools.reservations.push({ agent, role, resources, volumes: disks });

    const destroys = volumesOnRemoval === MesosVolumesOnRemoval.DESTROY;
    const common = { role, agent, principal, label: lastingStackId(this), destroys };
    api.apply({
      kind: "reservation",
      what: `reservation for role ${role} at ${agent}`,
      values: {
        role,
        agent,
        ...(principal === undefined ? {} : { principal }),
        resources: props.resources?._resolve(path) ?? "",
        ...Object.fromEntries(volumes.map((volume) => [`volume ${volume.id}`, `${volume.size} at ${volume.containerPath}`])),
        ...(volumes.length === 0 ? {} : { volumesOnRemoval }),
      },
      input: () => ({ ...common, resizes: isAtLeast(api.build, "1.6.0") }),
      described: {
        resources: resources.map(resourceJson),
        volumes: volumes.map(({ id: volume, containerPath, size }) => ({ id: volume, containerPath, size: size.toMebibytes() })),
      },
      removal: {
        input: common,
        manualCommand: `POST /unreserve with the resources of ${agent} that GET /slaves shows with the label mesos-constructs=${common.label}`,
      },
      needs: [
        { action: "view_roles", name: role },
        { action: "reserve_resources", name: role },
        { action: "unreserve_resources", name: principal },
        ...(volumes.length > 0 ? [{ action: "create_volumes", name: role }] : []),
        ...(destroys ? [{ action: "destroy_volumes", name: principal }] : []),
      ],
    });
  }

  /** A running agent can have more than its pool says, because it keeps its instance type until it is replaced. */
  private warnAboutResources(masters: IMesosMasters, agent: string, resources: readonly Resource[]): void {
    misspelledResources(
      "resources",
      resources.map(({ name }) => name),
    ).forEach(({ id, text }) => warn(this, id, text));
    masters._pools.forEach(this, (_, { node, _nodes, _offer = {} }) => {
      if (_nodes?._machines.fqdns?.includes(agent) === true) {
        excessAmounts(resources, _offer).forEach(({ name, amount, limit }) =>
          warn(
            this,
            "reservation-too-large",
            `the reservation needs ${name}:${amount}, but agents of ${node.path} offer at most ${name}:${limit}; reserve less, or use larger agents`,
          ),
        );
      }
    });
  }
}

function erasedVolumes(masters: IMesosMasters, agent: string): ErrorDetails | undefined {
  const pool = masters._pools.all.find((each) => hasInstanceStore(each) && each._nodes?._machines.fqdns?.includes(agent));
  return (
    pool && {
      what: `volumes cannot be on an agent of ${pool.node.path}, because a stop erases the disks of \`instanceStore\``,
      got: agent,
      fix: "use an agent of a pool without instanceStore",
    }
  );
}

const VOLUME_ID = literal(
  text(/^(?!\.{1,2}$)[^/\\\p{Cc}]{1,255}$/u, "1 to 255 characters without slashes, and not . or ..", "data"),
);

const DIRECTORY_NAME = literal(
  text(/^(?!\.{0,2}$)[^/\p{Cc}:]+$/u, "the name of a directory in the sandbox, without slashes and colons", "data"),
);

const VOLUME_SIZE: ValueType = {
  description: "greater than 0",
  example: "Size.gibibytes(10)",
  accepts: (size) => (size as Size).toBytes() > 0,
};

/** Checks the role and the principal. Returns the principal that makes the reservation. */
function checkOwner(path: string, api: MasterApi, { role, principal }: MesosReservationProps): string | undefined {
  api.checkRole(role);
  if (role === "*") {
    throw new ConfigurationError(path, {
      what: "role must not be *, the role of unreserved resources",
      fix: "use the role that needs the resources",
    });
  }

  if (api.principal !== undefined && principal !== undefined && principal !== api.principal) {
    throw new ConfigurationError(path, {
      what: `principal must be the operator ${api.principal}`,
      got: principal,
      fix: "omit it",
    });
  }
  return api.principal ?? principal;
}

/** Checks the resources and the volumes. Returns the resources. */
function checkContents(path: string, props: MesosReservationProps): readonly Resource[] {
  const { volumes = [] } = props;
  const resources = props.resources?._checked(path) ?? [];
  const withRole = resources.find((resource) => resource.role !== undefined);
  if (withRole !== undefined) {
    throw new ConfigurationError(path, {
      what: "resources of a reservation must not have roles",
      got: label(withRole),
      fix: "omit the role, and set `role` for all of them",
    });
  }
  if (resources.length === 0 && volumes.length === 0) {
    throw new ConfigurationError(path, {
      what: "a reservation requires resources or volumes",
      fix: "add one, or remove the construct",
    });
  }

  volumes.forEach(({ id: volume, containerPath, size }, i) => {
    checkValue(path, { [`volumes[${i}].id`]: volume ?? null }, VOLUME_ID);
    checkValue(path, { [`volumes[${i}].containerPath`]: containerPath ?? null }, DIRECTORY_NAME);
    checkValue(path, { [`volumes[${i}].size`]: size }, VOLUME_SIZE);
  });
  checkUnique(path, "IDs of volumes", volumes, (volume) => volume.id);
  return resources;
}
