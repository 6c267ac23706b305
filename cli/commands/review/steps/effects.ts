import { DESCRIPTION_KEY } from "../../../../lib/contracts/stack/description-key";
import { contentDifferences, Difference } from "../reading/differences";
import { Configuration } from "../reading/machines";
import { changedKeys, Value, Versions } from "../reading/values";
import { BUILDS_END, Consequence, isAgent, ofStopping, startedIn } from "./services";
import { say } from "./step";
import { ofNewZnodes } from "./znodes";

/** What a rolling update does on a machine. */
export interface Effects {
  readonly starts: readonly string[];
  readonly restarts: readonly string[];
  readonly stops: readonly string[];
  /** Whether the plan does not show all restarts. */
  readonly canRestartAll: boolean;
  /** Whether the masters drain every agent first. */
  readonly drains: boolean;
  readonly consequences: readonly Consequence[];
  readonly differences: readonly Difference[];
}

const IMPACT = "IMPACT: ";

/** The sentences of `nodes/updates/impact.ts` and `mesos/operator-api/agent-impact.ts`. Deployed states contain them. */
const RESTART = /^IMPACT: a change (restarts|reruns) ([^\s,]+)(, if it runs,)? on /;
const CHECKPOINTS = /^IMPACT: a change (drains the agents|ends the tasks) .*without checkpoints/;
const ENDS_TASKS = /^IMPACT: a change (drains all agents|ends tasks) on .*?, because ([\w ]+)(, unless it only adds)?/;

/** Triggers that are not on the machine. */
const NOT_CONTENT = new Set([DESCRIPTION_KEY, "instance", "fqdn", "address"]);

/** What `machine/machine-contents.ts` puts on a machine. The sentences name all restarts that follow from these. */
const CONTENT = /^(\/|(mode of|owner of|package|key|download|installed|user|directory|service|size of the volume|mirror of) )/;

/** A daemon with a different directory starts without its data, unless its volume is mounted there. */
const WORK_DIR = /^\/etc\/mesos-(master|agent|slave)\/work_dir$/;

export const UNREADABLE: Effects = {
  starts: [],
  restarts: [],
  stops: [],
  canRestartAll: true,
  drains: false,
  differences: [],
  consequences: [
    {
      text: say`The state does not say what runs there now, as after a failed apply or before an adoption, so any service can restart.`,
      risk: "unknown",
    },
  ],
};

/** @param ofAgentRestart what a restart of the agent does, with or without masters that drain it */
export function effectsOf({ contents, impact }: Configuration, ofAgentRestart: (drains: boolean) => Consequence): Effects {
  if ([contents.before, contents.after, impact.before, impact.after].some(({ isOpaque }) => isOpaque)) {
    return { ...UNREADABLE, consequences: [{ text: say`The plan hides what changes there.`, risk: "unknown" }] };
  }
  const keys = changedKeys(contents).filter((key) => !key.startsWith(IMPACT) && !NOT_CONTENT.has(key));
  const [running, wanted] = [startedIn(contents.before), startedIn(contents.after)];
  const [starts, stops] = [wanted.filter((name) => !running.includes(name)), running.filter((name) => !wanted.includes(name))];
  // A machine whose contents stay restarts nothing, even if a different version of the library has other sentences.
  const sentences = keys.length === 0 ? [] : changedSentences(impact);
  const restarts = sentences.flatMap(({ text, isNew }) => {
    const [, verb, service, ifItRuns] = RESTART.exec(text) ?? [];
    // A service of the image gets its sentence with its first setting.
    return verb === "restarts" && !starts.includes(service) ? { service, isCertain: !isNew || ifItRuns !== undefined } : [];
  });
  const ofTasks = sentences
    .filter(({ text }) => !RESTART.test(text))
    .flatMap((sentence) => ofSentence(sentence, running, onlyAdds(contents, keys), ofAgentRestart) ?? []);
  const restarted = restarts.flatMap(({ service, isCertain }) => (isCertain ? service : []));
  const consequences = [
    ...ofStopping(stops, contents.before),
    ...ofNewZnodes(contents),
    ...ofContents(contents, keys),
    ...(restarted.length < restarts.length ? [NOT_RECORDED] : []),
    // It is no comfort that tasks survive a restart if they end for a different reason.
    ...ofTasks.filter(({ risk }) => risk !== undefined || ofTasks.every((other) => other.risk !== "ends tasks")),
    ...(restarted.includes("jenkins") ? [BUILDS_END] : []),
  ];
  return {
    starts,
    restarts: restarted,
    stops,
    canRestartAll: consequences.includes(NOT_RECORDED),
    drains: ofTasks.some(({ drains }) => drains),
    consequences: [...new Set(consequences)],
    differences: contentDifferences(contents, keys),
  };
}

