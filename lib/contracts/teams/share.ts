import { ApiEndpoint } from "../programs/framework-inputs";

/** The input of `programs/team/release.py`. */
export interface TeamInput {
  /** If the document would be too large, its JSON after gzip and base64. */
  readonly share: TeamShare | string;
  /** A `TeamRequest` after gzip and base64. Systems Manager inserts it. */
  readonly request: string;
}

/** What a team may use, and what the machine adds to its definitions. It is in the same document as the program that reads it. */
export interface TeamShare {
  readonly name: string;
  readonly domain: string;
  readonly publicDomain: string;
  readonly hosts: readonly string[];
  readonly publicHosts: readonly string[];
  readonly parameterPrefixes: readonly string[];
  readonly secretArnPrefixes: readonly string[];
  /** What the machine puts before the name of each variable. Empty if some agents could not remove it. */
  readonly variablePrefix: string;
  /** By the name of each role, the variables that lead to it. */
  readonly taskRoles: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** In the format of Marathon. */
  readonly constraints: ReadonlyArray<readonly string[]>;
  readonly dockerParameters: readonly object[];
  /** Whether applications spread over zones. */
  readonly spreads: boolean;
  /** As in the input of a release. */
  readonly mayRefuseMarathon?: boolean;
  readonly marathon: SharedFramework & { readonly decided: readonly string[]; readonly maxDeployments: number };
  readonly metronome?: SharedFramework;
}

interface SharedFramework {
  readonly client: ApiEndpoint;
  /** The rules of `DefinitionCatalogue.comparison()`. */
  readonly comparison: object;
}
