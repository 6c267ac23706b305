import { volumeDevice } from "../../machine/data-volume";
import { digestIfLargeBinary } from "../../machine/files/file-triggers";
import { allPackages, keyDownloads, machineFiles } from "../../machine/machine-contents";
import {
  DataVolume,
  Directory,
  MachineDownload,
  MachineFile,
  Package,
  Service,
  SystemUser,
} from "../../machine/machine-fragment";
import { MachineConfig } from "../../machine/merge";

/**
 * What a machine has, as data for snapshots and commands. Its texts keep their placeholders, so all machines of a pool share one description.
 * Deployed states contain it, so readers must accept every released version.
 */
export interface MachineDescription {
  /** Increases if a reader of the previous version would misread the description. */
  readonly version: 1;
  readonly hostname: string;
  readonly fqdn: string;
  /** A large binary file has its SHA-256, and an empty content. */
  readonly files: ReadonlyArray<Omit<MachineFile, "encoded"> & { readonly sha256?: string }>;
  readonly packages: ReadonlyArray<Pick<Package, "name" | "version">>;
  readonly services: ReadonlyArray<Pick<Service, "name" | "state">>;
  readonly users: ReadonlyArray<SystemUser & { readonly shell: string }>;
  readonly directories: readonly Directory[];
  readonly volumes: ReadonlyArray<Pick<DataVolume, "mountPoint" | "mode" | "owner"> & { readonly device: string }>;
  readonly downloads: readonly MachineDownload[];
  /** Paths of the signing keys that the machine downloads. */
  readonly keyFiles: readonly string[];
}

export function describeMachine(machine: MachineConfig): MachineDescription {
  const { hostname, fqdn, directories, downloads, operatingSystem } = machine;
  return {
    version: 1,
    hostname,
    fqdn,
    files: machineFiles(machine).map(({ encoded: _, ...file }) => {
      const sha256 = digestIfLargeBinary(file);
      return sha256 === undefined ? file : { ...file, content: "", sha256 };
    }),
    packages: allPackages(machine).map(({ name, version }) => ({ name, version })),
    services: machine.services.map(({ name, state }) => ({ name, state })),
    users: machine.users.map((user) => ({ ...user, shell: operatingSystem._facts.nologinShell })),
    directories,
    volumes: machine.volumes.map((volume) => {
      const { mountPoint, mode, owner } = volume;
      return { mountPoint, mode, owner, device: volumeDevice(volume) };
    }),
    downloads,
    keyFiles: keyDownloads(machine).map(({ path }) => path),
  };
}
