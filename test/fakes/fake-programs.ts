import { once } from "events";
import { writeFileSync } from "fs";
import { createServer } from "http";
import { join } from "path";
import { text } from "stream/consumers";

export interface Invocation {
  readonly args: readonly string[];
  readonly cwd: string;
  readonly input: string;
  /** Only `InProcess` passes it. */
  readonly env?: NodeJS.ProcessEnv;
}

/** Returns the program's output. If it throws, the program prints the message to stderr and exits with status 1. */
export type FakeProgram = (invocation: Invocation) => string | Promise<string>;

const SCRIPT = String.raw`#!/bin/sh
answer=$({ printf '%s\0' "$PWD" "$@"; cat; } | curl -s --noproxy '*' --unix-socket "$0.socket" --data-binary @- http://fake/) || exit
case $answer in
  0*) printf '%s\n' "${"$"}{answer#0}" ;;
  *) printf '%s\n' "${"$"}{answer#1}" >&2; exit 1 ;;
esac
`;

/** Installs an executable in `folder` that calls `program` in this process. Returns a function that stops the fake. */
export async function installFake(folder: string, name: string, program: FakeProgram): Promise<() => void> {
  const server = createServer((request, response) => {
    text(request)
      .then((body) => {
        const [cwd, ...args] = body.split("\0");
        return program({ cwd, args: args.slice(0, -1), input: args.at(-1) ?? "" });
      })
      .then(
        (output) => response.end(`0${output}`),
        ({ message }: Error) => response.end(`1${message}`),
      );
  });
  writeFileSync(join(folder, name), SCRIPT, { mode: 0o755 });
  await once(server.listen(join(folder, `${name}.socket`)), "listening");
  return () => void server.close();
}
