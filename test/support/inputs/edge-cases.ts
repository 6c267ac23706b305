/** Tests of both sides of a check. Snapshots have the whole messages, so that no error loses its property or its fix. */
import { ConfigurationError } from "../../../lib/core/errors";
import { MachineFragment } from "../../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../../lib/machine/operating-system";
import { Secret } from "../../../lib/machine/secrets/secret";
import { AdoptedSettings } from "../../../lib/settings/adopted-settings";
import { KeptSettings, resolveKept } from "../../../lib/settings/kept-settings";
import { MACHINE } from "../stacks/one-machine";

export const SECRET = Secret.fromParameter("/secret");

/** What a program without types can pass in place of a `Secret`. */
export const NO_SECRET = "password" as unknown as Secret;

export const ADOPTED = OperatingSystem.DEBIAN_12._asAdopted();

/** The `adoptedSettings` of `MACHINE`. */
export function kept(...adoptedSettings: AdoptedSettings[]): KeptSettings {
  return resolveKept("Stack/Daemon", { operatingSystem: ADOPTED, hostnames: [MACHINE.hostname] }, { adoptedSettings });
}

/** The content of a file that has no secret. */
export function contentOf({ files = [] }: MachineFragment, path: string): string | undefined {
  return files.find((file) => file.path === path)?.content;
}

function errorOf(use: () => unknown): ConfigurationError | undefined {
  try {
    use();
    return undefined;
  } catch (error) {
    if (error instanceof ConfigurationError) {
      return error;
    }
    throw error;
  }
}

/** Returns two functions, each of which defines a test that calls `create`. */
export function casesOf<Args extends unknown[]>(create: (...args: Args) => unknown) {
  return {
    accepts(name: string, ...args: Args): void {
      test(`accepts ${name}`, () => expect(() => create(...args)).not.toThrow());
    },

    rejects(name: string, ...args: Args): void {
      test(`rejects ${name}`, () => expect(() => create(...args)).toThrowErrorMatchingSnapshot());
    },
  };
}

/** Tests which values of a property are valid. The same check must reject all invalid ones. */
export function testValues<Value>(
  property: string,
  use: (value: Value) => unknown,
  { valid, invalid }: { readonly valid: readonly Value[]; readonly invalid: readonly Value[] },
): void {
  test(`checks ${property}`, () => {
    const problemOf = (value: Value) => errorOf(() => use(value))?.details.what;
    const problem = problemOf(invalid[0]);

    expect(valid.filter((value) => problemOf(value) !== undefined)).toEqual([]);
    expect(invalid.filter((value) => problemOf(value) !== problem)).toEqual([]);
    expect(() => use(invalid[0])).toThrowErrorMatchingSnapshot();
  });
}
