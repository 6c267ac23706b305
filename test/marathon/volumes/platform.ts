import { IConstruct } from "constructs";
import { DockerEngine, ImageProvider, MarathonApplication, MarathonFileOptions, MesosAgentPoolProps } from "../../../lib";
import { savedFile } from "../../support/inputs/user-files";
import { marathonWithAccess } from "../applications/applications";
import { CAPABLE, Reader } from "../files/loading";

/** A Marathon whose pool runs images and persistent volumes. */
export function platform(pool: Partial<MesosAgentPoolProps> = {}) {
  const cluster = marathonWithAccess(undefined, CAPABLE);
  const { stack, marathon } = cluster;
  const agents = cluster.pool("Agents", { docker: DockerEngine.vendor(), imageProviders: [ImageProvider.DOCKER], ...pool });

  const fromFile = (
    id: string,
    json: object,
    options: Partial<MarathonFileOptions> = {},
    read: Reader = MarathonApplication.fromFile,
  ) => {
    read(stack, id, savedFile("app.json", JSON.stringify(json)), { marathon, ...options });
    return stack.node.findChild(id);
  };
  return { ...cluster, agents, fromFile };
}

/** The errors and the warnings of one construct, without a synthesis. */
export function findings({ node }: IConstruct): { errors: string; warnings: string } {
  const errors = node.validate().join("\n");
  return { errors, warnings: node.metadata.flatMap(({ type, data }) => (type === "@cdktf/warn" ? data : [])).join("\n") };
}
