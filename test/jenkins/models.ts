import { JenkinsMesosProps, JenkinsPackages, MesosPackages, NativeJavaLibrary, OperatingSystem } from "../../lib";
import { javaForJenkins } from "../../lib/jenkins/controller/java-for-jenkins";
import { jenkinsRole } from "../../lib/jenkins/controller/jenkins-role";
import { JenkinsModel, resolveJenkins } from "../../lib/jenkins/jenkins-model";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { MACHINE } from "../support/stacks/one-machine";
import { LEAST, plugin } from "./jenkinses";

export const PATH = "Stack/Jenkins";

/** A version of the mesos plugin, with its dependencies. */
export const pluginsFor = (mesos: string) =>
  [
    ["mesos", mesos],
    ["credentials", "2.1.18"],
    ["metrics", "3.1.2.6"],
    ["configuration-as-code", "1.36"],
    ["bouncycastle-api", "2.26"],
    ["instance-identity", "3.1"],
  ].map(([name, version]) => plugin(name, version));

/** The model of a Jenkins with some properties. */
export function model(
  settings: Partial<JenkinsMesosProps> = {},
  jenkinsVersion = "2.580.2",
  agentJavaVersion = 21,
): JenkinsModel {
  return resolveJenkins(
    PATH,
    { ...LEAST, ...settings },
    { jenkinsVersion, fqdn: MACHINE.fqdn, masters: { zkUrl: "zk://zk-1:2181,zk-2:2181/mesos" }, agentJavaVersion },
  );
}

/** What a Jenkins adds to its machine. */
export function fragment(os: OperatingSystem, jenkins: JenkinsModel): MachineFragment {
  const mesos = NativeJavaLibrary.packages(MesosPackages.mesosphere({ version: "1.1.0" }));
  const java = javaForJenkins(PATH, "java", jenkins.version, os, undefined);
  return jenkinsRole(
    PATH,
    {
      operatingSystem: os,
      jenkins: JenkinsPackages.stable({ version: jenkins.version })._installOn(PATH, os),
      java: java._installOn(PATH, os, "amd64"),
      library: jenkins.cloud.plugin.isHttp ? undefined : mesos._installOn(PATH, os),
    },
    jenkins,
  ).configure(MACHINE);
}

/** The content of a file on a machine. */
export function fileOf({ files = [] }: MachineFragment, path: string): string {
  const file = files.find((candidate) => candidate.path === path);
  if (file === undefined) {
    throw new Error(`no ${path} among ${files.map((candidate) => candidate.path).join(", ")}`);
  }
  return file.content;
}
