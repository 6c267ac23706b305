import { readFileSync } from "node:fs";
import * as library from "../../../lib";
import { built } from "../package/build";
import { COMPANIONS, Fixtures, OTHER_SAMPLES, SAMPLES, SIBLINGS, VALUES } from "./samples";

interface Type {
  readonly primitive?: string;
  readonly fqn?: string;
  readonly collection?: { readonly kind: "array" | "map"; readonly elementtype: Type };
}

interface Member {
  readonly name: string;
  readonly type: Type;
  readonly optional?: boolean;
  readonly variadic?: boolean;
  readonly static?: boolean;
}

interface Method {
  readonly name: string;
  readonly static?: boolean;
  readonly parameters?: readonly Member[];
  readonly returns?: { readonly type: Type };
}

interface Declaration {
  readonly name: string;
  readonly kind: string;
  readonly datatype?: boolean;
  readonly interfaces?: readonly string[];
  readonly properties?: readonly Member[];
  readonly methods?: readonly Method[];
  readonly initializer?: { readonly parameters?: readonly Member[] };
}

const TYPES: Record<string, Declaration | undefined> = JSON.parse(readFileSync(built(".jsii"), "utf8")).types;

// eslint-disable-next-line @typescript-eslint/no-explicit-any
const EXPORTS = library as Record<string, any>;

/** A place in the public API that accepts a value. */
export interface Slot {
  /** Such as `MarathonApplication.container.docker.image`. */
  readonly label: string;
  /** The property or parameter, which an error must name. */
  readonly name: string;
  readonly type: "string" | "number" | "boolean" | "enum" | "list" | "map";
  /** Creates a construct with the value in this slot. Other properties are set only if they are required. */
  create(fixtures: Fixtures, value: unknown): void;
}

/** A slot, or a place for an object. */
export interface Place extends Omit<Slot, "type"> {
  readonly type: Slot["type"] | "object";
  /** Whether its values are constants or the results of different factories, instead of texts or amounts. */
  readonly isChoice: boolean;
  /** Different values that the place might accept. Creating one can fail too. */
  readonly values: ReadonlyArray<(fixtures: Fixtures) => unknown>;
}

/** Constructs to test first, in reverse order. They use every property of the types that they share with other constructs. */
const FIRST = ["ExistingHosts", "MarathonService", "ZooKeeperEnsemble", "MesosAgentPool", "MesosMasters", "NodeGroup"];

type Create = Slot["create"];

/** The places that accept a token. */
export function allSlots(): Slot[] {
  return allPlaces().filter((place): place is Place & Slot => place.type !== "object");
}

/** @param isNew whether to list a property (`Owner.name`) or the parameters of a method (`Owner.name()`) */
function walker(isNew: (key: string, label: string) => boolean) {
  const ofType = (label: string, name: string, type: Type, create: Create): Place[] => [
    { label, name, type: kindOf(type), create, isChoice: isChoice(type), values: valuesOf(name, type) },
    ...inside(label, name, type, create),
  ];

  const inside = (label: string, name: string, { fqn = "", collection }: Type, create: Create): Place[] => {
    const declaration = TYPES[fqn];
    if (collection !== undefined) {
      const isList = collection.kind === "array";
      const createItem: Create = (fixtures, item) =>
        create(fixtures, isList ? [item, ...(SIBLINGS[label] ?? [])] : { [keyOf(name)]: item });
      return ofType(`${label}${isList ? "[0]" : ".KEY"}`, name, collection.elementtype, createItem);
    }
    if (declaration?.datatype === true) {
      return (
        propertiesOf(declaration)
          // Visit `oversubscription` last. It shares the type of `resources`, but its estimator rejects most kinds of resources.
          .sort((a, b) => Number(a.name === "oversubscription") - Number(b.name === "oversubscription"))
          .filter(({ owner, name: property }) => isNew(`${owner}.${property}`, `${label}.${property}`))
          .flatMap((property) =>
            ofType(`${label}.${property.name}`, property.name, property.type, (fixtures, value) =>
              create(fixtures, { ...structOf(fixtures, declaration, property.name), [property.name]: value }),
            ),
          )
      );
    }
    return declaration === undefined
      ? []
      : factoriesOf(fqn)
          // clusterd has no packages for yum.
          .filter((method) => !(method.name === "yum" && label.includes("clusterd")))
          .flatMap((method) => ofMethod(`${label} ${declaration.name}`, declaration, method, create));
  };

  const ofMethod = (label: string, { name: owner }: Declaration, method: Method, create: Create): Place[] =>
    (isNew(`${owner}.${method.name}()`, label) ? (method.parameters ?? []) : [])
      // Construct IDs and local files must be known during synthesis, as everywhere in cdktf.
      .filter(({ name }) => !["scope", "id"].includes(name))
      .flatMap(({ name, type }) =>
        ofType(`${label}.${method.name}(${name})`, name, type, (fixtures, value) =>
          create(fixtures, call(fixtures, owner, method, { [name]: value })),
        ),
      );

  return { ofType, inside, ofMethod };
}

