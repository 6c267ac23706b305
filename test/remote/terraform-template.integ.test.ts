import { gunzipSync } from "zlib";
import { TerraformLocal, TerraformStack, Testing } from "cdktf";
import * as fc from "fast-check";
import { placeholder } from "../../lib/machine/placeholders";
import { lazyTemplate, quotedTemplate, renderTemplate } from "../../lib/terraform/template";
import { transportableText } from "../support/inputs/text";
import { sample } from "../support/sample";
import { synthesized, TOKEN } from "../support/terraform/references";
import { appliedOutputs } from "../support/terraform/terraform-outputs";

const ADDRESS = "10.20.0.5";
const REFERENCE = "${local.address}";

/** Values of placeholders: a Terraform reference, and literal text. */
const REFERENCES: Record<string, string> = { private_ip: TOKEN, literal: ADDRESS };
const references = (name: string) => REFERENCES[name];

test("escapes text that looks like a template, but not references", () => {
  const text = `\${A:-b} %{if} $x 50% ip=${placeholder("private_ip")} ${TOKEN} ${placeholder("literal")}`;
  const template = `$\${A:-b} %%{if} $x 50% ip=${REFERENCE} ${REFERENCE} ${ADDRESS}`;
  expect(synthesized(renderTemplate(text, references))).toBe(template);
  expect(synthesized(quotedTemplate(`"${text}\\\n`, references))).toBe(`"\\"${template}\\\\\\n"`);
});

test("a dollar sign before a reference does not escape it", () => {
  expect(synthesized(renderTemplate(`$$${placeholder("private_ip")}`, references))).toBe(`\${"$$"}${REFERENCE}`);
});

test("references keep their braces after any text", () => {
  for (const before of ["", 'A="', "a {", "a }", "$", "${", "%{", "${a}", "${ ${", "b } ${"]) {
    const text = `${before}${placeholder("private_ip")}"`;
    for (const form of [renderTemplate, quotedTemplate]) {
      expect(synthesized(`\${base64gzip(${form(text, references)})}`)).toContain(REFERENCE);
    }
  }
});

test("plain text is unchanged", () => {
  expect(renderTemplate("a\n", references)).toBe("a\n");
});

interface Case {
  readonly text: string;
  readonly expected: string;
}

const piece = fc.oneof(
  { weight: 3, arbitrary: transportableText.map((text) => ({ text, expected: text })) },
  fc.constantFrom(placeholder("private_ip"), placeholder("literal"), TOKEN).map((text) => ({ text, expected: ADDRESS })),
);
const cases: fc.Arbitrary<Case> = fc.array(piece, { minLength: 1, maxLength: 6 }).map((pieces) => ({
  text: pieces.map(({ text }) => text).join(""),
  // Terraform combines accents with the letter before them. In a real document, the pieces are separate lines.
  expected: pieces
    .map(({ expected }) => expected)
    .join("")
    .normalize("NFC"),
}));

/** All combinations of up to three parts of templates. */
const short = ["$", "%", "{", "}", '"', "\\", "x", TOKEN].map((text) => ({ text, expected: text === TOKEN ? ADDRESS : text }));
const join = (some: readonly Case[]) =>
  some.flatMap((a) => short.map((b) => ({ text: a.text + b.text, expected: a.expected + b.expected })));
const allShort = [...short, ...join(short), ...join(join(short))];

describe("Terraform", () => {
  const samples = [...allShort, ...sample(cases, 300)];
  const forms = (form: (text: string) => string) => samples.map(({ text }) => synthesized(form(text)));
  let applied: Record<string, string[]> = {};

  beforeAll(() => {
    applied = appliedOutputs(
      { address: ADDRESS },
      {
        plain: forms((text) => renderTemplate(text, references)),
        quoted: forms((text) => `\${${quotedTemplate(text, references)}}`),
        gzip: forms((text) => `\${base64gzip(${quotedTemplate(text, references)})}`),
      },
    );
  });

  test.each([
    ["as text", "plain", (output: string) => output],
    ["as an argument of a function", "quoted", (output: string) => output],
    ["compressed", "gzip", (output: string) => gunzipSync(Buffer.from(output, "base64")).toString("utf8")],
  ])("passes any text unchanged, with the values of its references, %s", (_, form, read) => {
    for (const [index, { text, expected }] of samples.entries()) {
      expect({ text, got: read(applied[form][index]) }).toEqual({ text, got: expected });
    }
  });
});

test("a lazy template resolves references to text and numbers, also those of other stacks", () => {
  const app = Testing.app();
  const [first, second] = ["first", "second"].map((id) => new TerraformStack(app, id));
  const [name, size] = [new TerraformLocal(first, "name", "a").asString, new TerraformLocal(first, "size", 1).asNumber];
  new TerraformLocal(
    second,
    "text",
    lazyTemplate(() => renderTemplate(`\${ ${name} } ${name}\n${size}`)),
  );
  new TerraformLocal(
    second,
    "absent",
    lazyTemplate(() => undefined),
  );
  second.prepareStack();
  const output = (id: string) =>
    `\${data.terraform_remote_state.cross-stack-reference-input-first.outputs.cross-stack-output-local${id}}`;
  expect(second.toTerraform().locals).toEqual({ text: `$\${ ${output("name")} } ${output("name")}\n${output("size")}` });
});
