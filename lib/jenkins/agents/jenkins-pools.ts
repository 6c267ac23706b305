import { Construct } from "constructs";
import { isDedicated } from "../../mesos/agents/offers/pool-selector";
import { IMesosAgentPool } from "../../mesos/cluster";
import { ConnectionRule } from "../../network/security-groups/connection-rule";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { INodes } from "../../nodes/nodes";
import { javaForJenkins } from "../controller/java-for-jenkins";
import { JenkinsModel } from "../jenkins-model";
import { ResolvedJenkins } from "../jenkins-setup";
import { agentMachineRole } from "./agent-machine-role";

/** Prepares `pools`, or all pools of the cluster that are not dedicated. Returns their list, which is complete at the end of the synthesis. */
export function preparePoolsForBuilds(
  jenkins: Construct,
  connections: Connections,
  settings: ResolvedJenkins,
): readonly IMesosAgentPool[] {
  const { model, props } = settings;
  const pools: IMesosAgentPool[] = [];
  const prepare = (scope: Construct, pool: IMesosAgentPool) => {
    pools.push(pool);
    connectPool(scope, pool, connections, model);
    if (pool._nodes !== undefined) {
      installAgentSoftware(jenkins.node.path, pool._nodes, settings);
    }
  };

  if (props.pools === undefined) {
    props.masters._pools.forEach(jenkins, (scope, pool) => {
      if (!isDedicated(pool)) {
        prepare(scope, pool);
      }
    });
  } else {
    props.pools.forEach((pool) => prepare(jenkins, pool));
  }
  return pools;
}

function connectPool(scope: Construct, pool: IMesosAgentPool, connections: Connections, model: JenkinsModel): void {
  const allow = (port: number, description: string) =>
    ConnectionRule.between(scope, { from: pool.connections, to: connections, port: Port.tcp(port), description });
  allow(model.httpPort, "Jenkins agents fetch their program");
  allow(model.slaveAgentPort, "Jenkins agents to Jenkins");
}

function installAgentSoftware(path: string, { operatingSystem, _machines }: INodes, { model, props }: ResolvedJenkins): void {
  const { templates, agentUser } = model.cloud;
  const needsJava = templates.some(({ dockerImage }) => dockerImage === undefined);
  const java = needsJava
    ? javaForJenkins(path, "agentJava", model.version, operatingSystem, props.agentJava ?? props.java)
    : undefined;

  const { taskUser, closed } = props.masters._security;
  const newUser = ["root", closed?.taskUser ?? taskUser].includes(agentUser) ? undefined : agentUser;
  _machines.add({
    role: agentMachineRole(path, newUser, java?._installOn(path, operatingSystem, _machines.architecture), model.jobs),
  });
}
