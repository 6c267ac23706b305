/** How users start the library's command. The flag keeps npx from fetching a package of the same name outside the project. */
export const COMMAND = "npx --no-install mesos-constructs";

/** This key of the context is `true` if the command `local` synthesizes the app. */
export const LOCAL_CONTEXT = "mesos-constructs:local";
