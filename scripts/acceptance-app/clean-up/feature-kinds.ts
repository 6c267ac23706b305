import { chunksOf } from "../../../cli/collections";
import { Account, Tags } from "../account";
import { logGroupsOf } from "../platform/settings";
import { Kind } from "./kind";

/** The most resources whose tags one call can read. */
const TAGS_AT_ONCE = 20;

/** Load balancers and target groups get their tags when they are created, but their listings have none. */
async function ownArns(account: Account, operation: string, field: string, arnField: string): Promise<string[]> {
  const all = await account.list<Record<string, string>>(`elbv2 ${operation}`, field);
  const own: string[] = [];
  for (const chunk of chunksOf(all, TAGS_AT_ONCE)) {
    const input = { ResourceArns: chunk.map((each) => each[arnField]) };
    const tagged = await account.list<{ ResourceArn: string; Tags?: Tags }>("elbv2 describe-tags", "TagDescriptions", input);
    own.push(...tagged.filter((each) => account.isOwn(each.Tags)).map(({ ResourceArn }) => ResourceArn));
  }
  return own;
}

/** Its listeners disappear with it. */
const loadBalancer: Kind = {
  name: "load balancer",
  find: (account) => ownArns(account, "describe-load-balancers", "LoadBalancers", "LoadBalancerArn"),
  remove: (account, LoadBalancerArn) => account.call("elbv2 delete-load-balancer", { LoadBalancerArn }),
};

export const targetGroup: Kind = {
  name: "target group",
  find: (account) => ownArns(account, "describe-target-groups", "TargetGroups", "TargetGroupArn"),
  remove: (account, TargetGroupArn) => account.call("elbv2 delete-target-group", { TargetGroupArn }),
};

/** A dashboard has no tags, so the run's ID in its name identifies it. */
export const dashboard: Kind = {
  name: "dashboard",
  async find(account) {
    const prefix = `${account.run}-`;
    const input = { DashboardNamePrefix: prefix };
    const all = await account.list<{ DashboardName: string }>("cloudwatch list-dashboards", "DashboardEntries", input);
    return all.map(({ DashboardName }) => DashboardName).filter((name) => name.startsWith(prefix));
  },
  remove: (account, name) => account.call("cloudwatch delete-dashboards", { DashboardNames: [name] }),
};

/** Its name is the run's ID. Its images disappear with it. */
const repository: Kind = {
  name: "repository",
  async find(account) {
    const all = await account.list<{ repositoryName: string }>("ecr describe-repositories", "repositories");
    return all.map(({ repositoryName }) => repositoryName).filter((name) => name === account.run);
  },
  remove: (account, repositoryName) => account.call("ecr delete-repository", { repositoryName, force: true }),
};

/** A destroy keeps the groups of `taskLogs`. They have the run's ID in their names. */
const logGroup: Kind = {
  name: "log group",
  async find(account) {
    const logGroupNamePrefix = `${logGroupsOf(account.run)}/`;
    const all = await account.list<{ logGroupName: string }>("logs describe-log-groups", "logGroups", { logGroupNamePrefix });
    return all.map(({ logGroupName }) => logGroupName).filter((name) => name.startsWith(logGroupNamePrefix));
  },
  remove: (account, logGroupName) => account.call("logs delete-log-group", { logGroupName }),
};

/** A load balancer holds its subnets and its security group, so these go before the network. */
export const FEATURE_KINDS: readonly Kind[] = [loadBalancer, targetGroup, dashboard, repository, logGroup];