/**
 * Lists the properties of one type, such as `NodeGroupProps`, and the places inside them.
 *
 * @param isNew selects the places, as in `walker()`
 * @param set replaces the creation of the construct, and gets the value of the whole property
 */
export function placesOf(typeName: string, isNew: (key: string, label: string) => boolean, set: Create): Place[] {
  const props = Object.values(TYPES).find((type) => type?.name === typeName) as Declaration;
  return propertiesOf(props)
    .filter(({ owner, name }) => isNew(`${owner}.${name}`, name))
    .flatMap(({ name, type }) => walker(isNew).ofType(name, name, type, set));
}

/** Lists each property and parameter that a construct accepts, at any depth, exactly once. */
export function allPlaces(): Place[] {
  const seen = new Set<string>();
  const { inside, ofMethod } = walker((key) => !seen.has(key) && seen.add(key).has(key));

  const constructs = Object.values(TYPES as Record<string, Declaration>).filter(
    ({ initializer }) => initializer?.parameters?.[2] !== undefined,
  );
  // A shared type is tested with the first construct that uses it. A cluster only passes on the options of its parts.
  const rank = (name: string) => (name === "MesosCluster" ? -2 : FIRST.indexOf(name));
  constructs.sort((a, b) => rank(b.name) - rank(a.name));
  const ofConstructors = constructs.flatMap(({ name, initializer }) =>
    inside(name, "props", initializer?.parameters?.[2].type ?? {}, (fixtures, props) => {
      new EXPORTS[name](fixtures.scope, "Subject", { ...fixtures.machineOptions, ...(props as object) });
      fixtures.addUserOf(name);
    }),
  );
  const ofImports = constructs.flatMap((construct) =>
    (construct.methods ?? [])
      .filter(({ name }) => name.endsWith("Attributes"))
      .flatMap((method) =>
        ofMethod(construct.name, construct, method, (fixtures, imported) => fixtures.use(construct.name, imported)),
      ),
  );
  return [...ofConstructors, ...ofImports];
}

/** A valid key of a map. Most maps accept any key. */
function keyOf(name: string): string {
  return name === "vendorKeys" ? "clusterd" : "KEY";
}

function kindOf({ primitive, fqn = "", collection }: Type): Place["type"] {
  if (collection !== undefined) {
    return collection.kind === "array" ? "list" : "map";
  }
  return primitive === "any" ? "string" : ((primitive ?? (TYPES[fqn]?.kind === "enum" ? "enum" : "object")) as Place["type"]);
}

function isChoice({ primitive, fqn }: Type): boolean {
  return fqn === undefined ? primitive === "boolean" : !(fqn.slice(fqn.lastIndexOf(".") + 1) in VALUES);
}

