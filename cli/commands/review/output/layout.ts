import { groupsOf } from "../../../collections";
import { printable } from "../../../terminal/escape";
import { counted } from "../../../terminal/formats";
import { Difference } from "../reading/differences";
import { Review, risksOf } from "../review";
import { OtherResource } from "../steps/other-resources";
import { Phrase, Risk, RISKS, say, Step } from "../steps/step";

/** A sentence, with lines in a fixed width below it. */
export interface Item {
  /** The place in the order of the apply. */
  readonly number?: number;
  /** Such as `ENDS TASKS`. */
  readonly labels: readonly string[];
  readonly text: Phrase;
  readonly lines: readonly string[];
}

/** A review as text and Markdown show it. */
export interface Layout {
  readonly headline: Phrase;
  readonly items: readonly Item[];
}

/** How much of each kind fits on a screen. Steps with a risk appear anyway. */
interface Limits {
  readonly lines: number;
  readonly differences: number;
  readonly steps: number;
  readonly resources: number;
}

const SCREEN_LINES = 40;
const WIDTH = 120;

const WHOLE: Limits = { lines: Infinity, differences: Infinity, steps: Infinity, resources: Infinity };

/** From the most to the least detail. */
const LIMITS: readonly Limits[] = [
  { ...WHOLE, resources: 8 },
  { lines: 12, differences: 20, steps: 30, resources: 8 },
  { lines: 6, differences: 12, steps: 20, resources: 4 },
  { lines: 4, differences: 6, steps: 15, resources: 4 },
  { lines: 2, differences: 3, steps: 15, resources: 4 },
  { lines: 2, differences: 1, steps: 10, resources: 0 },
  { lines: 0, differences: 0, steps: 10, resources: 0 },
];

/**
 * @param isFull whether it may be longer than a screen
 * @param maxItems how many steps with a risk, and how many messages of each kind, it shows at most
 */
export function layoutOf(review: Review, isFull: boolean, maxItems = Infinity): Layout {
  const fits = (items: readonly Item[]) => items.reduce((sum, item) => sum + heightOf(item), 2) <= SCREEN_LINES;
  const itemsFor = (limits: Limits) => itemsOf(review, limits, maxItems);
  const limits = isFull ? WHOLE : (LIMITS.find((each) => fits(itemsFor(each))) ?? LIMITS[LIMITS.length - 1]);
  const items = itemsFor(limits);
  return { headline: say`${shortened(review.name)}: ${[verdictOf(review)]}`, items: isFull ? items : items.map(withShortParts) };
}

/** Only counts, for the stacks that a comment has no room for. */
export function layoutOfRest(reviews: readonly Review[]): Layout {
  const count = (label: string, amount: number, what: string) =>
    amount === 0 ? [] : [{ labels: [label], text: say`${[counted(amount, "stack")]} with ${[what]}.`, lines: [] }];
  const having = (has: (review: Review) => boolean) => reviews.filter(has).length;
  return {
    headline: say`${[counted(reviews.length, "more stack")]}, which --full lists.`,
    items: [
      ...count(
        "ERROR",
        having(({ errors }) => errors.length > 0),
        "a plan that Terraform cannot apply",
      ),
      ...tallyItems(reviews.flatMap(({ steps }) => steps.filter(hasRisk))),
      ...count(
        "UNKNOWN",
        having((review) => risksOf(review).includes("unknown")),
        "unknown effects",
      ),
      ...count(
        "ELECTIONS",
        having(({ elections }) => elections.length > 0),
        "elections",
      ),
    ],
  };
}

function hasRisk({ risks = [] }: Step): boolean {
  return risks.length > 0;
}

/** Says for each label what the omitted steps do, and to how many things. It has no text from the stack. */
function tallyItems(steps: readonly Step[]): Item[] {
  return RISKS.flatMap((risk) => {
    const own = steps.filter(({ risks = [] }) => risks.includes(risk));
    const counts = groupsOf(own, ({ action, subject }) => [action, subject]).map((group) => {
      const amount = group.reduce((sum, { machines }) => sum + (machines?.length ?? 1), 0);
      return `${group[0].action} ${counted(amount, group[0].subject ?? "machine")}`;
    });
    const text = say`Further steps ${[new Intl.ListFormat("en").format(counts)]}; --full lists them.`;
    return own.length === 0 ? [] : [{ labels: [risk.toUpperCase()], text, lines: [] }];
  });
}

/** Names and lists from the stack can have any length. */
function withShortParts(item: Item): Item {
  return {
    ...item,
    text: item.text.map((part, index) => (index % 2 === 0 ? part : shortened(part))),
    lines: item.lines.map(shortened),
  };
}

function heightOf({ text, lines }: Item): number {
  return Math.ceil(text.join("").length / WIDTH) + lines.length;
}

const VERDICTS: Readonly<Record<Risk, string>> = {
  "ends tasks": "ends tasks",
  "loses data": "loses data",
  unknown: "has changes with unknown effects",
};

function verdictOf(review: Review): string {
  const risks = risksOf(review).map((risk) => VERDICTS[risk]);
  if (review.errors.length > 0) {
    return "Terraform cannot apply this change.";
  }
  if (risks.length > 0) {
    return `this plan ${new Intl.ListFormat("en").format(risks)}.`;
  }
  if (!review.hasChanges) {
    return review.warnings.length > 0 ? "the apply changes nothing, but Terraform warns." : "no changes.";
  }
  return review.steps.length + review.resources.length > 0
    ? "no loss of tasks or data."
    : "the apply changes only records and outputs in the state.";
}

