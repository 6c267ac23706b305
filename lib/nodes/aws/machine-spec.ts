import coerce from "semver/functions/coerce";
import lt from "semver/functions/lt";
import { ConfigurationError } from "../../core/errors";
import { Size } from "../../core/size";
import { architectureOf, correctedType, cpusOf, EC2_ARCHITECTURES, isBurstable, memoryOf } from "../../machine/instance-type";
import { OperatingSystem } from "../../machine/operating-system";
import { OutboundSettings } from "../../machine/outbound";
import { Architecture } from "../../machine/placeholders";
import { isUnresolved } from "../../machine/unresolved";
import { checkValue, ValueType } from "../../settings/check-value";
import { outboundSettings } from "../defaults/outbound-settings";
import { HttpTokens, MachineOptions } from "../machine-options";
import { MachineImage } from "./machine-image";

/** Checked machine options, including defaults. */
export interface MachineSpec {
  readonly operatingSystem: OperatingSystem;
  readonly image: MachineImage;
  readonly instanceType: string;
  readonly architecture: Architecture;
  /** Virtual CPUs of a machine, if the name of the instance type implies them. */
  readonly cpus?: number;
  /** Memory of a machine, if the name of the instance type implies it. */
  readonly memory?: Size;
  readonly rootVolumeGibibytes: number;
  readonly httpTokens: HttpTokens;
  readonly outbound?: OutboundSettings;
  readonly options: MachineOptions;
}

/** On types before Nitro, the name of a disk does not contain the ID of its volume. */
const PRE_NITRO_TYPES = /^(c1|c3|c4|cc2|cr1|d2|f1|g2|g3s?|h1|hs1|i2|i3|m1|m2|m3|m4|p2|p3|r3|r4|t1|t2|x1e?)\.(?!metal)/;
export const INSTANCE_TYPE: ValueType = {
  description: "a Nitro type, because only these name disks after their volumes",
  example: "t3.medium",
  accepts: (value) => !PRE_NITRO_TYPES.test(value as string),
};

export const WHOLE_GIBIBYTES: ValueType = {
  description: "whole GiB, at least 1",
  example: "Size.gibibytes(20)",
  accepts: (size) => Number.isInteger((size as Size).toGibibytes()) && (size as Size).toGibibytes() >= 1,
};

/** First version of cloud-init that supports a metadata service with tokens. */
const IMDS_V2_SINCE = "19.4.0";

/** The version of the image's cloud-init, if it is older than 19.4. */
export function oldCloudInit({ image, operatingSystem }: Pick<MachineSpec, "image" | "operatingSystem">): string | undefined {
  const version = image._cloudInitVersion ?? operatingSystem.cloudInitVersion;
  return lt(coerce(version) ?? "0.0.0", IMDS_V2_SINCE) ? version : undefined;
}