function ofContents({ before, after }: Versions, keys: readonly string[]): Consequence[] {
  const unjudged = keys.filter((key) => !CONTENT.test(key));
  const moved = keys.filter((key) => WORK_DIR.test(key) && before.get(key).exists && after.get(key).exists);
  return [
    ...(unjudged.length > 0 ? [say`This version cannot judge ${unjudged.join(", ")}.`] : []),
    ...(moved.length > 0 ? [say`The plan does not show whether Mesos finds its data in the new work directory.`] : []),
  ].map((text) => ({ text, risk: "unknown" }));
}

/** A sentence whose cause changes. */
interface Sentence {
  readonly text: string;
  /** Whether the state lacks it. */
  readonly isNew: boolean;
  /** Whether the state has any sentence about tasks. */
  readonly knowsTasks: boolean;
}

function changedSentences({ before, after }: Versions): Sentence[] {
  const deployed = new Map(sentencesIn(before).map((text) => [causeOf(text), before.get(text)]));
  return sentencesIn(after).flatMap((text) => {
    const old = deployed.get(causeOf(text));
    return old === undefined || after.get(text).differsFrom(old)
      ? { text, isNew: !old, knowsTasks: deployed.has("checkpoints") }
      : [];
  });
}

/** What a sentence that names no restart means for the tasks of a machine with these services. */
function ofSentence(
  { text, isNew, knowsTasks }: Sentence,
  running: readonly string[],
  onlyAddsToAgent: boolean,
  ofAgentRestart: (drains: boolean) => Consequence,
): (Consequence & { readonly drains?: boolean }) | undefined {
  const [, how, reason, isAdditive] = ENDS_TASKS.exec(text) ?? [];
  if (reason === undefined && !CHECKPOINTS.test(text)) {
    return { text: say`This version cannot judge ${text}.`, risk: "unknown" };
  }
  // The Docker of an image or an existing host is not among the services, so only a new sentence shows that no task uses it yet.
  const isFirstDocker = reason === "Docker restarts" && isNew && !running.includes("docker");
  const isSpared = isFirstDocker || (isAdditive !== undefined && onlyAddsToAgent);
  if (isSpared || !running.some(isAgent)) {
    return undefined;
  }
  if (!knowsTasks) {
    return NOT_RECORDED;
  }
  if (reason === undefined) {
    return ofAgentRestart(text.includes("drains the agents"));
  }
  const drains = how === "drains all agents";
  const unless = isAdditive === undefined ? say`` : say`, unless they only get more resources`;
  return {
    text: say`All tasks end${[drains ? "" : " without a drain"]}, because ${[reason]}${unless}.`,
    risk: "ends tasks",
    drains,
  };
}

const NOT_RECORDED: Consequence = {
  text: say`The state does not record what restarts its services, so each of them can restart.`,
  risk: "unknown",
};

function sentencesIn(triggers: Value): string[] {
  return triggers.keys.filter((key) => key.startsWith(IMPACT));
}

/** The same for all wordings of a sentence, such as those with and without a drain. */
function causeOf(sentence: string): string {
  const service = RESTART.exec(sentence)?.[2];
  const reason = CHECKPOINTS.test(sentence) ? "checkpoints" : ENDS_TASKS.exec(sentence)?.[2];
  return service === undefined ? (reason ?? sentence) : `service ${service}`;
}

/** Whether an agent with the policy `additive` certainly keeps its ID. New resources can be less than those that it has detected. */
function onlyAdds({ before }: Versions, keys: readonly string[]): boolean {
  return keys.every(
    (key) =>
      key.endsWith("/reconfiguration_policy") ||
      (/^\/etc\/mesos-(agent|slave)\/(attributes\/.+|domain)$/.test(key) && !before.get(key).exists),
  );
}
