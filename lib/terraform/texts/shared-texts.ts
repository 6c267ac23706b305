import { createHash } from "node:crypto";
import { posix } from "node:path";
import { IConstruct } from "constructs";
import { programName } from "../../bundler/program";
import type { StackBlocks } from "../../contracts/stack/pool-locals";
import { textExpression, TEXTS } from "../../contracts/stack/text-locals";
import { attach } from "../../core/attach";
import { lastingPathInStack } from "../../core/lasting-path";
import { ref, TerraformLocal, TerraformResource, TerraformStack, Token } from "../../core/terraform";
import { ANY_TOKEN, NUMBER_TOKEN } from "../../core/tokens";
import { hasTerraformReference } from "../../machine/placeholders";
import { JsonPasses } from "../json-passes";
import { escapeTemplate } from "../template-text";
import { withoutTraces } from "../untraced";
import { MIN_TEXT_LENGTH, Origin, TextStore } from "./text-store";
import { nameFrom } from "./text-table";

type Block = Record<string, unknown>;

/** The arguments that can have long texts, with the word for those texts in their names. */
const KINDS = {
  provisioner: "script",
  input: "files",
  triggers: "files",
  triggers_replace: "files",
  user_data: "boot",
  user_data_base64: "boot",
} as const;

type Argument = keyof typeof KINDS;
type Kind = (typeof KINDS)[Argument];

/** An argument of a resource, or a local. */
interface Place {
  readonly element: TerraformResource | TerraformLocal;
  readonly argument?: Argument;
  readonly kind: Kind;
}

const STATE = Symbol("SharedTexts");

/** Stores each long text of a stack once. It changes only the blocks and the arguments that the library's constructs name. */
export class SharedTexts {
  public static of(scope: IConstruct): SharedTexts {
    const stack = TerraformStack.of(scope);
    return attach(stack, STATE, () => new SharedTexts(stack));
  }

  private readonly places: Place[] = [];
  private readonly namesOfNodes = new Map<IConstruct, string>();
  private readonly templatesByName = new Map<string, string>();
  private readonly referencesByText = new Map<string, string>();

  private constructor(stack: TerraformStack) {
    JsonPasses.of(stack).set("shared texts", (json) => this.store(json));
  }

  /** Declares that the machines below this construct are similar. */
  public addNodes(nodes: IConstruct): void {
    const ids = lastingPathInStack(nodes).split("/");
    this.namesOfNodes.set(nodes, nameFrom(ids.slice(-2).join(" ")));
  }

  public addArguments(element: TerraformResource, ...names: Argument[]): void {
    this.places.push(...names.map((argument) => ({ element, argument, kind: KINDS[argument] })));
  }

  public addLocal(element: TerraformLocal, kind: Kind): void {
    this.places.push({ element, kind });
  }

  /** Lazy values can call this, because a text always gets the same reference. */
  public referTo(text: string): string {
    if (!this.referencesByText.has(text) && isLiteral(text)) {
      const digest = createHash("sha256").update(text).digest("hex");
      const nameWith = (digits: number) => `${shortNameOf(text)}_${digest.slice(0, digits)}`;
      const name = this.templatesByName.has(nameWith(4)) ? nameWith(digest.length) : nameWith(4);
      this.templatesByName.set(name, escapeTemplate(text));
      this.referencesByText.set(
        text,
        withoutTraces(() => Token.asString(ref(textExpression(TEXTS, name)))),
      );
    }
    return this.referencesByText.get(text) ?? text;
  }

  private store(json: StackBlocks): object {
    const store = new TextStore(this.templatesByName);
    const replacements: Array<() => void> = [];

    const visit = (parent: Block | undefined, key: string, origin: Origin): void => {
      const value = parent?.[key];
      if (parent !== undefined && typeof value === "string" && value.length >= MIN_TEXT_LENGTH) {
        const shorter = store.add(value, { ...origin, path: pathOf(parent, key) });
        replacements.push(() => (parent[key] = shorter()));
      } else if (typeof value === "object" && value !== null && canReadLocals(value)) {
        Object.keys(value).forEach((inner) => visit(value as Block, inner, origin));
      }
    };

    // The names of texts must not depend on the order of the user's constructs.
    const places = this.places.map((place) => ({ ...place, id: place.element.friendlyUniqueId }));
    for (const { element, argument, kind, id } of places.sort((a, b) => Number(a.id > b.id) - Number(a.id < b.id))) {
      const [nodes = "step"] = element.node.scopes.flatMap((scope) => this.namesOfNodes.get(scope) ?? []);
      const block = "terraformResourceType" in element ? json.resource?.[element.terraformResourceType]?.[id] : json.locals;
      visit(block, argument ?? id, { family: `${nodes}_${kind}`, hasInstances: block?.for_each !== undefined });
    }

    const locals = store.finish();
    replacements.forEach((replace) => replace());
    return Object.keys(locals).length === 0 ? json : { ...json, locals: { ...json.locals, ...locals } };
  }
}

/**
 * Returns the reference to a text that many steps have, such as a program, so that synthesis does not copy it for each of them. Text with
 * references stays as it is.
 */
export function sharedText(scope: IConstruct, text: string): string {
  return SharedTexts.of(scope).referTo(text);
}

/** Replaces these parts of a text with shared texts. Skips parts that the text lacks. */
export function shareParts(scope: IConstruct, text: string, parts: readonly string[]): string {
  // Joining the pieces after each part would copy the whole text each time.
  let pieces = [text];
  for (const part of parts.filter((each) => each !== "")) {
    pieces = pieces.flatMap((piece) => {
      const [first, ...others] = splitAt(piece, part);
      return [first, ...others.flatMap((other) => [sharedText(scope, part), other])];
    });
  }
  return pieces.join("");
}

/** Like `split()`, which is slow for a separator of many kilobytes. */
function splitAt(text: string, separator: string): string[] {
  const beginning = separator.slice(0, 100);
  const pieces: string[] = [];
  let start = 0;
  for (let found = text.indexOf(beginning); found >= 0; found = text.indexOf(beginning, Math.max(start, found + 1))) {
    if (text.slice(found, found + separator.length) === separator) {
      pieces.push(text.slice(start, found));
      start = found + separator.length;
    }
  }
  return [...pieces, text.slice(start)];
}

/** The step of each application has several of these names. */
function shortNameOf(text: string): string {
  const program = programName(text);
  return program === undefined ? nameFrom(text).split("_")[0] : nameFrom(posix.basename(program, ".sh"));
}

function isLiteral(text: string): boolean {
  return !hasTerraformReference(text) && text.search(ANY_TOKEN) < 0 && text.search(NUMBER_TOKEN) < 0;
}

/** Terraform allows no local in a destroy provisioner, so each of those has its own copy of its programs. */
function canReadLocals(value: { readonly when?: unknown }): boolean {
  return value.when !== "destroy";
}

/** Triggers have a file under its path, and descriptions have it beside its path or the name of its unit. */
function pathOf(parent: Block, key: string): string | undefined {
  return key === "content" ? String(parent.path ?? parent.name) : key.startsWith("/") ? key : undefined;
}
