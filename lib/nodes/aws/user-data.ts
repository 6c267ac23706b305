import { createHash } from "node:crypto";
import { constants, gzipSync } from "node:zlib";
import { renderCloudConfig } from "../../cloud-init/render";
import { ErrorDetails } from "../../core/errors";
import { stableDigest } from "../../core/stable-digest";
import { TOKEN } from "../../core/tokens";
import { WarningDetails } from "../../core/warning-ids";
import { machineFiles } from "../../machine/machine-contents";
import { OptionalPart } from "../../machine/machine-fragment";
import { MachineConfig } from "../../machine/merge";
import { fillPlaceholders } from "../../machine/placeholders";
import { inlineFiles } from "../../machine/stored-files";
import { quotedTemplate, renderTemplate } from "../../terraform/template";
import { MachineBuilder } from "../machine-builder";

/** EC2's limit in bytes, before base64 encoding. */
const LIMIT = 16_384;

/** The output of Terraform's gzip can be slightly longer than that of Node's. */
const GZIP_MARGIN = 1.05;

/** The margin for machines that do not fit otherwise. */
const LEAST_GZIP_MARGIN = 1.02;

/** Assumed length of a value that is known after apply. */
const MAX_TOKEN_LENGTH = 64;

/** A cloud-config with its size. Every change of a machine needs the size, but only synthesis needs the output. */
interface RenderedUserData {
  readonly config: MachineConfig;
  readonly text: string;
  readonly isPlain: boolean;
  readonly retries: boolean;
  /** Size after compression, if it exceeds the limit. */
  readonly excess?: number;
  template?: string;
  digest?: string;
}

/** The user data of one machine, or of all machines in a pool. If the text is too long, Terraform compresses it. */
export class UserData {
  private rendered?: RenderedUserData;
  private revision?: number;

  /**
   * @param instanceInput everything else that defines a new instance, for the digest
   * @param asTemplate for a launch template, whose user data has placeholders until the boot and is always compressed
   */
  public constructor(
    private readonly machine: MachineBuilder,
    private readonly instanceInput: string,
    private readonly asTemplate?: (cloudConfig: string) => string,
  ) {}

  /** Value for `user_data`, unless the text is too long. */
  public get plain(): string | undefined {
    return this.current.isPlain ? this.template : undefined;
  }

  /** Value for `user_data_base64` if the text is too long. Terraform fills in the references before it compresses the text. */
  public get compressed(): string | undefined {
    return this.current.isPlain ? undefined : this.template;
  }

  /** Digest of everything that defines a new instance. */
  public get digest(): string {
    const { current } = this;
    return (current.digest ??= stableDigest(this.completeText(current), this.instanceInput));
  }

  /** Whether the text fits with the retries of the first boot. */
  public get hasRetries(): boolean {
    return this.current.retries;
  }

  /** Errors for the validation of the construct. */
  public validate(): ErrorDetails[] {
    const { excess: bytes } = this.current;
    if (bytes === undefined) {
      return [];
    }
    const { config, storedFiles } = this.machine;
    const files = inlineFiles(machineFiles(config), storedFiles).map(({ path, content }) => ({
      path,
      size: Buffer.byteLength(content),
    }));
    const largest = files.sort((a, b) => b.size - a.size).slice(0, 3);
    const named = largest.map(({ path, size }) => `${path} (${size} bytes)`);
    return [
      {
        what: `user data must have at most ${LIMIT} bytes after compression`,
        got: `${bytes} bytes`,
        fix: `run fewer components on the machine, or shrink its largest files: ${named.join(", ")}`,
      },
    ];
  }

  /** Warnings for the validation of the construct. */
  public get warnings(): WarningDetails[] {
    const { retries, excess } = this.current;
    const warning: WarningDetails = {
      id: "user-data-full",
      what: `user data has no room for retries within ${LIMIT} bytes, so one failed download stops the first boot; it also omits the size limit of Mesos' logs, and Jenkins' relay and repairs`,
      fix: "run fewer components on the machine, or shorten their settings",
    };
    return retries || excess !== undefined ? [] : [warning];
  }

  /** Cached, because synthesis reads it several times. */
  private get current(): RenderedUserData {
    if (this.rendered === undefined || this.revision !== this.machine.revision) {
      const complete = this.render(true);
      // Deployed machines can be close to the limit, and must keep synthesizing.
      this.rendered = complete.excess === undefined ? complete : this.render(false);
      this.revision = this.machine.revision;
    }
    return this.rendered;
  }

  private render(retries: boolean): RenderedUserData {
    const { storedFiles } = this.machine;
    const config = retries ? this.machine.config : withoutOptionalParts(this.machine.config);
    const text = renderCloudConfig(config, storedFiles, retries);
    // References to encoded files hide their text.
    const encoded = new Map(config.files.map((file) => [file.encoded, file.content]));
    const withLongest = (value: string) => value.replace(TOKEN, (token) => filler(token, MAX_TOKEN_LENGTH));
    const decoded = text.replace(TOKEN, (token) =>
      encoded.has(token) ? Buffer.from(withLongest(encoded.get(token) ?? "")).toString("base64") : token,
    );
    const filled = withLongest(fillPlaceholders(decoded, (name) => filler(name, this.machine.longest(name))));
    const longest = this.asTemplate?.(filled) ?? filled;
    return {
      config,
      text,
      isPlain: Buffer.byteLength(longest) <= LIMIT && this.asTemplate === undefined,
      retries,
      excess: excessOf(longest, retries ? GZIP_MARGIN : LEAST_GZIP_MARGIN),
    };
  }

  /** The text with the content of the files that it only refers to. */
  private completeText({ config, text }: RenderedUserData): string {
    const hidden = config.files.filter((file) => file.encoded !== undefined).map(({ content }) => content);
    const paths = this.machine.storedFiles?.paths;
    const stored = paths === undefined ? [] : machineFiles(config).filter(({ path }) => paths.has(path));
    return [text, ...hidden, ...stored.map((file) => JSON.stringify(file))].join("");
  }

  private get template(): string {
    const { current } = this;
    const reference = (name: string) => this.machine.reference(name);
    current.template ??= current.isPlain
      ? renderTemplate(current.text, reference)
      : `\${base64gzip(${quotedTemplate(this.asTemplate?.(current.text) ?? current.text, reference)})}`;
    return current.template;
  }
}

function withoutOptionalParts(config: MachineConfig): MachineConfig {
  const needed = <Part extends OptionalPart>(parts: readonly Part[]) => parts.filter(({ isOptional }) => isOptional !== true);
  return { ...config, files: needed(config.files), units: needed(config.units), dropIns: needed(config.dropIns) };
}

function excessOf(text: string, margin: number): number | undefined {
  const compressed = (level: number) => Math.ceil(gzipSync(text, { level }).length * margin);
  // Most texts fit at the fastest level, whose output is longer.
  if (Buffer.byteLength(text) <= LIMIT || compressed(constants.Z_BEST_SPEED) <= LIMIT) {
    return undefined;
  }
  const bytes = compressed(constants.Z_DEFAULT_COMPRESSION);
  return bytes <= LIMIT ? undefined : bytes;
}

/** Text that compresses as badly as a real value. */
function filler(of: string, length: number): string {
  return createHash("sha512").update(of).digest("base64").slice(0, length);
}
