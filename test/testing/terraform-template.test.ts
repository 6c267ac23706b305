import { ref, Token } from "cdktf";
import * as fc from "fast-check";
import { placeholder } from "../../lib/machine/placeholders";
import { quotedTemplate, renderTemplate } from "../../lib/terraform/template";
import { argumentParts, joinParts, TemplatePart, templateParts } from "../../lib/testing/terraform-template";
import { synthesized } from "../support/terraform/references";

const EXPRESSIONS = [
  "each.key",
  "lookup({ a = each.key }, a)",
  'format("$${ %s", each.key)',
  'replace(aws_ebs_volume.x_1A[each.key].id, "-", "")',
  'format("%s} \\" {", "${lookup({ a = "}" }, "a")}$${x}")',
];

/** Characters with and without a meaning in Terraform or JSON. */
const text = fc.string({
  unit: fc.constantFrom("$", "{", "}", "%", '"', "\\", "\n", "a", " ", "\u00fc", "\u2028", "\u{1f600}", "\u0007"),
});

/** Text and references. A number is the index of an expression. */
const pieces = fc.array(fc.oneof(text, fc.nat(EXPRESSIONS.length - 1)));

function written(parts: readonly (string | number)[]): string {
  return parts.map((part) => (typeof part === "number" ? placeholder(`r:${part}`) : part)).join("");
}

const TOKENS = EXPRESSIONS.map((expression) => Token.asString(ref(expression)));
const token = (name: string) => TOKENS[Number(name.slice("r:".length))];
const show = (expression: string) => `<${expression}>`;

function expectedText(parts: readonly (string | number)[]): string {
  return parts.map((part) => (typeof part === "number" ? show(EXPRESSIONS[part]) : part)).join("");
}

test("reads any template that the library writes", async () => {
  await fc.assert(
    fc.property(pieces, (parts) => {
      const template = synthesized(renderTemplate(written(parts), token));
      expect(joinParts(templateParts(template), show)).toBe(expectedText(parts));
    }),
  );
});

test("reads any template in a function call that the library writes", async () => {
  await fc.assert(
    fc.property(pieces, (parts) => {
      const template = `\${base64gzip(${synthesized(quotedTemplate(written(parts), token))})}`;
      expect(joinParts(argumentParts("base64gzip", template) as TemplatePart[], show)).toBe(expectedText(parts));
    }),
  );
});

test.each(["text", '${filebase64("a")}', "${base64gzip(local.text)}", "H4sIAAAA"])(
  "rejects %s, which is not a call with a quoted template",
  (template) => {
    expect(argumentParts("base64gzip", template)).toBeUndefined();
  },
);

test.each([
  ["a comment in an expression", "a ${1 /* c */} $${b}", "a <1 /* c */> ${b}"],
  ["directives", "%{ if x }${y}%{ endif }", "%{ if x }<y>%{ endif }"],
  ["an unfinished expression", '${a} ${f("b', '<a> ${f("b'],
])("reads a user's template with %s", (_, template, expected) => {
  expect(joinParts(templateParts(template), show)).toBe(expected);
});
