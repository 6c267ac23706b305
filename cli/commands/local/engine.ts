import { existsSync, readFileSync } from "node:fs";
import { parseJson } from "../../../lib/core/parse-json";
import { Failure } from "../../failure";
import { ProcessResult, tryProcess } from "../../subprocess/subprocess";

export const ENGINE_VARIABLE = "MESOS_CONSTRUCTS_ENGINE";

/** The parts of `docker info` and `podman info` that matter here. */
interface Info {
  readonly MemTotal?: number;
  readonly Architecture?: string;
  readonly ServerVersion?: string;
  readonly OperatingSystem?: string;
  readonly SecurityOptions?: readonly string[] | null;
  readonly host?: { readonly memTotal: number; readonly arch: string; readonly security: { readonly rootless: boolean } };
}

/** Docker or Podman. */
export class Engine {
  /** @param chosen a command with options, separated by spaces. The default is the first engine that can run machines */
  public static async find(chosen = process.env[ENGINE_VARIABLE]?.trim()): Promise<Engine> {
    const reasons: string[] = [];
    for (const command of chosen ? [chosen] : ["docker", "podman"]) {
      const words = command.split(/\s+/);
      const ask = () => [...words.slice(1), "info", "--format", "{{json .}}"];
      const answer = await tryProcess(words[0], ask, { seconds: 120 }).catch((error: Failure) => error);
      const info = (answer instanceof Error ? undefined : parseJson<Info>(answer.stdout.toString())) ?? {};
      if (answer instanceof Error) {
        reasons.push(answer.what ?? answer.message);
      } else if (!info.MemTotal && !info.host) {
        reasons.push(`${command} does not answer (${lastLines(answer.stderr, 1) || `see ${command} info`})`);
      } else if (info.host?.security.rootless ?? info.SecurityOptions?.includes("name=rootless")) {
        reasons.push(`${command} is rootless, so it cannot create the machines' volumes`);
      } else if (await isRemote(words)) {
        reasons.push(`${command} runs its containers on a different computer`);
      } else {
        return new Engine(words, info);
      }
    }
    throw new Failure(
      `local machines need Docker or Podman, but ${reasons.join(", and ")}`,
      // On macOS, Podman runs in a virtual machine that root cannot manage.
      process.platform === "darwin"
        ? "start one of them. If Podman is rootless, run: podman machine stop; podman machine set --rootful; podman machine start"
        : `start one of them, or set ${ENGINE_VARIABLE} to a command such as "sudo podman"`,
    );
  }

  private constructor(
    public readonly words: readonly string[],
    private readonly info: Info,
  ) {}

  /** The bytes that containers can still use. On macOS, the engine runs in a virtual machine with less memory than the computer. */
  public get freeMemory(): number {
    const available = numberIn("/proc/meminfo", /^MemAvailable: +(\d+)/m) * 1024;
    return Math.min(Number(this.info.host?.memTotal ?? this.info.MemTotal), available);
  }

  public get architecture(): "amd64" | "arm64" {
    return /^(aarch|arm)64$/.test(this.info.host?.arch ?? this.info.Architecture ?? "") ? "arm64" : "amd64";
  }

  /** Before version 28, Docker lets computers in the same network reach ports on 127.0.0.1. Docker Desktop forwards ports in a different way. */
  public get warning(): string | undefined {
    const { ServerVersion: version = "", OperatingSystem: system } = this.info;
    return parseInt(version) < 28 && system !== "Docker Desktop"
      ? `With Docker ${version}, other computers in your network can reach the local applications. Use Docker 28 or later, or a network that you trust.`
      : undefined;
  }

  /** Options for `run` and `build`. Podman's defaults can exceed the limits of this process, and then no container starts. */
  public get limits(): string[] {
    const hard = (name: string) => numberIn("/proc/self/limits", new RegExp(`^Max ${name} +\\S+ +(\\d+)`, "m"));
    const limits = {
      nofile: hard("open files"),
      nproc: Math.min(hard("processes"), numberIn("/proc/sys/kernel/pid_max", /(\d+)/)),
    };
    return Object.entries(limits).flatMap(([name, value]) =>
      this.info.host === undefined || value === Infinity ? [] : `--ulimit=${name}=${value}:${value}`,
    );
  }

  public try(...args: readonly string[]): Promise<ProcessResult> {
    return tryProcess(this.words[0], () => [...this.words.slice(1), ...args], { seconds: 3600 });
  }

  /** Returns the output of a command that must succeed. */
  public async run(...args: readonly string[]): Promise<string> {
    const { status, stdout, stderr } = await this.try(...args);
    if (status !== 0) {
      throw new Error(`${this.words.join(" ")} ${args[0]} failed:\n${lastLines(`${stdout}${stderr}`, 15)}`);
    }
    return stdout.toString().trim();
  }
}

async function isRemote([program, ...options]: readonly string[]): Promise<boolean> {
  const { stdout } = await tryProcess(program, () => [...options, "context", "inspect", "--format={{.Endpoints.docker.Host}}"]);
  return /(ssh|tcp):\/\/(?!(\S*@)?(127\.|localhost\b))/.test(`${stdout} ${process.env.CONTAINER_HOST}`);
}

export function lastLines(text: string, count: number): string {
  return text.trim().split("\n").slice(-count).join("\n");
}

/** A limit in a file of Linux. Infinite if there is none. */
function numberIn(file: string, pattern: RegExp): number {
  return Number(pattern.exec(existsSync(file) ? readFileSync(file, "utf8") : "")?.[1] ?? Infinity);
}
