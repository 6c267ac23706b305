export { ClusterApplicationOptions } from "./cluster-application";
export { ClusterJobOptions } from "./cluster-job";
export * from "./mesos-cluster";
export * from "./mesos-cluster-props";
