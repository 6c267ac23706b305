import satisfies from "semver/functions/satisfies";
import { RELEASE_COMMAND_LABEL } from "../../contracts/programs/release-command";
import { ConfigurationError } from "../../core/errors";
import { checkValue } from "../../settings/check-value";
import { text } from "../../settings/value-types";
import type { MarathonApplicationProps } from "./marathon-application";

const COMMAND = text(/\S/, "a command for a shell", "python manage.py migrate");

/** Puts `releaseCommand` into a label. It then reaches every program that deploys the application, and a changed command is a release. */
export function withReleaseCommand(path: string, props: MarathonApplicationProps, version: string): MarathonApplicationProps {
  const { releaseCommand, labels, container } = props;
  if (releaseCommand === undefined) {
    return props;
  }

  checkValue(path, { releaseCommand }, COMMAND);
  if (!satisfies(version, ">=1.8.0")) {
    const what = "releaseCommand requires Marathon 1.8 or later, because an older one could run it twice";
    throw new ConfigurationError(path, { what, got: version, fix: "upgrade Marathon, or use a job" });
  }
  if (container?.volumes?.some(({ persistent, external }) => (persistent ?? external) !== undefined) === true) {
    throw new ConfigurationError(path, {
      what: "releaseCommand cannot be combined with a persistent or an external volume, which only the application's own tasks can use",
      fix: "run the command at the start of cmd",
    });
  }
  return { ...props, labels: { ...labels, [RELEASE_COMMAND_LABEL]: releaseCommand } };
}
