import { Construct } from "constructs";
import { authoritiesScript } from "../../cloud-init/stored-boot";
import { checkLater } from "../../core/check-later";
import { Lazy } from "../../core/terraform";
import { putFile } from "../../in-place-update/commands";
import { fileTriggers } from "../../machine/files/file-triggers";
import { StoredFiles } from "../../machine/files/stored-files";
import { MachineFile } from "../../machine/machine-fragment";
import { hasTerraformReference } from "../../machine/placeholders";
import { commandSizeError } from "../../remote/systems-manager-command";
import { MachineBuilder, triggerTemplates } from "../machine-builder";
import { MachineOptions } from "../machine-options";
import { addChange, FileStore } from "./file-store";
import { requireReadableBoot } from "./readable-boot";
import { UserData } from "./user-data";

/** A member of a group, all machines of a pool, or a launch template. */
export interface Booted {
  readonly builder: MachineBuilder;
  readonly userData: UserData;
  /** Terraform expression of an instance. A launch template has none. */
  readonly firstInstance?: string;
}

/** Settings of package managers and trusted certificates. The first boot needs them before it writes the user's stored files. */
const NEEDED_EARLY = /^\/etc\/(apt|yum[\w.]*|dnf|pki|ssl)(\/|$)/;

/**
 * Moves to S3 what does not fit into the user data of a group or a pool: first the user's files, and if that is not enough, the whole
 * cloud-config. Updates download only the user's files, so they need no permission for the cloud-config.
 */
export class Overflow {
  private readonly userFiles = new Map<string, MachineFile>();
  private store?: FileStore;
  private storedFiles?: StoredFiles;
  private hasStoredBoot = false;

  public constructor(
    private readonly nodes: Construct,
    private readonly options: MachineOptions,
  ) {}

  public get readableUrls(): string[] {
    return this.store?.readableUrls ?? [];
  }

  /** Takes files of the user that are the same on all machines. */
  public addUserFiles(userFiles: readonly MachineFile[]): void {
    userFiles.filter(({ path }) => !NEEDED_EARLY.test(path)).forEach((file) => this.userFiles.set(file.path, file));
  }

  public fit(machines: readonly Booted[], forTemplate: boolean): void {
    const isTooLarge = () => machines.some(({ userData }) => !userData.fits);
    const store = () => (this.store ??= this.createStore(machines[0], forTemplate));
    if (this.storedFiles === undefined && this.userFiles.size > 0 && isTooLarge()) {
      this.storeUserFiles(store(), machines, forTemplate);
    }
    if (!this.hasStoredBoot && isTooLarge()) {
      this.storeBoot(store(), machines);
    }
  }

  private createStore({ builder }: Booted, forTemplate: boolean): FileStore {
    const { access, tags } = this.options;
    if (access !== undefined && access._ssh === undefined && !forTemplate) {
      // An update names every file that restarts a service, even if the file is stored.
      const fix = "pack many files into one archive for `downloads`";
      checkLater(this.nodes, () => ({ errors: [commandSizeError(builder.script({ stored: builder.storedFiles }), fix)] }));
    }
    return new FileStore(this.nodes, tags, forTemplate);
  }

  private storeUserFiles(store: FileStore, machines: readonly Booted[], forTemplate: boolean): void {
    const { userFiles } = this;
    const files = () => [...userFiles.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
    const stored = {
      ...store.add(undefined, () => files().map(putFile).join("")),
      get paths() {
        return new Set(userFiles.keys());
      },
    };
    this.storedFiles = stored;
    machines.forEach(({ builder }) => builder.storeFiles(stored));
    // Otherwise, the template's configuration or the steps of the rolling update show the files.
    if (!forTemplate && this.options.access === undefined) {
      addChange(store, Lazy.anyValue({ produce: () => triggerTemplates(fileTriggers(files())) }));
    }
  }

  private storeBoot(store: FileStore, machines: readonly Booted[]): void {
    this.hasStoredBoot = true;
    const { config } = machines[0].builder;
    const hasCertificates = (config.outbound?.certificates.length ?? 0) > 0;
    const authorities = hasCertificates ? store.add("authorities", () => authoritiesScript(config)) : undefined;
    const [{ resource }] = machines.map(({ builder, userData }) => {
      const { hostname } = builder.config;
      // The host name of a pool is a placeholder.
      const name = hasTerraformReference(hostname) ? "boot" : `boot-${hostname}`;
      const cloudConfig = store.add(name, () => userData.storedText);
      userData.bootFrom({ authorities, cloudConfig });
      return cloudConfig;
    });
    if (this.options.instanceProfileName !== undefined) {
      requireReadableBoot(this.nodes, resource, () => machines[0].firstInstance);
    }
  }
}
