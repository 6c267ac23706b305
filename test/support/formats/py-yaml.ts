import { pythonWithMoto } from "../../../scripts/embedded-aws/python";
import { output } from "../tools";

/** The result of parsing a cloud-config with PyYAML, as cloud-init does: a mapping, or the parser's error. */
export type Read = { readonly config: Record<string, unknown> } | { readonly error: string };

const READ = `
import json, sys, yaml
def read(text):
    try:
        return {"config": yaml.safe_load(text)}
    except yaml.YAMLError as error:
        return {"error": str(error)}
json.dump([read(text) for text in json.load(sys.stdin)], sys.stdout)
`;

/** Reads documents with PyYAML, all in one process. */
export function readByPyYaml(documents: readonly string[]): Read[] {
  return JSON.parse(output(pythonWithMoto(), ["-c", READ], { input: JSON.stringify(documents) })) as Read[];
}
