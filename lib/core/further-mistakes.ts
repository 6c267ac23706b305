import { ConfigurationError, problemsOf } from "./errors";
import { canCause, Replacement } from "./follow-ups";
import { mentions, Place, replaceAt, suspectsOf } from "./places";
import { ref, Token } from "./terraform";

type Values = Readonly<Record<string, unknown>>;

/** The user's values with some replacements, and their remaining problems. */
interface State {
  readonly values: Values;
  readonly replacements: readonly Replacement[];
  readonly problems: readonly ConfigurationError[];
}

/** Limits the time for large definitions with many mistakes. */
const MAX_TRIALS = 200;

/**
 * Returns an error that also lists the mistakes behind the first one. Checks throw at the first mistake, so this replaces the value that an
 * error names, and runs the checks again, until they pass or no replacement helps.
 *
 * @param check throws the error of some values, and changes nothing
 */
export function withFurtherMistakes(
  error: ConfigurationError,
  values: Values,
  check: (values: Values) => void,
): ConfigurationError {
  let trials = 0;
  const problemsWith = (tried: Values): ConfigurationError[] | undefined => {
    try {
      return ++trials > MAX_TRIALS ? undefined : (check(tried), []);
    } catch (thrown) {
      // A replacement can break code in any way, which says nothing about the user's values.
      return thrown instanceof ConfigurationError ? problemsOf(thrown) : undefined;
    }
  };
  const first = problemsOf(error);
  const [seen, further] = [[...first], [] as ConfigurationError[]];
  let state: State | undefined = { values, replacements: [], problems: first };
  while ((state = withoutFirstProblem(state, problemsWith)) !== undefined) {
    const { replacements, problems } = state;
    const added = problems.filter((problem) => !isAmong(problem, seen));
    seen.push(...added);
    const own = added.filter((problem) => !replacements.some((each) => canCause(each, problem, values)));
    further.push(...own.map((problem) => withUsersValues(problem, replacements)));
  }
  trials = 0;
  // A trial that misses the first error sees too little of the app to be trusted.
  if (further.length === 0 || !isAmong(error, problemsWith(values) ?? [])) {
    return error;
  }
  const all = [...first, ...further].filter((problem, index, list) => !isAmong(problem, list.slice(0, index)));
  return new ConfigurationError(error.path, error.details, all.slice(1));
}

/** Finds a replacement that removes the first problem. One that causes a new problem is the last choice. */
function withoutFirstProblem(
  { values, replacements, problems }: State,
  problemsWith: (values: Values) => ConfigurationError[] | undefined,
): State | undefined {
  const [problem] = problems;
  let lastChoice: State | undefined;
  for (const place of problem === undefined ? [] : suspectsOf(problem, values)) {
    const isReplaced = replacements.some((each) => each.place.label === place.label);
    for (const value of isReplaced ? [undefined] : standIns(problem, place)) {
      const replacement = { place, value, problem };
      const replaced = replaceAt(values, place.keys, value);
      const remaining = problemsWith(replaced);
      if (remaining === undefined || isAmong(problem, remaining)) {
        continue;
      }
      const state = { values: replaced, replacements: [...replacements, replacement], problems: remaining };
      if (remaining.every((each) => isAmong(each, problems) || !canCause(replacement, each, values))) {
        return state;
      }
      lastChoice ??= value === undefined ? state : undefined;
    }
  }
  return lastChoice;
}

/**
 * What can replace a wrong value, from the closest to the user's intent: the value in the right type, a reference, which passes most checks, the
 * example in the error, and the default.
 */
function standIns({ details: { what, fix } }: ConfigurationError, { value }: Place): unknown[] {
  const asNumber = (text: unknown) => (typeof text === "string" && /^\d+(\.\d+)?$/.test(text) ? Number(text) : undefined);
  const converted = what.endsWith("must be a list") ? [value] : asNumber(value);
  const example = /(?<=such as ")[^"]+|(?<=such as )[^",;]+|(?<=^use )\S+$/.exec(fix)?.[0];
  const given = [converted, Token.asString(ref("var.unknown")), asNumber(example) ?? example];
  return [...given.filter((each) => each !== undefined), undefined];
}

/** Errors can quote a replaced value, as in "mem of the application /web". */
function withUsersValues(problem: ConfigurationError, replacements: readonly Replacement[]): ConfigurationError {
  const what = replacements.reduceRight(
    (text, { place, value }) =>
      typeof value === "string" && mentions(text, value)
        ? text.replaceAll(value, () => (typeof place.value === "string" ? place.value : `<${place.name}>`))
        : text,
    problem.details.what,
  );
  return what === problem.details.what ? problem : new ConfigurationError(problem.path, { ...problem.details, what });
}

function isAmong({ path, text }: ConfigurationError, problems: readonly ConfigurationError[]): boolean {
  return problems.some((each) => each.path === path && each.text === text);
}
