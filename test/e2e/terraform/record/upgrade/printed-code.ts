import { compileFunction } from "node:vm";
import * as mesos from "../../../../../lib";
import { newStack } from "../../../../support/cluster";
import { Added } from "./programs";

/** The code that a refusal prints, by the path of its construct below the stack. */
export function printedCode(text: string): Record<string, string[]> {
  const code: Record<string, string[]> = {};
  for (const [, path, line] of text.matchAll(/^ {2}- test\/(\S+) would .*\n +(.*)$/gm)) {
    (code[path] ??= []).push(line);
  }
  return code;
}

/** Runs the printed code, as if a user had pasted it. */
export function printedProperties(text: string): Added {
  const masters = new mesos.MesosCluster(newStack(), "Cluster", { name: "prod", trial: true }).masters;
  const names = { ...mesos, cluster: { masters } };
  const evaluate = (line: string) => compileFunction(`return {${line}\n}`, Object.keys(names))(...Object.values(names));
  return Object.fromEntries(
    Object.entries(printedCode(text)).map(([path, lines]) => [path, Object.assign({}, ...lines.map(evaluate))]),
  );
}
