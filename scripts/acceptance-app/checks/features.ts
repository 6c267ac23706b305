/** Features that cost cents, and join at the end of a run: a load balancer, a dashboard, and an agent with Docker on local disks. */
import { dashboard as dashboards, targetGroup } from "../clean-up/feature-kinds";
import { CLIENT, DOCKER_AGENT } from "../platform/settings";
import { Check, ensure } from "./check";
import { deployment } from "./setup";

/** The limit of containers if the agent's client does not raise it. */
const FEW_OPEN_FILES = 1024;

export const moreFeatures: Check = {
  name: "more-features",
  needs: deployment,
  emulatorLacks: "it has no local disks, and its load balancers and dashboards do nothing",
  async run({ project }) {
    await project.deploy({ hasFeatures: true });
    await project.healthyStatus();
    return "a load balancer, a dashboard, and an agent with Docker on local disks have joined";
  },
};

const OF_FEATURE = { needs: moreFeatures, emulatorLacks: moreFeatures.emulatorLacks };

/** Prints the address that has answered, or nothing. */
const REQUEST = "curl -fs -o /dev/null --max-time 10 -w '%{http_code} %{remote_ip}' http://web.marathon/ || true";

export const loadBalancer: Check = {
  ...OF_FEATURE,
  name: "load-balancer",
  async run({ account, machines, shell }) {
    const groups = await targetGroup.find(account);
    ensure(groups.length > 0, "the run has no target group");
    for (const TargetGroupArn of groups) {
      await shell.waitFor("the load balancer to find traefik-1 healthy", 5, async () => {
        type Target = { TargetHealth: { State: string } };
        const targets = await account.list<Target>("elbv2 describe-target-health", "TargetHealthDescriptions", {
          TargetGroupArn,
        });
        return targets.length > 0 && targets.every(({ TargetHealth }) => TargetHealth.State === "healthy");
      });
    }
    const [traefik] = await machines.named("traefik-1");
    await shell.waitFor(`the application to answer ${CLIENT} through the load balancer`, 10, async () => {
      const [status, address] = (await machines.run(CLIENT, REQUEST)).split(" ");
      return status === "200" && address !== traefik.address;
    });
    return "its targets are healthy, and the application's name leads through it";
  },
};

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
