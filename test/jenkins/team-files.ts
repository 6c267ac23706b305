import { configurationWarnings } from "../../lib/jenkins/casc/warnings";
import { JenkinsMesosProps } from "../../lib/jenkins/jenkins-mesos-props";
import { savedFile } from "../support/inputs/user-files";
import { withJenkins } from "./jenkinses";
import { model } from "./models";

export const files = (...texts: string[]) => ({
  configurationAsCode: texts.map((text, index) => savedFile(`site-${index}.yml`, text)),
});

const MACHINE = withJenkins().jenkins.nodes._machines.builders[0].original;

/** The warnings with an ID about some files, on a machine with the default rules. A stack for each case would be slow. */
export function warned(id: string, texts: string | string[], props: Partial<JenkinsMesosProps> = {}, version?: string): string[] {
  const jenkins = model({ ...files(...[texts].flat()), ...props }, version);
  return configurationWarnings(jenkins, MACHINE, (port) => port !== 80 && port !== 443)
    .filter((warning) => warning.id === id)
    .map(({ what, fix }) => `${what}; ${fix}`.replace(/\/\S*\/(?=site-\d)/g, ""));
}

/** Matches one warning with this text, or no warning. */
export const only = (text: string | undefined) => (text === undefined ? [] : [expect.stringContaining(text)]);
