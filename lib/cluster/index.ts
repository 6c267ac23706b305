export { ClusterApplicationOptions } from "./cluster-application";
export * from "./cluster-interface";
export { ClusterJenkinsOptions } from "./cluster-jenkins";
export { ClusterJobOptions } from "./cluster-job";
export * from "./mesos-cluster";
export * from "./mesos-cluster-props";
