import { posix } from "node:path";
import { isUnresolved } from "../../machine/unresolved";
import { TaskContainer } from "./task-containers";

/** Where an image of a database writes. */
export interface DataFolder {
  readonly path: string;
  /** The image's own `VOLUME`. Docker creates a new one for each container, unless something is mounted exactly there. */
  readonly imageVolume: string;
  /** The variable or the option that moves the data. Only for databases that refuse a new folder with content. */
  readonly setting?: string;
}

const at = (path: string, setting?: string): DataFolder => ({ path, imageVolume: path, setting });

const FOLDERS = new Map([
  ["cassandra", at("/var/lib/cassandra")],
  ["mariadb", at("/var/lib/mysql")],
  ["mongo", at("/data/db")],
  ["mysql", at("/var/lib/mysql", "--datadir")],
]);

/** The name, the tag, and the digest of one of Docker's official images, even in a mirror or at the top of a registry. */
const OFFICIAL = /^(?:[^/]*[.:][^/]*\/|localhost\/|(?:.+\/)?library\/)?([a-z]+)(?::([\w.-]+))?(@.+)?$/;

/** The option that sets the data folder. It wins over configuration files. */
const FOLDER_OPTIONS = new Map([
  ["mariadb", "--datadir"],
  ["mongo", "--dbpath"],
  ["mysql", "--datadir"],
]);

const LITERAL_PATH = /^\/[^\s$]*$/;

/** The files that the images read without an option. */
const CONFIGURATION = /^\/etc\/(mysql|my\.cnf|cassandra)/;

const MOVES_DATA = /^-[Df]|datadir|data[_-]directory|dbpath|config[_-]file|^--config(=|$)|^--defaults-/;

/** A word of a shell command whose meaning is plain. Marathon's ports are the only variables that cannot move the data. */
const PLAIN_WORD = /(?:[\w./:=,@%+-]|\$PORT|\$\{PORT\w*\}|'[^']*'|"(?:[^"$`\\]|\$PORT|\$\{PORT\w*\})*")+/g;

const ONLY_PRINTS = /^(--help|--version|-V)$/;

/** Whether an image is one of the official databases, whatever it runs. */
export function isDatabaseImage(image = ""): boolean {
  const name = OFFICIAL.exec(image)?.[1] ?? "";
  return name === "postgres" || FOLDERS.has(name);
}

/** `undefined` for other images, and if the definition can run a client or move the data to an unknown place. */
export function dataFolderOf(container: TaskContainer): DataFolder | undefined {
  const { image = "" } = container;
  const command = serverArguments(container.command);
  const [, name, tag, digest] = OFFICIAL.exec(image) ?? [];
  const startsServer = command.length === 0 || /^(-.*|(\/.*\/)?(postgres|mysqld|mariadbd|mongod|cassandra))$/.test(command[0]);
  if (!startsServer || command.some((argument) => isUnresolved(argument) || ONLY_PRINTS.test(argument))) {
    return undefined;
  }

  const standard = FOLDERS.get(name);
  const path = lastValue(command, FOLDER_OPTIONS.get(name));
  if (standard !== undefined && path !== undefined && LITERAL_PATH.test(path)) {
    return { ...standard, path };
  }

  // For Cassandra, -f only means the foreground.
  if (command.some((argument) => MOVES_DATA.test(argument) && !(name === "cassandra" && argument === "-f"))) {
    return undefined;
  }
  if (name !== "postgres") {
    return standard;
  }

  const major = /^\d+/.exec(tag ?? "")?.[0];
  return major === undefined && digest !== undefined ? undefined : postgresFolder(container, major);
}

/** Whether a mounted configuration, or your own build under an official name, can move the data to a different mount. */
export function mayWriteElsewhere({ image = "", mounts }: TaskContainer): boolean {
  const isOfficial = /^(?:[^/]+$|(?:.+\/)?library\/|docker\.io\/)/.test(image);
  return mounts.some(({ path, persists }) => CONFIGURATION.test(path) || (!isOfficial && persists && posix.isAbsolute(path)));
}

/** A shell command with only plain words does the same as these arguments. The images' own entrypoint passes them on. */
function serverArguments(command: readonly string[]): readonly string[] {
  const line = command.length === 1 ? command[0].replaceAll("\\\n", "").trim() : "";
  const split = /^[ \t]*$/.test(line.replace(PLAIN_WORD, "")) ? line.match(PLAIN_WORD) : null;
  const words = split?.map((word) => word.replace(/(["'])(.*?)\1/gs, "$2")) ?? command;
  const start = words.findIndex((word) => !/^(exec|(\/usr\/local\/bin\/)?docker-entrypoint\.sh)$/.test(word));
  return words.slice(Math.max(start, 0));
}

/** Reads `--option=value` and `--option value`. */
function lastValue(command: readonly string[], option: string | undefined): string | undefined {
  const values = command.flatMap((argument, index) => {
    const [name, value = command.at(index + 1)] = argument.split(/=(.*)/s);
    return name === option ? [value] : [];
  });
  return values.at(-1);
}

/** @param major `undefined` for the latest version */
function postgresFolder({ kind, env, workdir = "/" }: TaskContainer, major?: string): DataFolder | undefined {
  const standard =
    Number(major) < 18
      ? at("/var/lib/postgresql/data", "PGDATA")
      : { ...at("/var/lib/postgresql", "PGDATA"), path: `/var/lib/postgresql/${major ?? "<version>"}/docker` };
  if (!("PGDATA" in env)) {
    return standard;
  }

  const { PGDATA: path } = env;
  if (path === undefined || isUnresolved(path)) {
    return undefined;
  }
  // Only Mesos starts the image in the sandbox.
  return { ...standard, path: kind === "docker" ? posix.resolve("/", workdir, path) : path };
}
