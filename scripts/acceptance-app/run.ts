/** The two forms of `scripts/acceptance`. Each returns whether it has succeeded. */
import { writeFileSync } from "fs";
import { join } from "path";
import { Failure } from "../../cli/failure";
import { confirm } from "../../cli/terminal/confirm";
import { print, printError } from "../../cli/terminal/output";
import { SIGNALS } from "../demo-app/cdk-cli";
import { CHECKS } from "./checks";
import { cleanUp, findResources, Resource } from "./clean-up/clean-up";
import { Context, contextOf } from "./context";
import { processTitle, refuseLiveRun } from "./live-run";
import { machineLogs } from "./machine-logs";
import { cleanUpCommand, logFile, Options, resultFolder } from "./options";
import { checkAccount, headingOf, prepare } from "./preparation";
import { Redaction } from "./redaction";
import { clockTime, leftoverText, Report, reportText, resourceLines } from "./report";
import { Result, Scenario } from "./scenario";
import { explanationOf, Interruption } from "./shell";

/** The time limits of the phases around the checks. */
const MINUTES = { preparation: 30, logs: 5, cleanUp: 40 };

function abortAfter(minutes: number, controller = new AbortController()): AbortSignal {
  const reason = new Error(`the time limit of ${minutes} ${minutes === 1 ? "minute" : "minutes"} has passed`);
  setTimeout(() => controller.abort(reason), minutes * 60_000).unref();
  return controller.signal;
}

export async function runAcceptance(options: Options): Promise<boolean> {
  process.title = processTitle(options);
  printError(`Building and installing the package. The output of all programs is in ${logFile(options)}`);
  const controller = new AbortController();
  const interrupt = () => {
    printError("The run ends after its clean-up. To abandon the clean-up, press Ctrl-\\.");
    controller.abort(new Interruption());
  };
  SIGNALS.forEach((signal) => process.on(signal, interrupt));
  const heading = await prepareAndConfirm(options, controller.signal);
  printError(`If this process is killed, remove its remains with:\n  ${cleanUpCommand(options)}`);

  const context = contextOf(options, abortAfter(options.timeLimit, controller));
  const redaction = new Redaction(options.account);
  const file = join(resultFolder(options), "report.md");
  let report: Report = { heading, results: [] };
  let wasStopped: boolean;
  try {
    report = { heading, results: await runChecks(context, redaction) };
    wasStopped = controller.signal.aborted;
    // The results must survive a clean-up that is killed.
    writeFileSync(file, reportText(report, redaction));
  } finally {
    try {
      report = { ...report, left: await removeEverything(options) };
    } catch (error) {
      printError(`The clean-up has failed: ${redaction.ofOutput(explanationOf(error))}\n${retryAdvice(options)}`);
    }
  }
  const text = reportText(report, redaction);
  print(`\n${text}`);
  writeFileSync(file, text);
  printError(`This report is also in ${file}`);
  const outcomes = report.results.map(({ outcome }) => outcome);
  return !wasStopped && report.left?.length === 0 && outcomes.includes("passed") && !outcomes.includes("failed");
}

/** Returns the heading of the report. */
async function prepareAndConfirm(options: Options, interruption: AbortSignal): Promise<string> {
  const context = contextOf(options, AbortSignal.any([interruption, abortAfter(MINUTES.preparation)]));
  try {
    const plan = await prepare(context);
    const heading = await headingOf(context);
    await confirm(plan, options.yes, printError, interruption);
    return heading;
  } catch (error) {
    context.project.remove();
    // The output of an interrupted build explains nothing.
    interruption.throwIfAborted();
    throw error;
  }
}

function runChecks(context: Context, redaction: Redaction): Promise<Result[]> {
  const scenario = new Scenario(CHECKS, context, {
    async onStart({ name, cluster }) {
      printError(`${name}: running`);
      // No machine may get a secret that the report could not hide.
      if (cluster === "creates") {
        await redaction.learnSecrets(context);
      }
    },
    onResult({ name, outcome, detail, seconds }) {
      if (seconds !== undefined) {
        printError(`${name}: ${outcome} after ${clockTime(seconds)}; ${redaction.ofSentence(detail)}`);
      }
    },
    async logsFor(failure) {
      // The logs matter most if the checks have reached their time limit, so they have their own.
      const reader = contextOf(context.options, abortAfter(MINUTES.logs));
      return context.shell.signal.reason instanceof Interruption ? [] : machineLogs(reader, failure);
    },
  });
  return scenario.run();
}

export async function removeCrashedRun(options: Options): Promise<boolean> {
  const context = contextOf(options, abortAfter(MINUTES.preparation));
  await refuseLiveRun(context);
  if (!options.isLocal) {
    await checkAccount(context);
    const found = await findResources(context.account);
    if (found.length === 0) {
      print(`Found nothing of ${options.run} in ${options.region}. If you expected resources, check the ID and the region.`);
      context.project.remove();
      return true;
    }
    const plan = `This deletes these resources, even if ${options.run} is still running on a different computer:`;
    await confirm(`${plan}\n${resourceLines(found)}`, options.yes, printError);
  } else if (!context.project.exists) {
    context.project.remove();
    throw new Failure(`this computer has no local cluster of ${options.run}`, "check the ID");
  }
  const left = await removeEverything(options);
  print(new Redaction(options.account).ofSentence(leftoverText(left)));
  return left.length === 0;
}

/** Returns what is left. A local account is cleaned up like a real one, which tests the clean-up, and then its container is removed. */
async function removeEverything(options: Options): Promise<Resource[]> {
  printError(`Cleaning up, which can take several minutes. Its calls are in ${logFile(options)}`);
  const context = contextOf(options, abortAfter(MINUTES.cleanUp));
  const { account, shell, project } = context;
  const left = (await hasAccount(context)) ? await cleanUp(account, shell) : [];
  if (left.length > 0) {
    printError(retryAdvice(options));
    return left;
  }
  if (options.isLocal) {
    await project.runWithoutCluster("mesos-constructs", "local", "down");
  }
  project.remove();
  return [];
}

function retryAdvice(options: Options): string {
  return `To try the clean-up again, run:\n  ${cleanUpCommand(options)}`;
}

/** The emulated account exists only while its container runs. */
async function hasAccount({ account }: Context): Promise<boolean> {
  try {
    await account.connect();
    return true;
  } catch (error) {
    if (/has no local cluster|local cluster is not running/.test(explanationOf(error))) {
      return false;
    }
    throw error;
  }
}
