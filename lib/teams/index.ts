export * from "./mesos-team";
export * from "./mesos-team-props";
