import { printable } from "../../cli/terminal/escape";
import { Resource } from "./clean-up/clean-up";
import { Log } from "./machine-logs";
import { Redaction } from "./redaction";
import { OUTCOMES, Result } from "./scenario";

export interface Report {
  /** What ran where. */
  readonly heading: string;
  readonly results: readonly Result[];
  /** What the clean-up has not removed. It is undefined until the clean-up has ended. */
  readonly left?: readonly Resource[];
}

const LOG_LINES = 60;
const LINE_LENGTH = 500;

export function clockTime(seconds: number): string {
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, "0")}`;
}

/** Markdown for a bug report. */
export function reportText({ heading, results, left }: Report, redaction: Redaction): string {
  const counts = OUTCOMES.map((outcome) => `${results.filter((result) => result.outcome === outcome).length} ${outcome}`);
  const failures = results.flatMap(({ name, logs = [] }) =>
    logs.length === 0 ? [] : [`### ${name}`, ...logs.map((log) => logText(log, redaction))],
  );
  const parts = [
    redaction.ofSentence(heading),
    tableOf(results, redaction),
    `${counts.join(", ")}.`,
    left === undefined ? "**The clean-up has not finished.**" : redaction.ofSentence(leftoverText(left)),
    ...failures,
  ];
  return `${parts.join("\n\n")}\n`;
}

export function resourceLines(resources: readonly Resource[]): string {
  return resources.map(({ kind, id, error }) => `- ${kind.name} ${id}${error === undefined ? "" : `: ${error}`}`).join("\n");
}

export function leftoverText(left: readonly Resource[]): string {
  return left.length === 0
    ? "Nothing of this run is left."
    : `**The clean-up has left these resources:**\n\n${resourceLines(left)}`;
}

function tableOf(results: readonly Result[], redaction: Redaction): string {
  const header = ["check", "time", "outcome", "failed requests", "details"];
  const rows = results.map(({ name, seconds, outcome, requests, detail }) => [
    name,
    seconds === undefined ? "" : clockTime(seconds),
    outcome === "failed" ? "**failed**" : outcome,
    requests === undefined ? "" : `${requests.failed} of ${requests.sent}`,
    printable(redaction.ofSentence(detail).replace(/\s+/g, " ")).replaceAll("|", "\\|"),
  ]);
  // Padding the details would make every line wider than a terminal.
  const widths = header.slice(0, -1).map((_, column) => Math.max(...[header, ...rows].map((row) => row[column].length)));
  const rule = header.map((title, column) => "-".repeat(widths[column] ?? title.length));
  const lineOf = (row: readonly string[]) => `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(" | ")} |`;
  return [header, rule, ...rows].map(lineOf).join("\n");
}

/** The text is cut after its redaction, because half of a secret would not be recognized. No line can end an indented block. */
function logText({ title, text }: Log, redaction: Redaction): string {
  const lines = redaction
    .ofOutput(text)
    .split("\n")
    .filter((line) => /[^\s│]/.test(line));
  const shown = lines.slice(-LOG_LINES).map((line) => `    ${printable(line.trimEnd()).slice(0, LINE_LENGTH)}`);
  return `${title}:\n\n${shown.join("\n")}`;
}
