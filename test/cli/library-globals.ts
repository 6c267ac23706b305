import { runInThisContext } from "vm";

/** The globals that the library sees. It is loaded outside jest's sandbox, which has its own `process`, `Date`, and timers. */
export const libraryGlobals: typeof globalThis = runInThisContext("globalThis");