export function machineSpec(path: string, options: MachineOptions): MachineSpec {
  const {
    operatingSystem = OperatingSystem.UBUNTU_24_04,
    instanceType = "t3.medium",
    httpTokens = HttpTokens.REQUIRED,
  } = options;
  if (operatingSystem._hasUpstart) {
    throw new ConfigurationError(path, {
      what: "operatingSystem of new machines must have systemd, which their first boot and data volumes need",
      got: operatingSystem.toString(),
      fix: "use ExistingHosts, or a newer system",
    });
  }

  const architecture = architectureOf(instanceType);
  const { rootVolumeSize = Size.gibibytes(20), image = MachineImage._latest(path, operatingSystem, architecture) } = options;
  checkValue(path, { instanceType }, INSTANCE_TYPE);
  const meant = correctedType(instanceType);
  if (meant !== undefined) {
    throw new ConfigurationError(path, {
      what: "instanceType must have a size that EC2 offers",
      got: instanceType,
      fix: `did you mean ${meant}?`,
    });
  }

  checkValue(path, { rootVolumeSize }, WHOLE_GIBIBYTES);
  const cloudInit = oldCloudInit({ image, operatingSystem });
  if (httpTokens === HttpTokens.REQUIRED && cloudInit !== undefined) {
    throw new ConfigurationError(path, {
      what: "the image needs cloud-init 19.4 or later to read its user data with httpTokens: HttpTokens.REQUIRED",
      got: `cloud-init ${cloudInit}`,
      fix: "use a newer image, or set httpTokens: HttpTokens.OPTIONAL",
    });
  }

  if ((options.sshCidrs ?? []).length > 0 && options.keyName === undefined) {
    throw new ConfigurationError(path, {
      what: "sshCidrs has no effect without keyName",
      fix: "set keyName, or remove sshCidrs",
    });
  }

  const needed = EC2_ARCHITECTURES[architecture];
  const found = image._architecture ?? needed;
  if (!isUnresolved(found) && !isUnresolved(instanceType) && found !== needed) {
    throw new ConfigurationError(path, {
      what: `image must be for ${needed}, like the instance type ${instanceType}`,
      got: found,
      fix: `set image to MachineImage.lookup({ ..., architecture: "${needed}" }), or use a different instance type`,
    });
  }

  return {
    operatingSystem,
    image,
    instanceType,
    architecture,
    cpus: cpusOf(instanceType),
    memory: memoryOf(instanceType),
    rootVolumeGibibytes: rootVolumeSize.toGibibytes(),
    httpTokens,
    outbound: outboundSettings(path, options),
    options: { ...options, rootVolumeKmsKeyId: options.rootVolumeKmsKeyId ?? options.kmsKeyArn },
  };
}

/** The operating system that an instance was created with. */
export const SYSTEM_TAG = "mesos-constructs:system";

/**
 * Changes that Terraform ignores until you replace an instance. Otherwise, an apply would stop or replace all members at once, and destroy the
 * quorum. Plans list machines with such changes.
 */
export const INSTANCE_IGNORE_CHANGES = [
  "ami",
  "credit_specification",
  "ebs_optimized",
  "instance_type",
  "key_name",
  "root_block_device[0].kms_key_id",
  `tags["${SYSTEM_TAG}"]`,
  "user_data",
  "user_data_base64",
];

/** Everything besides its configuration that defines a new instance, for the digest. Images and keys from lookups change without the user. */
export function instanceDigestInput({ instanceType, options }: MachineSpec, imageId: string): string {
  const known = (id: string | undefined) => (isUnresolved(id) ? "looked up" : id);
  return JSON.stringify([known(imageId), instanceType, options.keyName, known(options.rootVolumeKmsKeyId)]);
}

/** Common arguments of aws_instance for members and pools. */
export function instanceArguments(spec: MachineSpec) {
  return {
    instanceType: spec.instanceType,
    keyName: spec.options.keyName,
    // Nitro instances always are. Setting it makes plans say so.
    ebsOptimized: true,
    monitoring: spec.options.monitoring,
    // If a voter runs out of CPU credits, sessions expire and the cluster loses its leader. The default depends on the account.
    creditSpecification: isBurstable(spec.instanceType) ? { cpuCredits: "unlimited" } : undefined,
    metadataOptions: {
      httpEndpoint: "enabled",
      httpTokens: spec.httpTokens,
      httpPutResponseHopLimit: spec.options.httpPutResponseHopLimit ?? 1,
    },
  };
}

/** Half of AWS's limit, because the provider's default tags and those for Prometheus need room too. */
const MAX_TAGS_BESIDE_SYSTEM = 25;

/** The tags of a fixed machine's instance. They include its system, if there is room for it. */
export function instanceTags({ operatingSystem }: MachineSpec, tags: Record<string, string>): Record<string, string> {
  return Object.keys(tags).length > MAX_TAGS_BESIDE_SYSTEM ? tags : { ...tags, [SYSTEM_TAG]: operatingSystem.toString() };
}

/** Root disk of a machine, which is deleted with the instance. */
export function rootDisk(spec: MachineSpec, tags: Record<string, string>) {
  const { rootVolumeGibibytes: volumeSize, options } = spec;
  return { encrypted: true, kmsKeyId: options.rootVolumeKmsKeyId, volumeType: "gp3", volumeSize, tags };
}
