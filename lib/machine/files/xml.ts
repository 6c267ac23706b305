import { escapeReferences, ESCAPES } from "./reference-escapes";

/** The content of an element: text, or other elements. */
export type XmlContent = string | number | boolean | readonly XmlElement[];

export interface XmlElement {
  readonly name: string;
  readonly content: XmlContent;
  /** Value of the attribute `class`. */
  readonly class?: string;
}

/** An element, or nothing if the content is undefined. */
export function element(name: string, content: XmlContent | undefined): XmlElement[] {
  return content === undefined ? [] : [{ name, content }];
}

export function xmlDocument(root: XmlElement): string {
  return `<?xml version="1.0" encoding="UTF-8"?>\n${elementText(root, "")}`;
}

function elementText(item: XmlElement, indent: string): string {
  const { name, content } = item;
  const open = item.class === undefined ? name : `${name} class="${escapeXml(item.class)}"`;
  const inner =
    typeof content === "object"
      ? `\n${content.map((child) => elementText(child, `${indent}  `)).join("")}${indent}`
      : escapeXml(String(content));
  return `${indent}<${open}>${inner}</${name}>\n`;
}

/** Escapes text for an element or a quoted attribute. */
export function escapeXml(text: string): string {
  const escaped = ESCAPES.xml.reduce((result, [character, entity]) => result.replaceAll(character, entity), text);
  return escapeReferences(escaped, "xml");
}
