import { HIDDEN_BY_SANDBOX, READ_ONLY_IN_SANDBOX } from "../../../../../lib/machine/services/sandbox";
import { Daemon } from "../../inventory";
import { hasCommands, runningLaunch } from "./launch";

/** Why a daemon would not work in the library's sandbox, if it would not. */
export function whyNoSandbox(daemon: Daemon): string | undefined {
  const { usedPaths = [], relativePaths = [], workingDirectory = "", settings } = daemon;
  const { flags, environment, javaOpts, dropIn } = runningLaunch(daemon);
  const words = [...flags.values(), ...environment.values(), ...javaOpts.values()].flatMap((value) => value.split(/[=:,]/));
  const hidden = [
    ...words.map((word) => word.replace(/^\/+/, "/")),
    ...usedPaths.map(({ path }) => path),
    ...(relativePaths.length > 0 ? [workingDirectory] : []),
  ].find((path) => HIDDEN_BY_SANDBOX.test(path));
  // An ACL can permit what the mode of a data directory does not.
  const written = [
    ...["dataDir", "dataLogDir"].flatMap((name) => settings[name]?.value ?? []),
    ...usedPaths.flatMap(({ path, isWritable }) => (isWritable ? path : [])),
  ].find((path) => READ_ONLY_IN_SANDBOX.test(path));
  const reasons = [
    hidden && `it would hide ${hidden}`,
    written && `it would make ${written} read-only`,
    dropIn.has("[Service] AmbientCapabilities") && "it would remove the capabilities that the unit grants",
    hasCommands(dropIn) && "it could break the commands of the unit",
  ];
  return reasons.find((reason) => typeof reason === "string");
}
