import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import * as cdktf from "cdktf";
import {
  MachineAccess,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosCluster,
  MesosMasters,
  MetronomeService,
  NativeJavaLibrary,
  ZooKeeperEnsemble,
} from "../../../lib";
import { DEFAULT_LOCK_FILE } from "../../../lib/contracts/software/lock-file";
import { pluginLockFor } from "../../fakes/vendors/update-center";
import { newNetwork, newStack, Synthesized, warnings } from "../cluster";
import { savedDirectory } from "../inputs/user-files";
import { inFolder, loadModule } from "../projects/run-project";
import { GIVEN, runnable } from "./compile";
import { Snippet, takes } from "./snippets";

/** What sample tests get. Instead of comparing a snapshot, they check that the value is not empty. */
export const TEST_GLOBALS = {
  test: (_: string, body: () => void) => body(),
  expect: (value: unknown) => ({ ...expect(value), toMatchSnapshot: () => expect(value).not.toBe("") }),
};

const files = (name: string) => ({ url: `https://files.example.com/${name}`, sha256: "0123456789abcdef".repeat(4) });

/** The constructs that snippets refer to. Each is created on first use. */
class Given {
  public readonly stack = newStack();
  public readonly alarmActions = ["arn:aws:sns:eu-west-1:123456789012:on-call"];
  private readonly access = MachineAccess.systemsManager();
  private readonly made = new Map<string, unknown>();

  public get cluster() {
    const { alarmActions } = this;
    return this.once("cluster", () => new MesosCluster(this.stack, "Cluster", { name: "prod", alarmActions }));
  }

  public get network() {
    return this.once("network", () => newNetwork(this.stack));
  }

  public get zooKeeper() {
    return this.once(
      "zooKeeper",
      () => new ZooKeeperEnsemble(this.stack, "ZooKeeper", { network: this.network, access: this.access }),
    );
  }

  public get masters() {
    const { access } = this;
    return this.once("masters", () => new MesosMasters(this.stack, "Masters", { zooKeeper: this.zooKeeper, access }));
  }

  public get pool() {
    return this.once("pool", () => new MesosAgentPool(this.stack, "Agents", { masters: this.masters, access: this.access }));
  }

  public get marathon() {
    return this.once(
      "marathon",
      () =>
        new MarathonService(this.stack, "Marathon", {
          masters: this.masters,
          packages: MarathonPackages.archive({ version: "1.11.24", ...files("marathon.tgz") }),
          nativeJavaLibrary: NativeJavaLibrary.archive(files("libmesos.tar.gz")),
        }),
    );
  }

  public get metronome() {
    return this.once(
      "metronome",
      () =>
        new MetronomeService(this.stack, "Metronome", {
          masters: this.masters,
          archive: { version: "0.6.70", ...files("metronome.tgz") },
          nativeJavaLibrary: NativeJavaLibrary.archive(files("libmesos.tar.gz")),
        }),
    );
  }

  private once<T>(name: string, make: () => T): T {
    const made = (this.made.get(name) as T | undefined) ?? make();
    this.made.set(name, made);
    return made;
  }
}

/** Runs and synthesizes a snippet. Returns the warnings of its constructs. */
export function run(snippet: Snippet): string[] {
  const stack = stackOf(snippet);
  Synthesized.of(stack);
  return warnings(stack);
}

/** The stack of a snippet. Without its `code`, it has only the constructs that the snippet refers to. */
export function stackOf(snippet: Snippet, code = snippet.code): cdktf.TerraformStack {
  const stack = construct(snippet, code);
  // As for a user, the first synthesis is the input of `lock-plugins`.
  return code.includes("pluginNames")
    ? construct({ ...snippet, files: { ...snippet.files, [DEFAULT_LOCK_FILE]: pluginLockFor(stack) } }, code)
    : stack;
}

function construct(snippet: Snippet, code: string): cdktf.TerraformStack {
  const given = new Given();
  const names = (Object.keys(GIVEN) as Array<keyof typeof GIVEN>).filter((name) => takes(snippet, name));
  const values = Object.fromEntries(names.map((name) => [name, given[name]]));
  const outputs = mkdtempSync(join(tmpdir(), "snippet-"));
  try {
    evaluate({ ...snippet, code }, savedDirectory(snippet.files ?? {}), outputs, values);
    return given.stack;
  } finally {
    rmSync(outputs, { recursive: true });
  }
}

/** Runs a complete program in a project's folder, with this process's copy of the library. */
export function synthesizeIn(folder: string, code: string): void {
  evaluate({ name: "main.ts", code }, folder, join(folder, "cdktf.out"), {});
}

function evaluate(snippet: Snippet, folder: string, outputs: string, values: Readonly<Record<string, unknown>>): void {
  process.env.CDKTF_OUTDIR = outputs;
  try {
    const exported: { run?: () => void } = {};
    const scope = { require: loadModule, exports: exported, ...TEST_GLOBALS, ...values };
    inFolder(folder, () => {
      new Function(...Object.keys(scope), runnable(snippet))(...Object.values(scope));
      exported.run?.();
    });
  } finally {
    delete process.env.CDKTF_OUTDIR;
  }
}
