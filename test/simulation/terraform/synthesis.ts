// The real synthesis of the user's program, reduced to what the commands and the simulated Terraform read.
import { createHash } from "crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "fs";
import { join } from "path";
import { withoutTextLocals } from "../../../lib/contracts/stack/text-locals";
import { STAGES_CONTEXT } from "../../../lib/contracts/voters/stages";
import type { Architecture } from "./code";

type Block = Record<string, unknown>;

export interface Synthesis {
  readonly resource: Record<string, Record<string, Block>>;
  readonly locals: Record<string, Block>;
  readonly provider: object;
  readonly output: Record<string, { value: unknown }>;
  /** The host names of the ZooKeeper members that the daemons connect to. */
  readonly servers: string[];
}

/** The attributes that stay, by the types of resources that stay. */
const KEPT: Record<string, string[]> = {
  aws_ebs_volume: ["size", "tags"],
  aws_instance: [],
  aws_network_interface: [],
  aws_volume_attachment: [],
  aws_ssm_parameter: ["name", "value", "depends_on"],
  null_resource: [],
  terraform_data: ["input", "lifecycle"],
};

const REPOSITORY = join(__dirname, "../../..");

let cacheFolder: string | undefined;

/** A synthesis takes longer than a whole seed, so the results stay on the disk until the constructs change. */
export function synthesize(architecture: Architecture, stages: unknown): Synthesis {
  cacheFolder ??= join(REPOSITORY, ".work/simulation", digestOfSources());
  const file = join(cacheFolder, `${digestOf([JSON.stringify([architecture, stages])])}.json`);
  if (!existsSync(file)) {
    mkdirSync(cacheFolder, { recursive: true });
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(reduced(synthesizeWhole(architecture, stages, cacheFolder))));
    renameSync(`${file}.${process.pid}`, file);
  }
  return JSON.parse(readFileSync(file, "utf8"));
}

function synthesizeWhole(architecture: Architecture, stages: unknown, outdir: string): Synthesis {
  /* eslint-disable @typescript-eslint/no-require-imports -- loading the providers takes seconds, and a full cache needs none */
  // Each token and construct would record a stack trace.
  for (const file of ["cdktf/lib/tokens/private/stack-trace.js", "constructs/lib/private/stack-trace.js"]) {
    require(join(REPOSITORY, "node_modules", file)).captureStackTrace = () => [];
  }
  const { App, Testing }: typeof import("cdktf") = require("cdktf");
  const { newStack }: typeof import("../../support/cluster") = require("../../support/cluster");
  const { defineCluster }: typeof import("./code") = require("./code");
  /* eslint-enable @typescript-eslint/no-require-imports */
  const stack = newStack("mesos", new App({ outdir, stackTraces: false, context: { [STAGES_CONTEXT]: stages } }));
  defineCluster(stack, architecture);
  return withoutTextLocals(JSON.parse(Testing.synth(stack)));
}

function reduced({ resource, locals, provider, output }: Synthesis): Synthesis {
  const kept: Synthesis["resource"] = {};
  for (const [type, names] of Object.entries(KEPT)) {
    for (const [name, block] of Object.entries(resource[type] ?? {})) {
      if (type !== "terraform_data" || name.includes("voterplace")) {
        kept[type] ??= {};
        kept[type][name] = Object.fromEntries(names.map((attribute) => [attribute, block[attribute]]));
        kept[type][name].provisioner = block.provisioner === undefined ? undefined : [];
      }
    }
  }
  const manifests = Object.entries(locals).filter(([, local]) =>
    Object.keys(local).some((key) => /^mesosConstructs(?!Machine)/.test(key)),
  );
  const [url] = /zk:\/\/[^/]+/.exec(JSON.stringify(resource.null_resource)) ?? [""];
  const servers = url.match(/(?<=[/,])[\w-]+/g);
  const whole = { resource: kept, locals: Object.fromEntries(manifests), provider, servers };
  const text = JSON.stringify({ ...whole, output: { mesos_constructs: output.mesos_constructs } }, (key, value) =>
    key === "software" ? undefined : value,
  );
  return JSON.parse(text.replace(/\$\{aws_route53_zone\.\w+\.(zone_)?id\}/g, "Z1"));
}

function digestOfSources(): string {
  const library = readdirSync(join(REPOSITORY, "lib"), { recursive: true, encoding: "utf8" })
    .filter((path) => /\.(ts|json)$/.test(path))
    .map((path) => join(REPOSITORY, "lib", path));
  const files = [...library.sort(), join(REPOSITORY, "package-lock.json"), join(__dirname, "code.ts"), __filename];
  return digestOf(files.map((file) => readFileSync(file, "utf8")));
}

function digestOf(texts: readonly string[]): string {
  return createHash("sha256").update(texts.join("\0")).digest("hex").slice(0, 16);
}
