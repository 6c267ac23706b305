import { once } from "node:events";
import { IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { withoutLogin } from "../../../lib/contracts/software/software-list";
import { Failure } from "../../failure";
import { LOCAL } from "../../launcher";
import { shortList } from "../../terminal/formats";
import { namedIfSlow } from "../../terminal/progress";
import { Engine, lastLines } from "./engine";
import { emulatorArguments, machineImage, PROXY_VARIABLES } from "./images";
import { Needs, PREINSTALLED, System } from "./needs";
import { Workspace } from "./workspace";

/** The engine's volume with downloads and root file systems. All projects share it. */
export const CACHE = "mesos-constructs-cache";

export interface LocalMachine {
  readonly id: string;
  readonly hostname: string;
  readonly address: string;
  readonly zone: string;
  readonly state: "booting" | "running" | "failed" | "stopping" | "stopped" | "terminated";
  readonly problem: string | null;
  readonly isCutOff: boolean;
}

/** The container with a project's emulated AWS and machines. `emulator/cloud/entrance.py` answers its calls. */
export class Emulator {
  public constructor(private readonly workspace: Workspace) {}

  public async call<Result>(name: string, values: object = {}): Promise<Result> {
    const { port, token } = this.workspace.settings;
    const headers = { "X-Amz-Security-Token": token };
    const sent = request({ host: "127.0.0.1", port, method: "POST", path: `/_local/${name}`, headers }).end(
      JSON.stringify(values),
    );
    const [response]: IncomingMessage[] = await namedIfSlow("the emulated AWS", () => once(sent, "response")).catch(() => {
      throw new Failure("the local cluster is not running", `start a new one with ${LOCAL} up`);
    });
    const body = await text(response);
    if (response.statusCode !== 200) {
      throw new Error(body);
    }
    return JSON.parse(body);
  }

  public machines(): Promise<LocalMachine[]> {
    return this.call("machines");
  }

  public async isRunning(engine: Engine): Promise<boolean> {
    return (await engine.run("ps", "--quiet", `--filter=name=${this.workspace.name}`)) !== "";
  }

  public async start(engine: Engine): Promise<void> {
    const { workspace } = this;
    const { port, token, packages } = workspace.settings;
    workspace.write(
      "variables",
      [`EMULATOR_TOKEN=${token}\n`, ...PROXY_VARIABLES.map((name) => `${name}=${process.env[name]}\n`)].join(""),
    );
    const options = [
      ...[
        "--detach",
        `--name=${workspace.name}`,
        `--publish=127.0.0.1:${port}:4566`,
        `--env-file=${workspace.path("variables")}`,
      ],
      ...["--volume=/var/lib/emulator", `--volume=${CACHE}:/cache`, ...(packages ? [`--volume=${packages}:/packages:ro`] : [])],
    ];
    await engine.run(...(await emulatorArguments(engine, options, ["/opt/moto/bin/python", "/emulator/cloud/main.py"])));
    for (const end = Date.now() + 600_000; Date.now() < end && (await this.isRunning(engine)); await setTimeout(1000)) {
      const key = await this.call<string>("ssh-key").catch(() => undefined);
      if (key !== undefined) {
        return workspace.write("ssh-key", key);
      }
    }
    const { stderr } = await engine.try("logs", workspace.name);
    throw new Error(`the emulated AWS does not answer at 127.0.0.1:${port}:\n${lastLines(stderr, 15)}`);
  }

  /** Gets the emulator ready for a deployment. */
  public async configure(engine: Engine, { systems, ...needs }: Needs): Promise<void> {
    const roots = new Map<string, string>();
    const dependencies = (await this.call<string[]>("index-packages")).filter((name) => PREINSTALLED.test(name));
    for (const { image, packages } of systems) {
      roots.set(image, await this.unpacked(engine, { image, packages: [...new Set([...packages, ...dependencies])].sort() }));
    }
    const machines = needs.machines.map((each) => ({ ...each, root: roots.get(each.image) }));
    await this.call("configure", { ...needs, machines });
    const failure = await this.failedDownloads();
    if (failure !== undefined) {
      throw failure;
    }
  }

  public async failedDownloads(): Promise<Failure | undefined> {
    const failures = Object.entries(await this.call<Record<string, string>>("failed-downloads"));
    const list = shortList(failures.map(([url, reason]) => `${withoutLogin(url)} (${reason})`));
    // eslint-disable-next-line no-restricted-syntax -- only the real bucket has these files
    const how = failures.some(([url]) => url.startsWith("s3:")) ? ", for example with aws s3 sync" : "";
    const fix = `copy the packages and files into a folder${how}, and pass it to local up with --packages`;
    return failures.length === 0 ? undefined : new Failure(`cannot download ${list}`, fix);
  }

  /** Also removes what a crash has left. Returns whether there was a container. */
  public async remove(engine: Engine): Promise<boolean> {
    const { name } = this.workspace;
    const exists = (await engine.run("ps", "--all", "--quiet", `--filter=name=${name}`)) !== "";
    if (exists) {
      await engine.run("rm", "--force", "--volumes", name);
    }
    this.workspace.remove();
    return exists;
  }

  /** The folder in the cache with the root file system of a system. */
  private async unpacked(engine: Engine, { image: base, packages }: System): Promise<string> {
    const image = await machineImage(engine, base, packages);
    const root = `/cache/${image.split(":")[1]}`;
    const copy = '[ -e "$0" ] || { rm -rf "$0.new" && cp -ax / "$0.new" && rm -f "$0.new/.dockerenv" && mv "$0.new" "$0"; }';
    const options = ["--rm", "--network=none", ...engine.limits, `--volume=${CACHE}:/cache`, "--entrypoint=flock"];
    await engine.run("run", ...options, image, "/cache", "sh", "-c", copy, root);
    return root;
  }
}
