/**
 * Keeps an object on the owner that it describes, and creates it on first use. Call this only in the `of()` of that object's class.
 *
 * It serves owners that cannot declare a member, such as the user's stack. Unlike a child construct, the object takes no ID, and
 * can be created during synthesis. Copies and JSON of the owner omit it.
 */
export function attach<State>(owner: object, key: symbol, create: () => State): State {
  if (!Object.hasOwn(owner, key)) {
    Object.defineProperty(owner, key, { value: create() });
  }
  return (owner as Record<symbol, State>)[key];
}
