import * as fc from "fast-check";
import { quoteLiteral } from "../../../lib/contracts/stack/template-syntax";
import { escapeTemplate } from "../../../lib/terraform/template-text";
import { Origin, TextStore } from "../../../lib/terraform/texts/text-store";

export function stored(templates: readonly string[], originOf: (index: number) => Partial<Origin> = () => ({})) {
  const store = new TextStore(new Map());
  const results = templates.map((template, index) => store.add(template, { family: "script", ...originOf(index) }));
  const locals = store.finish();
  return { locals, templates: results.map((result) => result()) };
}

const WORDS = [
  ...["$", "$$", "%", "{", "}", "${HOME}", "$${a}", "%{if}", "${(local.mesos_texts).script}", '${""}', "$0", "$&"],
  ...['"', "\\", "\\n", "\\u0024", "#", "~", "<<END", "\t", "\b", "    ", "\n", "\n\n", "\n    \n", "\r\n"],
  ...["é", "\u0301", "\u2028", "😀", "\n\ufeff"],
];

const word = fc.oneof(fc.constantFrom(...WORDS), fc.constantFrom("a".repeat(90), `${"b".repeat(120)}\n`));
const file = fc.array(word, { minLength: 4, maxLength: 12 }).map((words) => words.join(""));

const FORMS = [
  (text: string) => escapeTemplate(`#\n${text}`),
  (text: string) => `\${1}${escapeTemplate(text)}\n\${2}`,
  (text: string) => `\${format("%s", "${quoteLiteral(escapeTemplate(text))}")}`,
  (text: string) => escapeTemplate(`#cloud-config\n${text.replace(/[^\n]+/g, "    $&")}`),
];

/** Templates that have the same few files in different orders and forms. */
export const similarTemplates = fc.array(file, { minLength: 3, maxLength: 3 }).chain((files) => {
  const text = fc.array(fc.constantFrom(...files), { minLength: 1, maxLength: 4 }).map((some) => some.join("\n"));
  const template = fc.tuple(fc.constantFrom(...FORMS), text).map(([form, each]) => form(each));
  return fc.array(template, { minLength: 4, maxLength: 8 });
});
