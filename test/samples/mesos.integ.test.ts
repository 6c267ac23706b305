/** @needs SAMPLES */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { SynthesizedCluster } from "../../lib/testing";
import { withMasters } from "../mesos/clusters";
import { agent, flagFiles, XENIAL } from "../mesos/containers/agents";
import { warnings } from "../support/cluster";
import { savedDirectory, savedFile } from "../support/inputs/user-files";
import { SAMPLES } from "./folder";

const FOLDER = join(SAMPLES, "mesos");
const read = (file: string) => readFileSync(file, "utf8");

function masters(props: object) {
  const { stack } = withMasters(props);
  const files = SynthesizedCluster.fromStack(stack).machines.find(({ name }) => name === "masters-1")?.files ?? [];
  return {
    flags: Object.fromEntries(files.map(({ path, content }) => [basename(path), content.trim()])),
    warnings: warnings(stack).join("\n"),
  };
}

/** Samples of directories have the format of `tail`. */
function unpacked(file: string): string {
  const parts = read(file)
    .split(/^==> /m)
    .slice(1)
    .map((part) => part.split(" <==\n"));
  return savedDirectory(Object.fromEntries(parts.map(([path, content]) => [basename(path), content])));
}

const EXPECTATIONS: Readonly<Record<string, (file: string) => void>> = {
  "acls-open-to-all.json": (aclsFile) => expect(JSON.parse(masters({ aclsFile }).flags.acls)).toEqual(JSON.parse(read(aclsFile))),
  "acls-one-principal.json": (aclsFile) => {
    expect(JSON.parse(masters({ aclsFile, ...XENIAL }).flags.acls)).toEqual(JSON.parse(read(aclsFile)));
    expect(() => masters({ aclsFile })).toThrow("shutdownFrameworks was removed in Mesos 1.3.0");
  },
  // Mesos exits too: it cannot authorize this path.
  "acls-quotas-and-endpoints.json": (aclsFile) => expect(() => masters({ aclsFile, ...XENIAL })).toThrow('got "/flags"'),
  "acls-reserve-and-create.json": (aclsFile) =>
    expect(masters({ aclsFile }).warnings).toMatch(/field resources .*\n.*field volume_types /),
  "flags-aurora-master.txt": (file) =>
    expect(masters({ flagFiles: [unpacked(file)] })).toMatchObject({
      flags: { roles: "aurora-role" },
      warnings: expect.stringContaining("ip is not used"),
    }),
  "flags-aurora-agent.txt": (file) => {
    const props = { flagFiles: [unpacked(file)] };
    expect(() => agent(props)).toThrow("gpus in resources require nvidiaGpus");
    expect(
      flagFiles(agent({ ...props, isolators: ["posix/cpu", "posix/mem"], nvidiaGpus: { nvidiaGpuDevices: [0, 1, 2, 3] } })),
    ).toMatchObject({
      executor_registration_timeout: "1mins",
      resource_estimator: "org_apache_mesos_FixedResourceEstimator",
      resources: read(join(props.flagFiles[0], "resources")).trim(),
    });
  },
  "flags-master-env.txt": (file) => {
    expect(() => masters({ flagFiles: [file] })).toThrow("the cluster would lose its state");
    expect(masters({ flagFiles: [file], flags: { registry: "replicated_log" } }).flags.work_dir).toBe("/var/tmp/mesos");
  },
  "flags-dcos-master-env.txt": (file) => {
    expect(() => masters({ flagFiles: [file] })).toThrow(/line \d+\] .* render templates first/);
    const rendered = savedFile("env", read(file).replace(/.*\{[{%].*/g, ""));
    expect(masters({ flagFiles: [rendered] }).flags).toMatchObject({ max_agent_ping_timeouts: "20", offer_timeout: "2mins" });
  },
};

describe("public files of Mesos", () => {
  test("all have an expectation", () => expect(readdirSync(FOLDER).sort()).toEqual(Object.keys(EXPECTATIONS).sort()));

  test.each(Object.keys(EXPECTATIONS))("%s", (name) => EXPECTATIONS[name](join(FOLDER, name)));
});
