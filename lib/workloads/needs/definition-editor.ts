import { Json, JsonObject, lazyJson } from "../definitions/definition-catalogue";

export type TaskKind = "application" | "pod" | "job";

type Place = readonly string[];

interface Layout {
  readonly variables: Place;
  /** Pods never run in the Docker engine. */
  readonly parameters?: Place;
  readonly constraints: Place;
  constraint(field: string, operator: string, value: string): Json;
}

const LAYOUTS: Record<TaskKind, Layout> = {
  application: {
    variables: ["env"],
    parameters: ["container", "docker", "parameters"],
    constraints: ["constraints"],
    constraint: (field, operator, value) => [field, operator, value],
  },
  pod: {
    variables: ["environment"],
    constraints: ["scheduling", "placement", "constraints"],
    constraint: (fieldName, operator, value) => ({ fieldName, operator, value }),
  },
  job: {
    variables: ["run", "env"],
    parameters: ["run", "docker", "parameters"],
    constraints: ["run", "placement", "constraints"],
    constraint: (attribute, operator, value) => ({ attribute, operator, value }),
  },
};

/** Adds to the JSON of an application, a pod, or a job. It copies inner objects, because the user can share them between definitions. */
export class DefinitionEditor {
  private readonly layout: Layout;
  private addedParameters = 0;

  public constructor(
    kind: TaskKind,
    private readonly definition: JsonObject,
  ) {
    this.layout = LAYOUTS[kind];
  }

  public get variableNames(): string[] {
    return Object.keys(this.read(this.layout.variables) ?? {});
  }

  /** The names and values of all variables, including those of a pod's containers. */
  public get variables(): Array<[string, unknown]> {
    const maps = [this.read(this.layout.variables), ...this.podContainers.map(({ environment }) => environment)];
    return maps.flatMap((variables) => Object.entries(variables ?? {}));
  }

  public get images(): string[] {
    const images = [
      this.read(["container", "docker", "image"]),
      this.read(["run", "docker", "image"]),
      this.read(["run", "ucr", "image", "id"]),
      ...this.podContainers.map(({ image }) => (image as JsonObject | undefined)?.id),
    ];
    return images.filter((image) => typeof image === "string");
  }

  /** The shell command of an application. */
  public get cmd(): string | undefined {
    return this.read(["cmd"]) as string | undefined;
  }

  /** The commands and the arguments of all containers. */
  public get commands(): string[] {
    const commands = [["cmd"], ["args"], ["run", "cmd"], ["run", "args"]].map((place) => this.read(place));
    const ofPod = this.podContainers.flatMap(({ exec }) => Object.values((exec as JsonObject | undefined)?.command ?? {}));
    return [...commands, ...ofPod].flat().filter((each) => typeof each === "string");
  }

  public get dockerParameters(): JsonObject[] {
    const { parameters: place } = this.layout;
    return ((place && this.read(place)) ?? []) as JsonObject[];
  }

  /** The addresses of the files that Mesos fetches for a task. */
  public get fetchedUris(): string[] {
    const files = (this.read(["fetch"]) ?? this.read(["run", "artifacts"]) ?? []) as JsonObject[];
    return files.map(({ uri }) => String(uri));
  }

  public setVariable(name: string, value: string): void {
    this.write([...this.layout.variables, name], value);
  }

  public addDockerParameter(key: string, value: string): void {
    const { parameters: place } = this.layout;
    if (place === undefined || this.read(place.slice(0, -1)) === undefined) {
      throw new Error(`the Docker parameter ${key} requires a container of the Docker engine`);
    }
    const parameters = [...this.dockerParameters];
    parameters.splice(this.addedParameters++, 0, { key, value });
    this.write(place, parameters);
  }

  public addConstraint(field: string, operator: "LIKE" | "UNLIKE", value: string): void {
    const { constraints: place, constraint } = this.layout;
    const added = constraint(field, operator, value);
    // The constraints of an application that spreads over zones are lazy.
    const before = (this.read(place) ?? []) as Json[] | { toJSON(): Json[] };
    this.write(place, Array.isArray(before) ? [...before, added] : lazyJson(() => [...before.toJSON(), added]));
  }

  private get podContainers(): JsonObject[] {
    return (this.read(["containers"]) ?? []) as JsonObject[];
  }

  private read(place: Place): unknown {
    return place.reduce<unknown>((parent, name) => (parent as JsonObject | undefined)?.[name], this.definition);
  }

  private write(place: Place, value: Json): void {
    Object.assign(this.definition, withValue(this.definition, place, value));
  }
}

function withValue(parent: Json | undefined, [name, ...rest]: Place, value: Json): Json {
  const fields = (parent ?? {}) as JsonObject;
  return name === undefined ? value : { ...fields, [name]: withValue(fields[name], rest, value) };
}
