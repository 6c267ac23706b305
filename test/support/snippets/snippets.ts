import { readdirSync, readFileSync } from "fs";
import { join } from "path";

const ROOT = join(__dirname, "../../..");

/** A TypeScript code block in the documentation. */
export interface Snippet {
  /** The file, and the heading above the block. */
  readonly name: string;
  /** The code, with sample values for the reader's placeholders. */
  readonly code: string;
  /** Whether the code is a whole file, which gets no further imports or variables. */
  readonly isProgram?: boolean;
  /** Files that it can read, by relative path: the code blocks of its page that have a `title="path"`. */
  readonly files?: Readonly<Record<string, string>>;
}

/** The TypeScript of the README and of all pages in docs. */
export function snippets(): Snippet[] {
  const pages = readdirSync(join(ROOT, "docs"), { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".md"));
  return ["README.md", ...pages.map((file) => `docs/${file}`)].flatMap(snippetsOf);
}

function snippetsOf(file: string): Snippet[] {
  const text = readFileSync(join(ROOT, file), "utf8");
  const titled = [...text.matchAll(/^```\w+ title="(.+)"\n([^]*?)^```$/gm)];
  const files = Object.fromEntries(titled.map(([, path, content]) => [path, content]));
  return [...text.matchAll(/^( *)```ts\n([^]*?)^\1```$/gm)].map(({ 1: indent, 2: block, index }) => {
    const code = block.replace(new RegExp(`^${indent}`, "gm"), "");
    const heading = [...text.slice(0, index).matchAll(/^#+ (.*)$/gm)].at(-1)?.[1];
    return { name: `${file}, ${heading}`, code: filledIn(code), files };
  });
}

/** Fills in the checksums and public keys that the documentation abbreviates with dots. */
export function filledIn(code: string): string {
  return code.replaceAll('sha256: "..."', `sha256: "${"0123456789abcdef".repeat(4)}"`).replaceAll("AAAA...", "AAAA");
}

/** Whether the snippet is a sample test, which runs against the given cluster. */
export function isTest({ code }: Snippet): boolean {
  return /^test\(/m.test(code);
}

/** Whether a snippet uses a variable that it does not define. Sample tests get all separate constructs. */
export function takes(snippet: Snippet, name: string): boolean {
  const code = snippet.code.replace(/"[^"\n]*"|(?<!:)\/\/.*/g, "");
  const speaks = new RegExp(`(?<![\\w.])${name}\\b(?!:)`).test(code) && !new RegExp(`const ${name}\\b`).test(code);
  return speaks || (isTest(snippet) && name !== "cluster");
}

/** A complete program without its own app, so that it fills the stack that it gets. */
export function withoutApp(snippet: Snippet): Snippet {
  return { ...snippet, code: snippet.code.replace(/^(const app |(export )?const stack |new AwsProvider|app\.synth).*\n/gm, "") };
}
