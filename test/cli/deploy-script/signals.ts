import { libraryGlobals } from "../library-globals";

/** Intercepts the script's signal handlers, because a real signal would also reach jest. Returns a function that delivers one. */
export function interceptSignals(): (signal: NodeJS.Signals) => void {
  const on = jest.spyOn(libraryGlobals.process, "on").mockReturnThis();
  return (signal) => on.mock.calls.filter(([event]) => event === signal).forEach(([, handler]) => handler());
}
