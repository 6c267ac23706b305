import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import * as ecrRepository from "@cdktf/provider-aws/lib/ecr-repository";
import * as flowLog from "@cdktf/provider-aws/lib/flow-log";
import * as lambda from "@cdktf/provider-aws/lib/lambda-invocation";
import * as provider from "@cdktf/provider-aws/lib/provider";
import * as zone from "@cdktf/provider-aws/lib/route53-zone";
import * as zoneAssociation from "@cdktf/provider-aws/lib/route53-zone-association";
import * as s3Bucket from "@cdktf/provider-aws/lib/s3-bucket";
import * as securityGroup from "@cdktf/provider-aws/lib/security-group";
import * as webAclAssociation from "@cdktf/provider-aws/lib/wafv2-web-acl-association";
import * as cdktf from "cdktf";
import * as library from "../../../lib";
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
import { GIVEN, runnable } from "./compile";
import { Snippet, takes } from "./snippets";

/** The modules that snippets can import. */
const MODULES: Record<string, unknown> = {
  cdktf,
  "@cdktf/provider-aws/lib/lambda-invocation": lambda,
  "@cdktf/provider-aws/lib/provider": provider,
  "@cdktf/provider-aws/lib/ecr-repository": ecrRepository,
  "@cdktf/provider-aws/lib/flow-log": flowLog,
  "@cdktf/provider-aws/lib/route53-zone": zone,
  "@cdktf/provider-aws/lib/route53-zone-association": zoneAssociation,
  "@cdktf/provider-aws/lib/s3-bucket": s3Bucket,
  "@cdktf/provider-aws/lib/security-group": securityGroup,
  "@cdktf/provider-aws/lib/wafv2-web-acl-association": webAclAssociation,
  "mesos-constructs": library,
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
  const directory = process.cwd();
  process.chdir(folder);
  try {
    const exported: { run?: () => void } = {};
    new Function("require", "exports", "test", "expect", ...Object.keys(values), runnable(snippet))(
      (name: string) => MODULES[name],
      exported,
      (_: string, body: () => void) => body(),
      shown,
      ...Object.values(values),
    );
    exported.run?.();
  } finally {
    process.chdir(directory);
    delete process.env.CDKTF_OUTDIR;
  }
}

/** Replaces `expect` in snippets. Instead of comparing a snapshot, it checks that the value is not empty. */
function shown(value: string) {
  return { toMatchSnapshot: () => expect(value).not.toBe("") };
}
