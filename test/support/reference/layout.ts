import { dirname } from "path";
import { Api, ApiType, CLUSTER, isConstruct } from "./api";

/** Pages for types that several constructs use. A type belongs to the first subject that matches its source file. */
export const SUBJECTS = [
  {
    name: "security",
    title: "Secrets, authentication, and TLS",
    source: /^lib\/(machine\/secret|mesos\/(security|closed|acls))/,
  },
  { name: "machines", title: "Machines", source: /^lib\/(nodes|machine|remote)\// },
  { name: "network", title: "Networks and connections", source: /^lib\/network\// },
  { name: "software", title: "Packages and downloads", source: /^lib\/(packages|mirror)\// },
  { name: "mesos", title: "Masters and agents", source: /^lib\/mesos\// },
  { name: "applications", title: "Frameworks and applications", source: /^lib\/(frameworks|workloads|marathon|metronome)\// },
  { name: "testing", title: "Testing", source: /^lib\/testing\// },
  { name: "values", title: "Sizes, durations, and other values", source: /^/ },
] as const;

/** A struct with more properties than this is a catalogue, such as the flags of agents, and gets its own page. */
const CATALOGUE = 45;

/** Decides which page describes each type. */
export class Layout {
  /** Constructs and catalogues: the types that a page is named after. */
  public readonly heads: readonly ApiType[];
  private readonly pages = new Map<ApiType, string>();

  public constructor(private readonly api: Api) {
    const constructs = api.all.filter(isConstruct);
    const props = constructs.map((type) => api.propsOf(type));
    const used = new Set([api.machineOptions, ...api.all.flatMap((type) => api.usedBy(type))]);
    const parents = api.all.flatMap((type) => api.parentsOf(type));
    // The tables of other types already have these properties.
    const inlined = (type: ApiType) => type.datatype === true && !used.has(type) && [...props, ...parents].includes(type);
    const described = api.all.filter((type) => !inlined(type));

    this.heads = described.filter((type) => isConstruct(type) || (type.properties ?? []).length > CATALOGUE);
    this.heads.forEach((type) => this.pages.set(type, type.name));
    for (const type of described.filter((each) => !this.pages.has(each))) {
      const implementers = constructs.filter((each) => api.parentsOf(each).includes(type));
      if (implementers.length === 1) {
        this.pages.set(type, implementers[0].name);
      }
    }
    const reaches = [...this.pages, [api.machineOptions, undefined] as const].map(([type, page]) => ({
      page,
      types: this.reachedFrom(type),
    }));
    for (const type of described.filter((each) => !this.pages.has(each))) {
      const reaching = reaches.filter(({ types }) => types.has(type)).map(({ page }) => page);
      // A cluster takes the options of all parts, whose types stay on their pages.
      const users = reaching.length > 1 ? reaching.filter((page) => page !== CLUSTER) : reaching;
      // Classes of constants, such as JenkinsPlugins, are not the type of any property, so use the constructs in their folder.
      const neighbors = constructs.filter((each) => folderOf(each) === folderOf(type)).map(({ name }) => name);
      const [only, ...others] = new Set(users.length > 0 ? users : neighbors);
      this.pages.set(type, only !== undefined && others.length === 0 ? only : subjectOf(type));
    }
  }

  /** The types that have a section on a page, sorted by name. */
  public typesOn(page: string): ApiType[] {
    return this.api.all.filter((type) => this.pages.get(type) === page && type.name !== page);
  }

  public linkTo(type: ApiType): string {
    const page = this.pages.get(type);
    return `[${type.name}](${page}.md${page === type.name ? "" : `#${type.name.toLowerCase()}`})`;
  }

  /** The types that a type uses directly or indirectly. The search stops at types that already have a page. */
  private reachedFrom(start: ApiType): Set<ApiType> {
    const reached = new Set([start]);
    for (const type of reached) {
      this.api.usedBy(type).forEach((next) => this.pages.has(next) || reached.add(next));
    }
    return reached;
  }
}

const folderOf = ({ locationInModule }: ApiType) => dirname(locationInModule.filename);

function subjectOf({ locationInModule }: ApiType): string {
  return SUBJECTS.filter(({ source }) => source.test(locationInModule.filename))[0].name;
}
