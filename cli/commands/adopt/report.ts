import { groupsOf } from "../../collections";
import { LAUNCHER } from "../../launcher";
import { printable } from "../../terminal/escape";
import { capitalized, counted } from "../../terminal/formats";
import { Danger } from "./dangers/danger";
import { Inventory, Note } from "./inventory";
import { Statement } from "./project/code/program";
import { NoteKind, Notes, someOf } from "./project/notes";

export const REPORT = "REPORT.md";

export interface Findings {
  readonly inventory: Inventory;
  /** The worst come first. */
  readonly dangers: readonly Danger[];
  readonly notes: Notes;
  /** What the project manages. */
  readonly statements: readonly Statement[];
}

const NEXT_STEPS = `\`\`\`sh
npm install
npm test                # checks the types, and saves a snapshot of all machines
npm run synth
${LAUNCHER} adopt --preview # shows each file that would change, and changes nothing
npm run deploy          # one rolling update
\`\`\`

You need Terraform 1.7 or later.

**Read the definitions and \`main.ts\` before you commit them.** The command finds passwords only by their names, their usual forms, and their randomness. Then commit this folder, with the \`.tgz\` file of the library. Keep the Terraform state that the
first apply creates.`;

/** The Markdown file that tells an operator what the project does, and what it does not. */
export function report({ inventory, dangers, notes, statements }: Findings): string {
  const notesOf = (kind: NoteKind) => notes.of(kind).map(({ subjects, text }) => item(subjects.join(", "), text));
  const ofInventory = (all: readonly Note[]) =>
    groupsOf(all, ({ text }) => text).map((same) =>
      item(same.map(({ machine }) => machine ?? "the cluster").join(", "), `${same[0].text}.`),
    );

  const sections: ReadonlyArray<readonly [title: string, introduction: string, items: readonly string[]]> = [
    [
      "Do this first",
      "**The first apply is not safe yet.** The variable `ready_to_adopt` in `main.ts` stops every plan. Delete it when you have dealt with each item.",
      notesOf("first"),
    ],
    ["Next steps", NEXT_STEPS, [""]],
    [
      "Dangers",
      "The cluster has these risks today. They stay after the first apply, unless the next section lists a correction.",
      dangers.map(({ severity, title, machines, why, fix }) => {
        const where = machines.length === 0 ? "" : ` On ${machines.join(", ")}.`;
        return `- **${capitalized(severity)}:** ${markdown(`${title}${where} ${why} ${fix}`)}`;
      }),
    ],
    [
      "What the first apply changes",
      "It restarts each daemon once, with the library's files. The library also pins the packages' versions, and limits the logs of Mesos and its tasks. The preview shows each file. The command has compared what each daemon runs with now and would run with then. Only these settings differ:",
      notesOf("change"),
    ],
    [
      "Settings without a typed property",
      "These stay as they are, in `adoptedSettings`. The library does not check them, so move each to its typed property when you can.",
      notesOf("unchecked"),
    ],
    [
      "Values that stay in the cluster",
      "These values look like passwords, or cannot be text in a stack. The files have a marker instead, and each deployment keeps the running value.",
      notes.of("hidden").flatMap(({ subjects, text }) => subjects.map((file) => `- ${markdown(`${file}: ${text}`)}`)),
    ],
    ["Left out", "The stack does not manage these parts of the cluster.", notesOf("leftOut")],
    [
      "Not read",
      "The project lacks what the command could not read. Fix the causes, and adopt again.",
      [
        ...inventory.unreachable.map(({ host, expected, reason, fix }) =>
          item(`${host} (${expected.join(", ")})`, `${reason}; ${fix}.`),
        ),
        ...ofInventory(inventory.gaps),
      ],
    ],
    [
      "Not understood",
      "The project has nothing for these findings. Check whether the cluster needs them.",
      ofInventory(inventory.notUnderstood),
    ],
  ];

  const machines = inventory.machines.map(({ hostname, address, system, daemons }) => {
    const running = daemons.map(({ kind, version }) => `${kind} ${version ?? ""}`.trim()).join(", ");
    return `| ${[hostname, address, `${system.id} ${system.version}`, running].map((cell) => markdown(cell.replaceAll("`", "'"))).join(" | ")} |`;
  });

  return `${[
    "# Adoption report",
    `\`mesos-constructs adopt\` has read the cluster, and changed nothing. The project has ${contents(statements)}.`,
    ...sections.flatMap(([title, introduction, items]) =>
      items.length === 0 ? [] : [`## ${title}`, introduction, items.join("\n")],
    ),
    "## Machines",
    ["| machine | address | system | daemons |", "| --- | --- | --- | --- |", ...machines].join("\n"),
  ]
    .filter((paragraph) => paragraph !== "")
    .join("\n\n")}\n`;
}

/** A few lines for the terminal. */
export function summary({ inventory, dangers, notes, statements }: Findings): string {
  const count = (kind: NoteKind) => notes.of(kind).reduce((sum, { subjects }) => sum + subjects.length, 0);
  const high = dangers.filter(({ severity }) => severity === "high");
  const counts = [
    counted(dangers.length, "danger"),
    `${counted(notes.of("change").length, "change")} of the first apply`,
    `${counted(count("leftOut"), "part")} left out`,
    `${inventory.unreachable.length + inventory.gaps.length} not read`,
    `${inventory.notUnderstood.length} not understood`,
  ];
  const first = [...new Set(notes.of("first").flatMap(({ subjects }) => subjects))];
  return [
    `The project has ${contents(statements)}.`,
    ...high.map(({ title }) => `Danger: ${oneLine(title)}`),
    `${REPORT} has the next steps, and lists ${counts.join(", ")}.`,
    ...(first.length === 0
      ? []
      : [`The first apply is not safe yet for ${oneLine(someOf(first))}. See "Do this first" in ${REPORT}.`]),
  ].join("\n");
}

function contents(statements: readonly Statement[]): string {
  const nouns = {
    ZooKeeperEnsemble: "ZooKeeper ensemble",
    MesosMasters: "group of masters",
    MesosAgentPool: "agent pool",
    MarathonService: "Marathon",
    MetronomeService: "Metronome",
    MesosQuota: "quota",
    MesosRoleWeight: "weight",
    "MarathonApplication.fromFile": "application",
    "MarathonGroup.fromFile": "group",
    "MarathonPod.fromFile": "pod",
    "MetronomeJob.fromFile": "job",
  };
  const callees = statements.map(({ value }) => value.callee.replace("new ", ""));
  const parts = Object.entries(nouns).flatMap(([callee, noun]) => {
    const count = callees.filter((each) => each === callee).length;
    return count === 0 ? [] : callee === "MesosMasters" ? "the masters" : counted(count, noun);
  });
  return new Intl.ListFormat("en").format(parts) || "no services";
}

function item(subject: string, text: string): string {
  return `- **${markdown(subject.replace(/^the /, "The ").replaceAll("`", "'"))}:** ${markdown(text)}`;
}

function oneLine(text: string): string {
  return printable(text.replace(/\s*\n\s*/g, " "));
}

/** Makes text inert, except for spans of code. */
function markdown(text: string): string {
  return oneLine(text)
    .split(/((?<!`)`[^`]+`(?!`))/)
    .map((part, index) => (index % 2 === 1 ? part : part.replace(/[\\`*[\]<&|~$]|(?<![^\W_])_|_(?![^\W_])/g, "\\$&")))
    .join("");
}
