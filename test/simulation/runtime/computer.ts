import { posix } from "path";

/** Files below this folder exist only in the memory of a `Computer`. */
export const ROOT = "/simulated";
export const PROJECT = `${ROOT}/project`;

/** An operator's computer, with its own copy of the project. */
export class Computer {
  /** Whether it lacks a route to the machines, as without a VPN. AWS still answers. */
  public isOffline = false;
  /** Its programs get no answers and no timers before this time. */
  public asleepUntil = 0;

  private readonly files = new Map<string, string>();

  public constructor(public readonly name: string) {}

  public read(path: string): string | undefined {
    return this.files.get(absolute(path));
  }

  public write(path: string, content: string): void {
    this.files.set(absolute(path), content);
  }

  /** Removes a file, or a folder with its files. */
  public remove(path: string): void {
    const name = absolute(path);
    const folder = `${name}/`;
    for (const file of this.files.keys()) {
      if (file === name || file.startsWith(folder)) {
        this.files.delete(file);
      }
    }
  }
}

function absolute(path: string): string {
  return path.startsWith("/") ? path : posix.join(PROJECT, path);
}
