import { Construct } from "constructs";
import { CLUSTER_NAME } from "../contracts/new-cluster";
import { ConfigurationError } from "../core/errors";
import { TerraformStack } from "../core/terraform";
import { registerUnique } from "../core/unique-keys";
import { checkProperties } from "../properties/check-properties";
import { checkAtMostOne } from "../settings/at-most-one";
import { checkValue } from "../settings/check-value";
import { MesosClusterProps } from "./mesos-cluster-props";

/** Checks the properties that no part checks. */
export function checkClusterProps(cluster: Construct, given: MesosClusterProps): MesosClusterProps {
  const props = checkProperties(cluster, "MesosClusterProps", given);
  const { path } = cluster.node;
  const { name, network, cidrBlock, availabilityZones, egressZones, alarmActions, metrics, taskLogs, masters } = props;

  checkValue(path, { name }, CLUSTER_NAME);
  claimName(cluster, props);
  checkAtMostOne(path, { network, cidrBlock });
  checkAtMostOne(path, { network, availabilityZones });
  checkAtMostOne(path, { network, egressZones });
  checkAtMostOne(path, { alarmActions, "metrics.alarms.alarmActions": metrics?.alarms?.alarmActions });
  checkAtMostOne(path, { taskLogs, "masters.taskLogs": masters?.taskLogs });
  return props;
}

function claimName(cluster: Construct, { name, network }: MesosClusterProps): void {
  const holder = registerUnique(cluster, "cluster", TerraformStack.of(cluster).node.path, network?.provider?.alias ?? "", name);
  if (holder !== undefined) {
    throw new ConfigurationError(cluster.node.path, {
      what: `name must differ from that of ${holder}, or both clusters would have the same passwords`,
      got: name,
      fix: "give the new cluster a different name",
    });
  }
}
