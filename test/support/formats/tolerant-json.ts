import Ajv2020, { ValidateFunction } from "ajv/dist/2020";

interface Schema {
  readonly enum?: readonly string[];
  readonly items?: Schema | false;
  readonly oneOf?: readonly Schema[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Reads JSON as Marathon does: ignores unknown fields, nulls, and the letter case of enums. */
export function tolerant(value: unknown, { enum: choices, items, oneOf, properties }: Schema): unknown {
  if (typeof value === "string") {
    return choices?.find((choice) => choice.toLowerCase() === value.toLowerCase()) ?? value;
  }
  if (!isObject(value)) {
    return Array.isArray(value) && items ? value.map((item) => tolerant(item, items)) : value;
  }
  if (properties === undefined) {
    const variant = oneOf?.filter(({ required }) => required?.every((name) => name in value)).pop();
    return variant === undefined ? value : tolerant(value, variant);
  }
  const known = Object.entries(value).filter(([name, item]) => name in properties && item !== null);
  return Object.fromEntries(known.map(([name, item]) => [name, tolerant(item, properties[name])]));
}

const ajv = new Ajv2020({ strict: false, allErrors: true });
const validators = new Map<string, ValidateFunction>();

/** Validates a value. Compiles each schema only once, because this takes longer than most tests. */
export function schemaErrors(value: unknown, schema: object): string[] {
  const key = JSON.stringify(schema);
  const validate = validators.get(key) ?? ajv.compile(schema);
  validators.set(key, validate);
  validate(value);
  return (validate.errors ?? []).map(
    ({ instancePath, message, params }) => `${instancePath || "/"}: ${message} ${JSON.stringify(params)}`,
  );
}

/** The status, body, and headers of a response. */
export type Reply = readonly [status: number, body: unknown, headers?: Record<string, string>];

/** The response to errors of the form `/field: message`. An error without a field is an exception in the service. */
export function refusal(errors: readonly string[]): Reply {
  const details = errors.flatMap((error) => {
    const [, path, message] = /^(\/\S*): ([^]*)$/.exec(error) ?? [];
    return path === undefined ? [] : [{ path, errors: [message] }];
  });
  return details.length > 0 ? [422, { message: "Object is not valid", details }] : [500, { message: errors[0] }];
}
