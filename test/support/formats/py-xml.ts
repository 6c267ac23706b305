import { pythonPath } from "../programs/pythons";
import { output } from "../tools";

export interface XmlNode {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly text: string;
  readonly children: readonly XmlNode[];
}

const READ = `
import json, sys
from xml.etree import ElementTree
def node(e):
    return {"name": e.tag, "attributes": e.attrib, "text": e.text or "", "children": [node(c) for c in e]}
json.dump([node(ElementTree.fromstring(text.encode())) for text in json.load(sys.stdin)], sys.stdout)
`;

/** Reads documents with Python's XML parser (expat), all in one process. */
export function readXml(documents: readonly string[]): XmlNode[] {
  return JSON.parse(output(pythonPath(), ["-c", READ], { input: JSON.stringify(documents) })) as XmlNode[];
}
