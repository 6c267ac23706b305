// The inputs and reports of the programs in `programs/cli/drift`. docs/development/contracts.md says how they are checked.
import type { FrameworkClientInput, JobDefinition, MarathonDefinition } from "../../../lib/contracts/programs/framework-inputs";
import type { ChangeInput, MesosClientInput, NamedSetting } from "../../../lib/contracts/programs/masters-inputs";
import type { Subject } from "./findings";

export interface MachineComparisonInput {
  readonly files: ReadonlyArray<{
    readonly path: string;
    readonly mode: string;
    readonly owner?: string;
    readonly sha256?: string;
    /** The deployed content, if the report should list the different lines. */
    readonly text?: string;
  }>;
  /** The paths of downloads and signing keys. */
  readonly places: readonly string[];
  /** The directories in which a daemon reads every file. */
  readonly exclusive: readonly string[];
  /** The file that lists the secret files. */
  readonly secrets: string;
  /** What restarts each service, for a machine without records. */
  readonly inputs?: readonly string[];
}

export interface MachineComparison {
  readonly differences: ReadonlyArray<Subject & { readonly changes: readonly string[]; readonly restarts: readonly string[] }>;
  /** The files with a different content, whose lines the report does not list. */
  readonly edited?: readonly string[];
  /** Files that somebody has put where a daemon reads them. */
  readonly added: readonly string[];
}

/** What the comparison of a service gets besides the fields of its client. */
export interface ComparisonInput<Definition> {
  readonly seconds: number;
  /** The usual `comparison` of definitions, by kind. */
  readonly rules: Readonly<Record<string, object>>;
  /** The inputs of the deploy programs. `isSensitive` hides all values. */
  readonly definitions: ReadonlyArray<Definition & { readonly seconds: number; readonly isSensitive?: boolean }>;
  /** What is in a stack without a definition. */
  readonly unfinished: ReadonlyArray<Partial<Record<"kind" | "id" | "role" | "agent" | "label", string>>>;
}

/** A definition has only the rules that differ from the usual ones. */
type WithUsualRules<Definition> = Omit<Definition, "comparison"> & { readonly comparison?: object };

export type MarathonComparisonInput = FrameworkClientInput & ComparisonInput<WithUsualRules<MarathonDefinition>>;

export type MetronomeComparisonInput = FrameworkClientInput &
  ComparisonInput<WithUsualRules<JobDefinition> & { readonly ignoresSchedules: boolean }>;

export type MastersComparisonInput = Omit<MesosClientInput, "acls"> &
  ComparisonInput<NamedSetting & Pick<ChangeInput, "what" | "acls">>;

/** What a repair would do beyond restoring values. */
export type RepairEffect = "shrinks-volume" | "adds-schedule";

/** The keys are positions in the input's `definitions`. */
export interface ServiceComparison {
  readonly changes: Readonly<Record<string, readonly string[]>>;
  readonly effects?: Readonly<Record<string, RepairEffect>>;
  readonly errors: Readonly<Record<string, string>>;
  readonly unmanaged: readonly Subject[];
  /** Why `unmanaged` is incomplete. */
  readonly unlisted?: string | null;
}
