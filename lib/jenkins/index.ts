export * from "./agents/agent-template";
export * from "./jenkins-mesos";
export * from "./jenkins-mesos-props";
export * from "./controller/jenkins-packages";
export { JenkinsPlugin, JenkinsPlugins } from "./plugins/jenkins-plugins";
export * from "./access/jenkins-tls";
export { JenkinsJob } from "./jobs/job";
export { JenkinsPipeline } from "./jobs/pipeline";
