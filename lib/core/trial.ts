/**
 * After a constructor has failed, trials run it again with the wrong values replaced, to find further mistakes. A trial runs in a copy of the
 * construct's scopes, and must change nothing outside it. So code that changes other constructs calls `endTrial()` first, or skips the change.
 */

/** The part of a construct that trials need, because pure code imports this file. */
interface Owner {
  readonly node: { readonly root: object };
}

/** The user's scopes by their copies, while a trial runs. */
let originals: ReadonlyMap<object, object> | undefined;

const END = new Error("the trial has ended");

/** Runs a function as a trial. */
export function runTrial(copies: ReadonlyMap<object, object>, create: () => unknown): void {
  originals = copies;
  try {
    create();
  } catch (error) {
    if (error !== END) {
      throw error;
    }
  } finally {
    originals = undefined;
  }
}

export function isTrial(): boolean {
  return originals !== undefined;
}

/** Ends a trial before a change, unless the trial has created the construct that changes. Does nothing outside of trials. */
export function endTrial(changed?: Owner): void {
  if (originals !== undefined && (changed === undefined || !originals.has(changed.node.root))) {
    throw END;
  }
}

/** The user's app, stack, or other scope for a trial's copy. Returns all other constructs unchanged. */
export function originalOf<Scope extends object>(scope: Scope): Scope {
  return (originals?.get(scope) as Scope | undefined) ?? scope;
}
