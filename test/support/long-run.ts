/** `LONG_RUN=1` tries all cases where the tests otherwise take a sample. */
export const IS_LONG_RUN = process.env.LONG_RUN === "1";
