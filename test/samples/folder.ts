if (process.env.SAMPLES === undefined) {
  throw new Error("these tests need a folder with samples; name it in the variable SAMPLES");
}

/** Public files of other people's clusters. They have their own licenses, and are not part of the project. */
export const SAMPLES = process.env.SAMPLES;
