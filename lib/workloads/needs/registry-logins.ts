import { checkLater } from "../../core/check-later";
import { WarningDetails } from "../../core/warning-ids";
import { isDualStack, mayBeInEcr, needsLogin } from "../../mesos/agents/images/image-registry";
import { IMesosAgentPool } from "../../mesos/cluster";
import { TaskNeeds } from "./task-needs";

/** Warns about each pool that seems to lack the login for an image, if the library cannot add it. */
export function warnAboutLogins(needs: TaskNeeds, image: string): void {
  const warningFor = (pool: IMesosAgentPool) => {
    const warning = missingLogin(needs, pool, image);
    return warning !== undefined && pool._facts?.images.mayHaveOwnLogin() === false ? warning : undefined;
  };
  checkLater(needs.scope, () => ({ warnings: needs.pools.map(warningFor) }));
}

function missingLogin(
  { scope, masters, requirements }: TaskNeeds,
  pool: IMesosAgentPool,
  image: string,
): WarningDetails | undefined {
  const { subject } = requirements;
  const { path } = pool.node;
  const loginOf = ({ _facts }: IMesosAgentPool) => _facts?.images.logins.find((login) => needsLogin(image, login));
  if (loginOf(pool) !== undefined) {
    return undefined;
  }

  const withLogin = masters._pools.all.find((each) => loginOf(each) !== undefined);
  if (withLogin !== undefined) {
    return {
      id: "no-registry-login",
      what: `${path} can run ${subject}, but lacks the login that ${withLogin.node.path} has for the registry of its image`,
      fix: "add that login to its dockerRegistries, or acknowledge this warning if the image is public",
    };
  }

  if (isDualStack(image)) {
    return {
      id: "no-ecr-access",
      what: `${path} cannot pull the image of ${subject}, because its credential helper does not know the dual-stack addresses of ECR`,
      fix: "write the registry as <account>.dkr.ecr.<region>.amazonaws.com",
    };
  }

  if (pool._facts?.images.listsSources === false && mayBeInEcr(scope, image)) {
    return {
      id: "no-ecr-access",
      what: `synthesis cannot tell the registry of the image of ${subject}, so ${path} gets no access to ECR for it`,
      fix: `add its repository to ecrRepositories of ${path}, or acknowledge this warning if the image is not in ECR`,
    };
  }
  return undefined;
}
