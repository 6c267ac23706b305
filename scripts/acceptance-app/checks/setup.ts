/** The checks from an empty account to a running cluster, and back. */
import type { Finding } from "../../../cli/commands/check/findings";
import { tagScheduledSnapshots } from "../clean-up/backup-policy";
import { findResources } from "../clean-up/clean-up";
import { Context } from "../context";
import { listMachines } from "../machines";
import { DEPLOY_OPTIONS } from "../project";
import { waitForRelease } from "../requests";
import { Check, ensure, Unanswered } from "./check";
import { role } from "./role";

const VENDOR_KINDS: ReadonlyArray<Finding["kind"]> = ["key", "index", "package", "download"];

/** Starts the emulated AWS of a local run, unless it is running. */
async function startIfLocal({ options, project }: Context): Promise<void> {
  if (options.isLocal) {
    const packages = options.packages === undefined ? [] : ["--packages", options.packages];
    await project.runWithoutCluster("mesos-constructs", "local", "up", "--no-deploy", "--yes", ...packages);
  }
}

export const prerequisites: Check = {
  name: "check",
  needs: role,
  async run(context) {
    const { options, project } = context;
    await startIfLocal(context);
    const { status, stdout, output } = await project.attempt("mesos-constructs", "check", "--json");
    ensure(stdout.startsWith("{"), `check exited with ${status}, and printed no findings`, output);
    const { findings }: { findings: Finding[] } = JSON.parse(stdout);
    const failed = findings.filter(({ result }) => result === "failed");
    if (options.packages !== undefined && failed.length > 0 && failed.every(({ kind }) => VENDOR_KINDS.includes(kind))) {
      throw new Unanswered(`${failed.length} of the vendors' files are unavailable, and the machines use --packages instead`);
    }
    const lines = failed.map(({ name, detail, fix }) => `${name}: ${detail}; ${fix}`).join("\n");
    ensure(status === 0, `${failed.length} of ${findings.length} rows have failed`, lines);
    return `${findings.filter(({ result }) => result === "ok").length} of ${findings.length} rows are ok, and none has failed`;
  },
};

export const deployment: Check = {
  name: "deploy",
  needs: role,
  blockedBy: prerequisites,
  cluster: "creates",
  async run(context) {
    await startIfLocal(context);
    // Until now, the program had all pools, for the sake of the cost and the quotas.
    await context.project.deploy({
      hasSpotPool: false,
      wakeTime: undefined,
      hasFeatures: false,
      hasEarlyPool: false,
      hasLaterPool: false,
    });
    await waitForRelease(context, "first");
    return `${(await listMachines(context.account)).length} machines run, and the application answers through its route`;
  },
};

export const destruction: Check = {
  name: "destroy",
  needs: deployment,
  cluster: "destroys",
  async run({ project, account, shell }) {
    const attached = [...account.filters, { Name: "status", Values: ["in-use"] }];
    const volumes = await account.list<{ VolumeId: string }>("ec2 describe-volumes", "Volumes", { Filters: attached });
    await tagScheduledSnapshots(account);
    await project.run("cdktn", "destroy", ...DEPLOY_OPTIONS);
    // AWS can list a deleted resource for a moment.
    await shell.pause(15);
    const left = await findResources(account);
    const unexpected = left.filter(({ kind, id, error }) => {
      // A restore keeps the old volumes, which are no longer attached.
      const isOldVolume = kind.name === "volume" && !volumes.some(({ VolumeId }) => VolumeId === id);
      const isOfScript = id.endsWith("-probe") || ["experiment template", "repository"].includes(kind.name);
      return error !== undefined || !(isOldVolume || isOfScript || ["snapshot", "secret", "log group"].includes(kind.name));
    });
    const lines = unexpected.map(({ kind, id, error = "" }) => `${kind.name} ${id} ${error}`);
    ensure(unexpected.length === 0, "the destroy has left more than the manual says", lines.join("\n"));
    ensure(
      left.some(({ kind }) => kind.name === "snapshot"),
      "the destroy has left no final snapshot with the run's tag",
    );
    return "of the cluster, only snapshots, secrets, log groups, and the volumes from before a restore remain";
  },
};