function valuesOf(name: string, type: Type): Place["values"] {
  const { primitive, fqn = "", collection } = type;
  const [declaration, typeName] = [TYPES[fqn], fqn.slice(fqn.lastIndexOf(".") + 1)];
  if (collection !== undefined) {
    return valuesOf(name, collection.elementtype).map(
      (item) => (fixtures) => (collection.kind === "array" ? [item(fixtures)] : { [keyOf(name)]: item(fixtures) }),
    );
  }
  const known = [SAMPLES, OTHER_SAMPLES]
    .flatMap((samples) => Object.entries(samples))
    .flatMap(([key, value]) => (`.${key}`.endsWith(`.${name}`) && typeof value === primitive ? [() => value] : []));
  const listed = VALUES[primitive === "any" ? "string" : (primitive ?? typeName)];
  if (listed !== undefined || declaration === undefined) {
    return [...known, ...(listed ?? [])];
  }
  const constants =
    declaration.kind === "enum"
      ? Object.keys(EXPORTS[typeName])
      : (declaration.properties ?? []).flatMap((each) => (each.static === true ? each.name : []));
  return [
    (fixtures) => sampleOf(fixtures, "", { name, type }),
    ...constants.map((constant) => () => EXPORTS[typeName][constant]),
    ...factoriesOf(fqn).map((method) => (fixtures: Fixtures) => call(fixtures, typeName, method)),
  ];
}

function propertiesOf({ name, interfaces = [], properties = [] }: Declaration): Array<Member & { readonly owner: string }> {
  const inherited = interfaces.flatMap((fqn) => propertiesOf(TYPES[fqn] ?? { name: fqn, kind: "interface" }));
  return [...inherited, ...properties.map((property) => ({ ...property, owner: name }))];
}

function factoriesOf(fqn: string): Method[] {
  return (TYPES[fqn]?.methods ?? []).filter((method) => method.static === true && method.returns?.type.fqn === fqn);
}

function call(fixtures: Fixtures, owner: string, method: Method, given: Readonly<Record<string, unknown>> = {}): unknown {
  const values = (method.parameters ?? []).map((parameter) =>
    parameter.name in given || parameter.optional === true
      ? given[parameter.name]
      : sampleOf(fixtures, `${owner}.${method.name}`, parameter),
  );
  if (method.name === "yum") {
    fixtures.useRpm();
  }
  return EXPORTS[owner][method.name](...values);
}

function structOf(fixtures: Fixtures, declaration: Declaration, subject?: string): object {
  const isImport =
    declaration.name.endsWith("Attributes") && propertiesOf(declaration).some(({ name }) => name === "securityGroupId");
  const companions = {
    ...(isImport && subject !== "cidrBlocks" && { securityGroupId: "sg-0123456789abcdef0" }),
    ...COMPANIONS[declaration.name]?.(fixtures),
    ...COMPANIONS[`${declaration.name}.${subject}`]?.(fixtures),
  };
  const required = propertiesOf(declaration).filter(
    ({ optional, name }) => !optional && name !== subject && !(name in companions),
  );
  return {
    ...Object.fromEntries(required.map((property) => [property.name, sampleOf(fixtures, declaration.name, property)])),
    ...companions,
  };
}

/** A valid value for a required property or parameter. */
function sampleOf(fixtures: Fixtures, owner: string, { name, type }: Member): unknown {
  const { primitive, fqn = "", collection } = type;
  const declaration = TYPES[fqn];
  if (collection !== undefined) {
    const item = sampleOf(fixtures, owner, { name, type: collection.elementtype });
    return collection.kind === "array" ? [item] : { KEY: item };
  }
  if (primitive !== undefined) {
    const sample = [SAMPLES[`${owner}.${name}`], SAMPLES[name]].find((each) => typeof each === primitive);
    return sample ?? (primitive === "number" ? 1 : primitive === "boolean" ? true : "sample");
  }
  const typeName = fqn.slice(fqn.lastIndexOf(".") + 1);
  if (declaration?.datatype === true) {
    return structOf(fixtures, declaration);
  }
  const constant = declaration?.properties?.find((property) => property.static === true)?.name;
  return (
    fixtures.of(typeName) ??
    (declaration?.kind === "enum"
      ? Object.values(EXPORTS[typeName])[0]
      : constant === undefined
        ? call(fixtures, typeName, factoriesOf(fqn)[0])
        : EXPORTS[typeName][constant])
  );
}
