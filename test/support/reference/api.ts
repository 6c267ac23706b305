/** The parts of jsii's description of the API that the reference shows. */
interface TypeReference {
  readonly primitive?: string;
  readonly fqn?: string;
  readonly collection?: { readonly kind: "array" | "map"; readonly elementtype: TypeReference };
}

export interface Member {
  readonly name: string;
  readonly docs?: Partial<Record<"summary" | "remarks" | "default" | "deprecated" | "see" | "example", string>>;
  readonly type?: TypeReference;
  readonly optional?: boolean;
  readonly variadic?: boolean;
  readonly static?: boolean;
  readonly parameters?: readonly Member[];
  readonly returns?: Member;
}

export interface ApiType extends Member {
  readonly base?: string;
  readonly datatype?: boolean;
  readonly interfaces?: readonly string[];
  readonly initializer?: Member;
  readonly properties?: readonly Member[];
  readonly methods?: readonly Member[];
  readonly members?: readonly Member[];
}

export const isConstruct = ({ base }: ApiType) => base === "constructs.Construct";

/** Markdown hides text such as <domain> outside of code. */
const escaped = (text: string) => text.replace(/`[^`]*`|[<*]/g, (found) => (found.length === 1 ? `\\${found}` : found));

export function prose({ docs = {} }: Member): string {
  const { summary, remarks, deprecated, see } = docs;
  return escaped([summary, remarks, deprecated && `Deprecated: ${deprecated}`, see && `See ${see}`].filter(Boolean).join("\n\n"));
}

export function table(head: readonly string[], rows: ReadonlyArray<readonly string[]>): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replace(/\s*\n\s*/g, " ").replaceAll("|", "\\|")).join(" | ")} |`;
  return rows.length === 0 ? "" : [head, head.map(() => "---"), ...rows].map(line).join("\n");
}

/** Writes the members of types as tables. */
export class Api {
  public constructor(public readonly types: Readonly<Record<string, ApiType>>) {}

  public propsOf({ initializer }: ApiType): ApiType {
    return this.types[initializer?.parameters?.[2].type?.fqn ?? ""];
  }

  /** The properties that users set, with required ones first. */
  public options(type: ApiType): string {
    const rank = ({ optional, name }: Member) => `${Number(optional === true)}${name.toLowerCase()}`;
    const rows = this.propertiesOf(type)
      .sort((a, b) => (rank(a) < rank(b) ? -1 : 1))
      .map((each) => [
        `\`${each.name}\``,
        this.link(each.type),
        each.optional ? escaped(each.docs?.default?.replace(/^- /, "") ?? "") : "**required**",
        prose(each),
      ]);
    return table(["property", "type", "default", "description"], rows);
  }

  /** The constants, attributes, and methods. */
  public members(type: ApiType): string {
    const name = (member: Member, suffix = "") => `\`${member.static ? `${type.name}.` : ""}${member.name}${suffix}\``;
    const methods = (type.methods ?? []).map((method) => {
      const { parameters = [] } = method;
      const names = parameters.map((each) => `${each.variadic ? "..." : ""}${each.name}${each.optional ? "?" : ""}`);
      const described = parameters.map((each) => `\`${each.name}\` (${this.link(each.type)}) ${prose(each)}`);
      return [name(method, `(${names.join(", ")})`), this.link(method.returns?.type), [prose(method), ...described].join("<br>")];
    });
    const attributes = this.propertiesOf(type).map((each) => [name(each), this.link(each.type), prose(each)]);
    return type.members === undefined
      ? table(["member", "type", "description"], [...attributes, ...methods])
      : table(
          ["value", "description"],
          type.members.map((each) => [name(each), prose(each)]),
        );
  }

  private propertiesOf({ interfaces = [], properties = [] }: ApiType): Member[] {
    const inherited = interfaces.flatMap((fqn) => (fqn in this.types ? this.propertiesOf(this.types[fqn]) : []));
    return [...new Map([...inherited, ...properties].map((each) => [each.name, each])).values()];
  }

  private link({ primitive, fqn = "", collection }: TypeReference = {}): string {
    if (collection !== undefined) {
      return `${collection.kind === "array" ? "list" : "map"} of ${this.link(collection.elementtype)}`;
    }
    const type = this.types[fqn];
    return type === undefined
      ? (primitive ?? fqn)
      : `[${type.name}](${isConstruct(type) ? `${type.name}.md` : `types.md#${type.name.toLowerCase()}`})`;
  }
}
