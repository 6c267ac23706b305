import { Construct, IConstruct } from "constructs";
import { ConfigurationError } from "./errors";
import { useOriginsOf } from "./file-origins";
import { withFurtherMistakes } from "./further-mistakes";
import { isPlainObject } from "./plain-object";
import { TerraformStack } from "./terraform";
import { runTrial } from "./trial";

type ConstructClass = new (scope: Construct, id: string, props: never) => Construct;

/** Only the user's call searches for mistakes, not the calls that the library makes for it. */
let isInLibrary = false;

/** Decorates a construct, so that its constructor's error lists all wrong properties. A constructor that succeeds runs once. */
export function listsMistakes<Class extends ConstructClass>(type: Class): Class {
  const decorated: Class = new Proxy(type, {
    construct: (_, given: unknown[], subclass) =>
      listMistakes(
        () => Reflect.construct(type, given, subclass === decorated ? type : subclass),
        given[0],
        given[2],
        (scope, props) => Reflect.construct(type, [scope, given[1], props]),
      ),
  });
  // The languages of jsii find an object's type through this property.
  type.prototype.constructor = decorated;
  return decorated;
}

/**
 * Calls a function. If it throws a `ConfigurationError`, adds the mistakes that trials find.
 *
 * @param scope in which the function creates a construct, if it does
 * @param values the user's values by name
 * @param retry repeats the call with a copy of the scope, and with other values
 */
export function listMistakes<Result>(
  call: () => Result,
  scope: unknown,
  values: unknown,
  retry: (scope: Construct | undefined, values: Readonly<Record<string, unknown>>) => unknown,
): Result {
  if (isInLibrary) {
    return call();
  }
  isInLibrary = true;
  try {
    return call();
  } catch (error) {
    if (!(error instanceof ConfigurationError) || !isPlainObject(values)) {
      throw error;
    }
    const scopes = Construct.isConstruct(scope) ? scope.node.scopes : [];
    throw withFurtherMistakes(error, values, (replaced) => {
      try {
        const copies = copiesOf(scopes);
        runTrial(new Map(copies.map((copy, index) => [copy, scopes[index]])), () => retry(copies.at(-1), replaced));
      } finally {
        scopes.slice(0, 1).forEach(useOriginsOf);
      }
    });
  } finally {
    isInLibrary = false;
  }
}

/** Empty scopes with the same paths and the same context. The root is no `App`, which would create a folder. */
function copiesOf(scopes: readonly IConstruct[]): Construct[] {
  const copies: Construct[] = [];
  for (const scope of scopes) {
    const copy = new (TerraformStack.isStack(scope) ? TerraformStack : Construct)(copies.at(-1) as Construct, scope.node.id);
    Object.keys(scope.node.getAllContext()).forEach((key) => copy.node.setContext(key, scope.node.tryGetContext(key)));
    copies.push(copy);
  }
  return copies;
}
