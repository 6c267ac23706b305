import { readFileSync } from "node:fs";
import { join } from "node:path";
import { generate } from "../../scripts/generators/flags";

test.each(Object.entries(generate()))("generates %s from the catalogue (if this fails, run npm run generate)", (file, text) => {
  expect(readFileSync(join(__dirname, "../../lib", file), "utf8")).toBe(text);
});
