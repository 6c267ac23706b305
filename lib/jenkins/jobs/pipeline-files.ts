import { element, xmlDocument, XmlElement } from "../../machine/files/xml";
import type { JenkinsPipeline } from "./pipeline";

/** Returns a pipeline in the form that the plugins workflow-job, workflow-cps, and git store. */
export function pipelineXml({
  repositoryUrl,
  branch = "main",
  scriptPath = "Jenkinsfile",
  credentialsId,
}: JenkinsPipeline): string {
  const remote = [...element("url", repositoryUrl), ...element("credentialsId", credentialsId)];
  const scm: XmlElement = {
    name: "scm",
    class: "hudson.plugins.git.GitSCM",
    content: [
      ...element("configVersion", 2),
      ...element("userRemoteConfigs", element("hudson.plugins.git.UserRemoteConfig", remote)),
      // Without the prefix, the plugin reads the start of release/2.x as the name of a remote.
      ...element("branches", element("hudson.plugins.git.BranchSpec", element("name", `refs/heads/${branch}`))),
    ],
  };
  const definition: XmlElement = {
    name: "definition",
    class: "org.jenkinsci.plugins.workflow.cps.CpsScmFlowDefinition",
    // With `lightweight`, the controller reads the Jenkinsfile without a workspace.
    content: [scm, ...element("scriptPath", scriptPath), ...element("lightweight", true)],
  };
  return xmlDocument({ name: "flow-definition", content: [definition] });
}

/** Returns Groovy code that sets the definitions of existing jobs, so that a new branch takes effect. Names of jobs need no escaping. */
export function pipelinesScript(folder: string, pipelines: readonly JenkinsPipeline[]): string {
  return pipelines.length === 0
    ? ""
    : `for (pipeline in [${pipelines.map(({ name }) => `'${name}'`).join(", ")}]) {
  def job = jenkins.model.Jenkins.getInstance().getItem(pipeline)
  if (!job.hasProperty('definition')) {
    throw new IllegalStateException('the job ' + pipeline + ' is not a pipeline; rename or delete it, and restart Jenkins')
  }
  job.definition = hudson.model.Items.XSTREAM2.fromXML(new File('${folder}/' + pipeline + '.xml').getText('UTF-8')).definition
  job.save()
}
`;
}
