/** Features that cost cents, and join at the end of a run: a dashboard and an agent with Docker on local disks. */
import { dashboard as dashboards } from "../clean-up/feature-kinds";
import { DOCKER_AGENT } from "../platform/settings";
import { Check, ensure } from "./check";
import { deployment } from "./setup";

/** The limit of containers if the agent's client does not raise it. */
const FEW_OPEN_FILES = 1024;

export const moreFeatures: Check = {
  name: "more-features",
  needs: deployment,
  emulatorLacks: "it has no local disks, and its dashboards do nothing",
  async run({ project }) {
    await project.deploy({ hasFeatures: true });
    await project.healthyStatus();
    return "a dashboard and an agent with Docker on local disks have joined";
  },
};

const OF_FEATURE = { needs: moreFeatures, emulatorLacks: moreFeatures.emulatorLacks };

export const dashboard: Check = {
  ...OF_FEATURE,
  name: "dashboard",
  async run({ account }) {
    const [DashboardName] = await dashboards.find(account);
    ensure(DashboardName, "the run has no dashboard");
    const { DashboardBody } = await account.call<{ DashboardBody: string }>("cloudwatch get-dashboard", { DashboardName });
    // CloudWatch stores a body whose widgets cannot render, and says so only in this answer, which Terraform drops.
    const input = { DashboardName, DashboardBody };
    const answer = await account.call<{ DashboardValidationMessages?: object[] }>("cloudwatch put-dashboard", input);
    const { DashboardValidationMessages: messages = [] } = answer;
    ensure(messages.length === 0, "CloudWatch has objections to the dashboard", messages);
    return `CloudWatch accepts all ${JSON.parse(DashboardBody).widgets.length} widgets without a warning`;
  },
};

const DISK_MODELS = 'lsblk -nso MODEL "$(findmnt -nvo SOURCE -T /var/lib/docker)"';

const OPEN_FILES = `pid=$(docker inspect -f '{{.State.Pid}}' "$(docker ps -qf name=mesos-)")
awk '/^Max open files/ { print $4 }' "/proc/$pid/limits"`;

export const docker: Check = {
  ...OF_FEATURE,
  name: "docker",
  async run({ machines }) {
    const models = await machines.run(DOCKER_AGENT, DISK_MODELS);
    ensure(models.includes("Instance Storage"), `Docker's directory on ${DOCKER_AGENT} is not on a local disk`, models);
    const limit = await machines.run(DOCKER_AGENT, OPEN_FILES);
    ensure(Number(limit) > FEW_OPEN_FILES, `the container on ${DOCKER_AGENT} can open too few files`, limit);
    return `a container runs from the local disk, and can open ${limit} files`;
  },
};
