import * as fc from "fast-check";
import { sample } from "../../../support/sample";
import { describeEdits } from "./describe-edits";
import { allWrapped, constructEdits, Edit, propertyEdits, shapeEdits } from "./edits";
import { PLATFORM } from "./platform";

/** The seed selects the edits. To repeat one, select it in `all.long.test.ts`. */
function some(edits: Edit[], size: number): Edit[] {
  return sample(fc.noBias(fc.subarray(edits, { minLength: size, maxLength: size })), 1)[0];
}

/** Hundreds of flags and other nested values would crowd the constructs' own properties out of a sample. */
const isNested = ({ label }: Edit) => label.split(".").length > 2;

const properties = propertyEdits(PLATFORM);

describeEdits("sample", PLATFORM, [
  allWrapped(PLATFORM),
  ...some(constructEdits(PLATFORM), 2),
  ...some(shapeEdits(PLATFORM), 5),
  ...some(
    properties.filter((edit) => !isNested(edit)),
    20,
  ),
  ...some(properties.filter(isNested), 5),
]);
