import * as fc from "fast-check";
import { textResolver } from "../../../lib/contracts/stack/text-locals";
import { similarTemplates, stored } from "./stored";

const LONG = "x".repeat(100);
const REPEATED = () => ({ hasInstances: true });

test.each([
  ["text around a reference", `a${LONG}\${each.key}b${LONG}`, "@${each.key}@"],
  ["escapes", `$\${a} %%{b} $$\${c} "} ${LONG}\\\${each.key}`, "@${each.key}"],
  ["a quoted string", `\${f("\\"}#~$\${a}${LONG}\\\\\${self.id}${LONG}\\\\")}`, '${f("@${self.id}@")}'],
  ["text after nested braces", `\${f({a = "}\${g("{")}"})}${LONG}`, '${f({a = "}${g("{")}"})}@'],
  ["text in a directive", `%{if a}${LONG}%{endif}`, "%{if a}@%{endif}"],
])("moves %s out of a block with many instances, and back", (_, template, expected) => {
  const { locals, templates } = stored([template], REPEATED);

  expect(templates[0].replace(/\$\{\(local\.\w+\)\.\w+\}/g, "@")).toBe(expected);
  expect(textResolver(locals)(templates[0])).toBe(template);
});

test("stores a file once under its name, although a script quotes it and a cloud-config indents it", () => {
  const file = `a="${LONG}"\n\nb=${LONG}`;
  const script = `\${f(${JSON.stringify(`put\n${file}\nEND`)})}`;
  const cloudConfig = `#cloud-config\n    a="${LONG}"\n\n    b=${LONG}\nruncmd:`;
  const { locals, templates } = stored([cloudConfig, script, file], (index) => (index === 2 ? { path: "/etc/zoo.cfg" } : {}));

  expect(locals.mesos_passages).toEqual({ zoo_cfg: file });
  expect(templates).toEqual([
    "#cloud-config\n${(local.mesos_indented).zoo_cfg}\nruncmd:",
    '${f("put\\n${(local.mesos_passages).zoo_cfg}\\nEND")}',
    "${(local.mesos_passages).zoo_cfg}",
  ]);
});

test("keeps a text that only one place has", () => {
  expect(stored([LONG.repeat(9)])).toEqual({ locals: {}, templates: [LONG.repeat(9)] });
});

test.each(["${~ a}", '${a /* "} */}', "${a # }\n}", "${<<END\n}\nEND\n}", "${a"])("keeps a template with %j", (expression) => {
  const template = `${LONG} ${expression}${LONG}`;
  expect(stored([template], REPEATED).templates).toEqual([template]);
});

test.each(["\\u0024{a}", "\\U0001F600", "\\r"])("keeps a quoted string with %s", (escape) => {
  const template = `\${f("${LONG}${escape}")}`;
  expect(stored([template], REPEATED).templates).toEqual([template]);
});

test("a reader gets every template back", async () => {
  await fc.assert(
    fc.property(similarTemplates, (originals) => {
      const { locals, templates } = stored(originals, (index) => ({ hasInstances: index === 0 }));
      expect(templates.map(textResolver(locals))).toEqual(originals);
    }),
  );
});

test("a reader resolves the program of a script in which a user's expression has a comment", () => {
  const resolve = textResolver({ mesos_texts: { program: "a\nb" } });
  expect(resolve('${f("${(local.mesos_texts).program} ${1 /* c */}")}')).toBe('${f("a\\nb ${1 /* c */}")}');
});

test("a reader fails if a text is missing", () => {
  expect(() => textResolver({})("${(local.mesos_texts).script}")).toThrow("the stack lacks a text of local.mesos_texts");
});
