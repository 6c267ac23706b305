/** Applications with images from ECR, roles, a connection, and logs. They move from the pool `early` to the pool `later`. */
import { Context } from "../context";
import {
  applicationUrlOf,
  CLIENT,
  EARLY_AGENT,
  hostnameOf,
  LATER_AGENT,
  logGroupsOf,
  repositoryUrlOf,
} from "../platform/settings";
import { agentIdOf, checkSearches, parseReport, Report, SEARCH_CREDENTIALS, SERVERS } from "../shop-reports";
import { Check, ensure, Unanswered } from "./check";
import { deployment } from "./setup";

const emulatorLacks = "it enforces no permissions, and its ECR accepts no push";

/** The credentials of a task last an hour. The rest is for the time until a server's first call. */
const RENEWED_AFTER_SECONDS = 70 * 60;

/** Docker Hub limits anonymous pulls. */
const OFFICIAL_IMAGES = "public.ecr.aws/docker/library";

const IMAGES = {
  python: `${OFFICIAL_IMAGES}/python:3.12-slim pip install --quiet boto3`,
  node: `${OFFICIAL_IMAGES}/node:22-slim npm install --prefix /opt @aws-sdk/client-s3 @aws-sdk/client-sts`,
};

/** It removes its copy of the image, so that the agent must pull it. */
const pushScript = (image: string, installation: string): string => `set -e
export HOME="$(mktemp -d)"
docker run --name build ${installation}
docker commit --change 'WORKDIR /opt' build ${image}
docker rm build
echo '{ "credsStore": "ecr-login" }' > "$HOME/config.json"
docker --config "$HOME" push ${image}
docker rmi ${image}`;

/** Traefik needs a moment for a new task, and IAM for a new policy. */
async function reports({ machines, options, shell }: Context): Promise<Report[]> {
  const all: Report[] = [];
  for (const server of SERVERS) {
    const text = await shell.waitFor(`/${server} to reach all that it needs`, 3, async () => {
      const answer = await machines.run(CLIENT, `curl -sS -m 60 ${applicationUrlOf(options.run, server)}report 2>&1 || true`);
      return answer.includes('"greeting"') && answer;
    });
    all.push(parseReport(server, text));
  }
  return all;
}

export const taskNeeds: Check = {
  name: "task-needs",
  needs: deployment,
  emulatorLacks,
  async run(context) {
    const { account, machines, project } = context;
    await account.call("ecr create-repository", { repositoryName: account.run, tags: account.tags });
    await project.deploy({ hasEarlyPool: true });
    for (const [tag, installation] of Object.entries(IMAGES)) {
      await machines.run(EARLY_AGENT, pushScript(`${repositoryUrlOf(project.settings)}:${tag}`, installation));
    }

    await project.deploy({ hasShop: true });
    await reports(context);
    return "containers from ECR read S3 with their own roles, through boto3 and the SDK for JavaScript, and reach a database's port";
  },
};

export const taskRoles: Check = {
  name: "task-roles",
  needs: taskNeeds,
  emulatorLacks,
  async run(context) {
    const { machines, options, project } = context;
    await project.run("mesos-constructs", "restart", "mesos-agent", hostnameOf(options.run, EARLY_AGENT), "--yes");
    await reports(context);
    checkSearches(await machines.run(EARLY_AGENT, SEARCH_CREDENTIALS));
    return "after a restart of the agent, a container gets its own role, and neither a different one nor the machine's";
  },
};

export const laterPool: Check = {
  name: "later-pool",
  needs: taskNeeds,
  emulatorLacks,
  async run(context) {
    const { account, machines, options, project } = context;
    const [{ task }] = await reports(context);
    await project.deploy({ hasLaterPool: true });
    await project.run("mesos-constructs", "drain", hostnameOf(options.run, EARLY_AGENT), "--yes");
    await project.deploy({ hasEarlyPool: false });

    const [{ id }] = await machines.named(LATER_AGENT);
    const elsewhere = (await reports(context)).filter((report) => agentIdOf(report) !== id);
    ensure(elsewhere.length === 0, `the applications do not run on ${LATER_AGENT}`, elsewhere);

    const stream = { logGroupName: `${logGroupsOf(options.run)}/applications/shop`, logStreamNames: [task] };
    const events = await account.list<{ message: string }>("logs filter-log-events", "events", stream);
    const lines = events.map(({ message }) => message);
    ensure(lines.includes(`started ${task}`), `CloudWatch lacks the output of ${task}`, lines);
    return "the applications work on a pool that was added later, and CloudWatch has the output from the removed agent";
  },
};

export const roleRenewal: Check = {
  name: "role-renewal",
  needs: taskNeeds,
  emulatorLacks,
  async run(context) {
    const youngest = Math.min(...(await reports(context)).map(({ seconds }) => seconds));
    const minutes = Math.floor(youngest / 60);
    if (youngest < RENEWED_AFTER_SECONDS) {
      throw new Unanswered(`a container has run for only ${minutes} minutes, so its first credentials may still be valid`);
    }
    return `both SDKs still have their roles after ${minutes} minutes`;
  },
};
