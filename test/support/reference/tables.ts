import { Api, ApiType, Member, TypeReference } from "./api";
import { Layout } from "./layout";
import { blocks, escaped, table } from "./markdown";

export function prose({ docs = {} }: Member): string {
  const { summary = "", remarks = "", deprecated = "", see = "" } = docs;
  return escaped(blocks(summary, remarks, deprecated && `Deprecated: ${deprecated}`, see && `See ${see}`));
}

/** Writes the members of types as tables. */
export class Tables {
  public constructor(
    private readonly api: Api,
    private readonly layout: Layout,
  ) {}

  public of(type: ApiType): string {
    const part = this.api.partFor(type);
    if (part !== undefined) {
      return this.optionsOfPart(type, part);
    }
    return type.datatype ? this.options(type) : this.members(type);
  }

  /** Lists only what differs from the part's own page. */
  private optionsOfPart(type: ApiType, part: ApiType): string {
    const { api } = this;
    const props = api.propsOf(part);
    const [own, ofPart] = [type, props].map((each) => api.propertiesOf(each));
    const [hasMachines, partHasMachines] = [type, props].map((each) => api.parentsOf(each).includes(api.machineOptions));

    const missing = [
      ...ofPart.filter(({ name }) => !own.some((each) => each.name === name)).map(({ name }) => `\`${name}\``),
      ...(partHasMachines && !hasMachines ? ["the options of machines"] : []),
    ];
    return blocks(
      `Accepts the properties of ${this.layout.linkTo(part)}, except for ${new Intl.ListFormat("en").format(missing)}.`,
      this.options({ ...type, interfaces: [], properties: own.filter((each) => !ofPart.includes(each)) }),
    );
  }

  /** The properties that users set, with required ones first. */
  public options(type: ApiType): string {
    const { machineOptions } = this.api;
    const rank = ({ optional, name }: Member) => `${Number(optional === true)}${name.toLowerCase()}`;
    const rows = this.api
      .propertiesOf(type)
      .sort((a, b) => (rank(a) < rank(b) ? -1 : 1))
      .map((each) => [
        `\`${each.name}\``,
        this.link(each.type),
        each.optional ? escaped(each.docs?.default?.replace(/^- /, "") ?? "") : "**required**",
        prose(each),
      ]);
    const inherited = `Also accepts all ${this.layout.linkTo(machineOptions)}, such as \`instanceType\` and \`access\`.`;
    return blocks(
      this.api.parentsOf(type).includes(machineOptions) ? inherited : "",
      table(["property", "type", "default", "description"], rows),
    );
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
    const attributes = this.api.propertiesOf(type).map((each) => [name(each), this.link(each.type), prose(each)]);
    return type.members === undefined
      ? table(["member", "type", "description"], [...attributes, ...methods])
      : table(
          ["value", "description"],
          type.members.map((each) => [name(each), prose(each)]),
        );
  }

  private link({ primitive, fqn = "", collection, union }: TypeReference = {}): string {
    if (union !== undefined) {
      return union.types.map((type) => this.link(type)).join(" or ");
    }
    if (collection !== undefined) {
      return `${collection.kind === "array" ? "list" : "map"} of ${this.link(collection.elementtype)}`;
    }
    return fqn in this.api.types ? this.layout.linkTo(this.api.types[fqn]) : (primitive ?? fqn);
  }
}
