import { ProgramCall, scriptFor } from "../contracts/programs/program-call";
import { hasToken } from "../core/tokens";
import { asciiJson } from "../machine/files/formats";
import { LONG_TEXT } from "../machine/files/long-text";
import { OperatingSystem } from "../machine/operating-system";
import { referencesInJson } from "../terraform/template";
import { RemoteScript } from "./remote-script";

/** The script of a step that runs a program. References in its input stay text. */
export function stepScriptFor(call: ProgramCall, operatingSystem: OperatingSystem): RemoteScript {
  const input = call.input();
  const fields = typeof input === "string" ? [] : Object.values(input).map((value) => asciiJson(value ?? null));
  const text = referencesInJson(scriptFor({ ...call, input: () => input }, operatingSystem));
  return {
    text,
    shared: [call.program.trimEnd(), ...fieldsText(call.common), ...fields.filter(({ length }) => length >= LONG_TEXT)],
    canGrow: call.canGrow === true && hasToken(text),
  };
}

/** Fields as they appear in the JSON of an input, for sharing. */
export function fieldsText(fields: object | undefined): string[] {
  return fields === undefined ? [] : [asciiJson(fields).slice(1, -1)];
}
