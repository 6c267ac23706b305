import { shortList } from "../../../cluster/names";
import { printable } from "../../../terminal/escape";
import { columns } from "../../../terminal/output";

/** The output of `programs/update/adopted/inspection.py` on one host. */
export interface HostPreview {
  readonly hostname: string;
  /** A verb, a file or a service, and the reason. */
  readonly actions?: ReadonlyArray<readonly [string, string, string]>;
  readonly refusals?: readonly string[];
  /** Why the host needs no check. */
  readonly skipped?: string;
}

const VERBS = ["change", "delete", "create", "stop", "restart", "deploy"];

/** Lists hosts with the same changes together. The refusals come last, where the reader's eye is. */
export function previewText(previews: readonly HostPreview[]): string {
  const changes = grouped(previews, (preview) => {
    const { actions = [], skipped } = preview;
    const rows = VERBS.flatMap((verb) => actions.filter(([each]) => each === verb));
    return skipped !== undefined
      ? [`  not checked, because ${skipped}`]
      : rows.length === 0
        ? []
        : [
            columns(rows)
              .map((line) => `  ${line}`)
              .join("\n"),
          ];
  });
  const refusals = grouped(previews, ({ refusals: all = [] }) => all.map(printable));
  return [
    ...changes.map(([text, hostnames]) => `${hostnames.join(", ")}\n${text}`),
    ...(refusals.length === 0
      ? []
      : [["Refused:", ...refusals.map(([text, hostnames]) => `  ${shortList(hostnames)}: ${text}`)].join("\n")]),
  ].join("\n\n");
}

function grouped(previews: readonly HostPreview[], textsOf: (preview: HostPreview) => string[]): Array<[string, string[]]> {
  const groups = new Map<string, string[]>();
  for (const preview of previews) {
    textsOf(preview).forEach((text) => groups.set(text, [...(groups.get(text) ?? []), preview.hostname]));
  }
  return [...groups];
}
