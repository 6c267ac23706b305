import { COMPANIONS } from "../../../support/api/samples";
import { Place, placesOf } from "../../../support/api/slots";
import { PARTS, Platform, Props, Variant } from "./platform";

/** Something that a user can do to the program. */
export interface Edit {
  readonly label: string;
  /** The first one that synthesizes a different stack counts. */
  readonly variants: readonly Variant[];
}

type Path = readonly string[];

const IDS = Object.keys(PARTS);

/** The platform's properties that synthesis rejects beside a different one. */
const RIVALS: Readonly<Record<string, readonly string[] | undefined>> = {
  capacity: ["size", "instanceType"],
  hostnamePrefix: ["members"],
  nodes: ["size", "hostnamePrefix", "instanceType"],
  scaling: ["size"],
  size: ["members"],
};

const single = (label: string, variant: Variant): Edit => ({ label, variants: [variant] });

export const ALL_WRAPPED = single("wrap everything", { paths: Object.fromEntries(IDS.map((id) => [id, `Company/${id}`])) });

/** Renames, wraps, and removes each construct. */
export function constructEdits(): Edit[] {
  return IDS.flatMap((id) => [
    single(`rename ${id}`, { paths: { [id]: "Renamed" } }),
    single(`wrap ${id}`, { paths: { [id]: `Company/${id}` } }),
    single(`remove ${id}`, { without: id }),
  ]);
}

/** Omits each property that the platform sets, and reorders and shortens each list. */
export function shapeEdits(): Edit[] {
  const inside = (id: string, value: unknown, path: Path): Edit[] => {
    const edit = (verb: string, result: unknown) =>
      single(`${verb} ${[id, ...path].join(".")}`, { props: { [id]: (props) => withValue(props, path, result) as Props } });
    const ofList = (list: unknown[]) => [
      edit("reverse", [...list].reverse()),
      edit("drop the first of", list.slice(1)),
      edit("drop the last of", list.slice(0, -1)),
    ];
    return [
      ...(/^\D/.test(path.at(-1) ?? "") ? [edit("omit", undefined)] : []),
      ...(Array.isArray(value) ? ofList(value) : []),
      ...Object.entries(isData(value) ? value : {}).flatMap(([key, each]) => inside(id, each, [...path, key])),
    ];
  };
  return IDS.flatMap((id) => inside(id, { ...PARTS[id].uses, ...PARTS[id].props }, []));
}

/** Changes each property of each construct. The inside of a shared type changes only in its first construct, except for volumes. */
export function propertyEdits(): Edit[] {
  const seen = new Set<string>();
  const isNew = (key: string) => key.startsWith("DataVolumeProps.") || (!seen.has(key) && seen.add(key).has(key));

  let property: unknown;
  return IDS.flatMap((id) =>
    placesOf(PARTS[id].type, isNew, (_, value) => (property = value))
      // The items of lists and maps are places too. A union of types has no samples.
      .filter(({ type, values }) => type !== "list" && type !== "map" && values.length > 0)
      .flatMap((place) => editsOf(id, place, (platform, value) => (place.create(platform, value), property))),
  );
}

/** @param propertyWith returns a sample of the construct's whole property, with a value in the place */
function editsOf(id: string, place: Place, propertyWith: (platform: Platform, value: unknown) => unknown): Edit[] {
  // The parameters of a factory follow a space. Its result replaces the deployed object.
  const path = place.label.split(" ")[0].match(/\w+/g) as Path;
  const [name] = path;
  const variantsOf = (change: (props: Props, sampleWith: (suffix?: number) => unknown) => unknown): Variant[] =>
    place.values.map((create) => ({
      props: {
        [id]: (props, platform) => {
          const value = create(platform);
          const sampleWith = (suffix?: number) =>
            propertyWith(platform, typeof value === "string" ? `${value}${suffix ?? ""}` : value);
          const companions = COMPANIONS[`${PARTS[id].type}Props.${name}`]?.(platform);
          const kept = Object.entries(props).filter(([key]) => RIVALS[name]?.includes(key) !== true);
          return { ...companions, ...Object.fromEntries(kept), [name]: change(props, sampleWith) };
        },
      },
    }));

  const label = `${id}.${place.label}`;
  const variants = variantsOf((props, sampleWith) => grafted(props[name], sampleWith(), path.slice(1)));
  // Texts and amounts are alike, but each constant has its own meaning.
  const edits =
    place.isChoice && variants.length > 1
      ? variants.map((variant, index) => single(`set ${label} to choice ${index + 1}`, variant))
      : [{ label: `set ${label}`, variants }];

  const list = PARTS[id].props?.[name];
  if (!Array.isArray(list) || list.length < 2) {
    return edits;
  }

  const itemOf = (sample: unknown) => (sample as unknown[])[0];
  const ofList: Record<string, Parameters<typeof variantsOf>[0]> =
    path.length === 2
      ? {
          prepend: (_, sampleWith) => [itemOf(sampleWith()), ...list],
          append: (_, sampleWith) => [...list, itemOf(sampleWith())],
        }
      : { "set every": (_, sampleWith) => list.map((item, index) => grafted(item, itemOf(sampleWith(index)), path.slice(2))) };
  return [
    ...edits,
    ...Object.entries(ofList).map(([verb, change]) => ({ label: `${verb} ${label}`, variants: variantsOf(change) })),
  ];
}

/** Takes the end of a path from the sample, and keeps everything beside it. */
function grafted(deployed: unknown, sample: unknown, [key, ...rest]: Path): unknown {
  return key !== undefined && isData(deployed)
    ? withValue(deployed, [key], grafted(deployed[key], (sample as Props)[key], rest))
    : sample;
}

function withValue(whole: unknown, [key, ...rest]: Path, value: unknown): unknown {
  return key === undefined
    ? value
    : Object.assign(Array.isArray(whole) ? [] : {}, whole, { [key]: withValue((whole as Props)[key], rest, value) });
}

function isData(value: unknown): value is Props {
  return Array.isArray(value) || value?.constructor === Object;
}