function itemsOf({ errors, steps, elections, resources, warnings, gaps }: Review, limits: Limits, maxItems: number): Item[] {
  const labeled = (label: string, texts: readonly Phrase[]): Item[] => {
    const rest = texts.length > maxItems ? [say`${texts.length - maxItems} more; --full lists them.`] : [];
    return [...texts.slice(0, maxItems), ...rest].map((text) => ({ labels: [label], text, lines: [] }));
  };
  const messages = (label: string, texts: readonly string[]) =>
    labeled(
      label,
      texts.map((text) => say`${limits === WHOLE ? text : shortened(text)}`),
    );
  const [risky, harmless] = [steps.filter(hasRisk), steps.filter((step) => !hasRisk(step))];
  const chosen = new Set([...risky.slice(0, maxItems), ...harmless.slice(0, limits.steps)]);
  const omitted = harmless.length - limits.steps;
  return [
    ...messages("ERROR", errors),
    ...steps.flatMap((step, index) => (chosen.has(step) ? stepItem(step, index + 1, limits) : [])),
    ...tallyItems(risky.slice(maxItems)),
    ...(omitted > 0
      ? [{ labels: [], text: say`${omitted} more steps lose no tasks or data; --full lists them.`, lines: [] }]
      : []),
    ...labeled(
      "ELECTIONS",
      elections.map(({ text }) => text),
    ),
    ...resourceItem(
      resources.filter(({ isUnknown }) => isUnknown),
      Math.max(limits.resources, 8),
    ),
    ...resourceItem(
      resources.filter(({ isUnknown }) => !isUnknown),
      limits.resources,
    ),
    ...messages("UNKNOWN", gaps),
    ...messages("WARNING", warnings),
  ];
}

/** A message can list every machine of a pool, and ends with its fix. */
function shortened(text: string): string {
  return text.length > 5 * WIDTH ? `${text.slice(0, 2 * WIDTH)} ... ${text.slice(-2 * WIDTH)}` : text;
}

function stepItem({ text, risks = [], differences = [] }: Step, number: number, limits: Limits): Item {
  const lines = differences.slice(0, limits.differences).flatMap((difference) => differenceLines(difference, limits));
  return {
    number,
    labels: RISKS.filter((risk) => risks.includes(risk)).map((risk) => risk.toUpperCase()),
    text,
    lines: [...lines, ...more(differences.length - limits.differences, "differences")],
  };
}

function more(count: number, things: string): string[] {
  return count > 0 ? [`  (--full shows ${count} more ${count === 1 ? things.slice(0, -1) : things})`] : [];
}

function differenceLines({ name, change, lines, reason }: Difference, limits: Limits): string[] {
  const short = (line: string, counterpart?: string) => indented(limits === WHOLE ? line : clipped(line, counterpart));
  if (change !== "changed" && lines.length <= 1) {
    const value = lines.length === 0 ? "" : `: ${short(lines[0]).slice(1).trim()}`;
    return [`${change === "added" ? "+" : "-"} ${printable(name)}${value}${reason === undefined ? "" : ` (${reason})`}`];
  }
  const heading = `${change === "added" ? "+" : "~"} ${printable(name)}${reason === undefined ? "" : ` (${reason})`}`;
  const [removed, added] = ["-", "+"].map((sign) => lines.filter((line) => line.startsWith(sign)));
  const half = Math.floor(limits.lines / 2);
  const clip = (own: string[], others: string[]) =>
    own.slice(0, Math.max(half, limits.lines - others.length)).map((line, index) => short(line, others[index]));
  const shown = [...clip(removed, added), ...clip(added, removed)];
  return [heading, ...shown, ...more(lines.length - shown.length, "lines")];
}

/** The sign stays in the first column, where Markdown's highlighting needs it. */
function indented(line: string): string {
  return `${line[0]}   ${printable(line.slice(2))}`;
}

/** The part of a long line in which it starts to differ from its counterpart. */
function clipped(line: string, counterpart = ""): string {
  const room = WIDTH - 20;
  let start = 2;
  while (start < line.length && line[start] === counterpart[start]) {
    start++;
  }
  const rest = line.length > room && start > room / 2 ? `${line[0]} ...${line.slice(start - 30)}` : line;
  return rest.length > room ? `${rest.slice(0, room)}...` : rest;
}

/** Lists few resources by address, and many by type. */
function resourceItem(resources: readonly OtherResource[], limit: number): Item[] {
  if (resources.length === 0) {
    return [];
  }
  const [{ isUnknown }] = resources;
  const single = ({ action, address, arguments: names }: OtherResource) =>
    `  ${action} ${address}${names.length > 0 ? `: ${names.join(", ")}` : ""}`;
  const byAction = groupsOf(resources, ({ action }) => action).map((group) => {
    const types = groupsOf(group, ({ type }) => type).map((same) => `${same.length} ${same[0].type}`);
    return `  ${group[0].action} ${types.join(", ")}`;
  });
  const lines = resources.length <= limit ? resources.map(single) : byAction.flatMap(wrapped);
  const text = isUnknown ? say`Nothing proves that these changes keep tasks, data, and connections:` : say`Other resources:`;
  return [{ labels: isUnknown ? ["UNKNOWN"] : [], text, lines: lines.map(printable) }];
}

function wrapped(list: string): string[] {
  return (list.match(new RegExp(`\\S.{0,${WIDTH - 10}}(,|$)|\\S+`, "g")) ?? []).map(
    (line, index) => `${index === 0 ? "  " : "    "}${line}`,
  );
}
