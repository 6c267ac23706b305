import fc from "fast-check";
import { describeEdits } from "./describe-edits";
import { allWrapped, constructEdits, Edit, propertyEdits, shapeEdits } from "./edits";
import { PLATFORM } from "./platform";

/** The seed selects the edits. To repeat one, select it in `all.long.test.ts`. */
function sample(edits: Edit[], size: number): Edit[] {
  return fc.sample(fc.noBias(fc.subarray(edits, { minLength: size, maxLength: size })), 1)[0];
}

/** Hundreds of flags and other nested values would crowd the constructs' own properties out of a sample. */
const isNested = ({ label }: Edit) => label.split(".").length > 2;

const properties = propertyEdits(PLATFORM);

describeEdits("sample", PLATFORM, [
  allWrapped(PLATFORM),
  ...sample(constructEdits(PLATFORM), 2),
  ...sample(shapeEdits(PLATFORM), 5),
  ...sample(
    properties.filter((edit) => !isNested(edit)),
    20,
  ),
  ...sample(properties.filter(isNested), 5),
]);
