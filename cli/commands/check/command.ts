import { Command } from "commander";
import { readLock } from "../../../lib/contracts/software/lock-file";
import { awsOf } from "../../aws/account";
import { Failure } from "../../failure";
import { cdkCommand } from "../../launcher";
import { unlockedPlugins } from "../../software/unlocked-plugins";
import { buildsOf, lockFileOf, manifestsOf } from "../../stacks/manifests";
import { readStacks, Stack, StackOptions, STACKS_ARGUMENT } from "../../stacks/stacks";
import { visibleJson } from "../../terminal/escape";
import { print } from "../../terminal/output";
import { checkAccountAndSecrets } from "./account-checks";
import { checkAwsCli } from "./aws-cli-check";
import { arrange, failed, Finding, notTried, table } from "./findings";
import { checkMirror, unmirrored } from "./mirror-checks";
import { checkNetworkQuotas } from "./network-checks";
import { checkQuotas, PlannedInstances } from "./quota-checks";
import { SoftwareChecks } from "./software-checks";
import { instanceNeeds } from "./vcpu-needs";
import { checkZones } from "./zone-checks";

const LAUNCHES =
  "every launch needs the pool's software and secrets in this table. Only a launch tries capacity, KMS keys, and other quotas, and `status` shows its error";

export function checkCommand(): Command {
  return new Command("check")
    .summary("try the keys, packages, downloads, secrets, and quotas that machines need")
    .description(
      "Tries from this computer every key, index, package, and download that the machines need, and looks for their secrets and public zones. " +
        "Compares the account's quotas of vCPUs, Elastic IPs, VPCs, and gateways with the stacks, and checks the version of the AWS CLI. " +
        "Exits with 1 if something fails. Changes nothing. Needs the AWS CLI, curl, and gpg.",
    )
    .argument(...STACKS_ARGUMENT)
    .option("--json", "print JSON instead of a table")
    .action(async (names: string[], _, command: Command) => {
      const { json, ...options } = command.optsWithGlobals<StackOptions & { json?: boolean }>();
      const findings = await check(readStacks(options, names), options.provider);
      const ok = findings.every(({ result }) => result !== "failed");
      print(json === true ? visibleJson({ ok, findings }, 2) : table(findings));
      process.exitCode = ok ? 0 : 1;
    });
}

async function check(all: readonly Stack[], provider?: string): Promise<Finding[]> {
  const stacks = all.filter((stack) => manifestsOf(stack).length + buildsOf(stack).length > 0);
  if (stacks.length === 0) {
    throw new Failure(`found no machines in ${all.map(({ name }) => name).join(", ")}`, `run ${cdkCommand("synth")} again`);
  }
  const origins = new SoftwareChecks();
  const findings: Finding[] = [];
  const instances: PlannedInstances[] = [];
  const onAws = stacks.filter(({ provider }) => provider !== undefined);
  if (onAws.length > 0) {
    findings.push({ kind: "tool", name: "AWS CLI", ...(await checkAwsCli()), neededBy: onAws.map(({ name }) => name) });
  }
  for (const { path, what, fix } of unlockedPlugins("check", stacks)) {
    findings.push({ kind: "download", name: `plugins of ${path}`, ...failed(what, fix), neededBy: [path] });
  }
  for (const stack of stacks) {
    const aws = awsOf(stack);
    const manifests = manifestsOf(stack);
    const lockFile = lockFileOf(stack);
    const mirrored = manifests.filter(({ kind }) => lockFile !== undefined && kind !== "hosts");
    const account = await checkAccountAndSecrets(stack, aws);
    const zones = await checkZones(stack, aws, account.location);
    findings.push(...account.findings, ...zones.map((row) => ({ ...row, neededBy: [stack.name] })));
    instances.push({ needs: instanceNeeds(stack), aws, location: account.location });
    if (lockFile !== undefined) {
      findings.push(...(await checkMirror(mirrored, readLock("check", lockFile), aws)));
    }
    for (const manifest of manifests) {
      const rows = await origins.of(mirrored.includes(manifest) ? unmirrored(manifest.software) : manifest.software, aws);
      findings.push(...rows.map((row) => ({ ...row, neededBy: [manifest.path] })));
      if (manifest.kind === "scaling") {
        findings.push({ kind: "launch", name: manifest.path, ...notTried(LAUNCHES), neededBy: [manifest.path] });
      }
    }
  }
  return arrange([...findings, ...(await checkQuotas(instances)), ...(await checkNetworkQuotas(all, provider))]);
}
