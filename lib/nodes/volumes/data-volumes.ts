import { Construct } from "constructs";
import { EbsVolume, VolumeAttachment } from "../../core/aws";
import { Size } from "../../core/size";
import { TerraformElement, TerraformStack, Token } from "../../core/terraform";
import { FORMER_VOLUME_NAMES } from "../../migrations/agent-volume-names";
import { checkValue } from "../../settings/check-value";
import { removedBlocks } from "../../terraform/removed-blocks";
import { escapeTemplate } from "../../terraform/template-text";
import { WHOLE_GIBIBYTES } from "../aws/machine-spec";
import { DataVolumeProps } from "./data-volume-props";
import { checkVolume } from "./volume-limits";

/** Device of each component's data volume, by the name of the volume in Terraform. Deployed attachments can have the devices from /dev/sdf on, and keep them. */
export const DEVICES = {
  zookeeper: "/dev/sdj",
  "mesos-master": "/dev/sdk",
  "mesos-agent": "/dev/sdl",
  jenkins: "/dev/sdm",
  framework: "/dev/sdn",
  sdp: "/dev/sdp",
  sdq: "/dev/sdq",
  sdr: "/dev/sdr",
  sds: "/dev/sds",
  sdt: "/dev/sdt",
  sdu: "/dev/sdu",
  sdv: "/dev/sdv",
  sdw: "/dev/sdw",
} as const;

export type VolumeName = keyof typeof DEVICES;

/** Users' volumes are named after their devices. Terraform can forget a removed volume only if the library still knows its name. */
export const ADDITIONAL_VOLUMES = (Object.keys(DEVICES) as VolumeName[]).filter((name) => DEVICES[name] === `/dev/${name}`);

/** A data volume for a component. The role defines its mount point, and the user its size and type. */
export interface VolumeRequest {
  readonly name: VolumeName;
  /** Name of the volume in the role, if it differs from `name`. */
  readonly roleName?: string;
  /** The only machines that get the volume. By default, all machines do. */
  readonly fqdns?: readonly string[];
  readonly props: DataVolumeProps;
  readonly defaultSize: Size;
}

/** Common arguments of aws_ebs_volume for members and pools. */
export function ebsVolume(path: string, { name, props, defaultSize }: VolumeRequest) {
  const { volumeType: type = "gp3" } = props;
  const requested = props.size ?? defaultSize;
  checkValue(path, { [`size of the data volume ${name}`]: requested }, WHOLE_GIBIBYTES);
  const size = requested.toGibibytes();
  checkVolume(path, name, type, size, props);
  return {
    size,
    type,
    iops: props.iops,
    throughput: props.throughput,
    encrypted: true,
    finalSnapshot: props.finalSnapshot ?? true,
    // The provider waits for the final snapshot, which takes hours for a large volume.
    timeouts: { delete: "24h" },
    lifecycle: {
      // Most of these changes would replace the volume with an empty one.
      ignoreChanges: [
        "availability_zone",
        "encrypted",
        "kms_key_id",
        "timeouts",
        ...(keepsFinalSnapshot(props) ? ["final_snapshot"] : []),
      ],
    },
  };
}

/**
 * If only `final_snapshot` changes, the provider sends an empty modification, which EC2 refuses for all types but gp3. Ignoring the change is safe
 * only if it turns the snapshot off.
 */
function keepsFinalSnapshot({ finalSnapshot, volumeType = "gp3" }: DataVolumeProps): boolean {
  return finalSnapshot === false && volumeType !== "gp3" && !Token.isUnresolved(volumeType);
}

/** Makes plans say if an existing volume ignores `finalSnapshot: false`. */
export function reportFinalSnapshot(volume: EbsVolume, { name, props }: VolumeRequest): void {
  if (keepsFinalSnapshot(props)) {
    const volumes = volume.forEach === undefined ? `[${volume.fqn}]` : volume.fqn;
    const message =
      `[${escapeTemplate(volume.node.scope?.node.path ?? "")}] the existing ${props.volumeType} volume ${name} still gets a final snapshot, because ` +
      "the AWS provider can turn it off only for gp3; delete the snapshot after the destroy, or change volumeType to gp3";
    TerraformStack.of(volume).addOverride(`check.${volume.friendlyUniqueId}`, {
      assert: [{ condition: `\${!anytrue([for volume in ${volumes} : volume.final_snapshot])}`, error_message: message }],
    });
  }
}

/** A resource that may exist, with the ID of its construct. */
interface VolumeResource {
  readonly id: string;
  readonly address: string;
}

/**
 * Makes Terraform forget the volumes of components that you remove from running machines. Otherwise, Terraform would wait forever to delete
 * them, and would stop machines whose attachments were deployed with `stop_instance_before_detaching`.
 */
export class DataVolumes extends TerraformElement {
  private readonly resources: ReadonlyMap<string, readonly VolumeResource[]>;

  /** @param machine parent construct of the volumes */
  public constructor(private readonly machine: Construct) {
    super(machine, "data-volumes");
    const names = [...Object.keys(DEVICES), ...Object.keys(FORMER_VOLUME_NAMES)];
    this.resources = new Map(
      names.map((name) => [
        name,
        [
          this.resource(EbsVolume.tfResourceType, `${name}-volume`),
          this.resource(VolumeAttachment.tfResourceType, `${name}-attachment`),
        ],
      ]),
    );
  }

  public override toTerraform(): Record<string, unknown> {
    const moved: Array<Record<"from" | "to", string>> = [];
    const left: string[] = [];
    for (const [name, resources] of this.resources) {
      const present = this.resources.get(FORMER_VOLUME_NAMES[name] ?? name) ?? [];
      resources.forEach(({ address: from }, index) => {
        const { id, address: to } = present[index];
        if (this.machine.node.tryFindChild(id) === undefined) {
          left.push(from);
        } else if (from !== to) {
          moved.push({ from, to });
        }
      });
    }
    return { ...(moved.length === 0 ? {} : { moved }), ...removedBlocks(left) };
  }

  /** The ID and address of a resource, even if it does not exist. */
  private resource(type: string, id: string): VolumeResource {
    const element = new TerraformElement(this.machine, id);
    const address = `${type}.${element.friendlyUniqueId}`;
    this.machine.node.tryRemoveChild(id);
    return { id, address };
  }
}
