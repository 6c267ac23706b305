import { ErrorDetails } from "../../core/errors";
import { WarningDetails } from "../../core/warning-ids";
import { FULL_CONTROL, LOCAL_REALM } from "./managed-settings";
import { isApplied, listed, Setting } from "./setting";

const SECRET_KEY =
  /^(.*password|.*passwordSecret|(client|escapeHatch)?secret|secret(Key|Bytes)|privateKey|passphrase|apiToken)$/i;

/** Empty text, a switch, a hash, text that Jenkins has encrypted, or text with a variable. */
const NO_SECRET = /^(true|false|#jbcrypt:.*|\{[\w+/=]+\}|)$|\$\{/i;

const STRATEGY = "jenkins.authorizationStrategy";
const NARROW_STRATEGY = "a strategy such as globalMatrix of the plugin matrix-auth";

/** Warns about settings that delete what people have created in Jenkins. The plugins have no option that merges these lists. */
export function deletions(root: Setting): WarningDetails[] {
  return [
    ...root.all("credentials.system.domainCredentials").map(({ label }): WarningDetails => ({
      id: "jenkins-deletes-credentials",
      what: `${label} replaces all global credentials at each start, which deletes those that people have created in Jenkins`,
      fix: "remove it, or move those credentials into your files or into a folder of Jenkins, and acknowledge this warning",
    })),
    ...root.all("jenkins.nodes").map(({ label }): WarningDetails => ({
      id: "jenkins-deletes-agents",
      what: `${label} replaces all permanent agents at each start, which deletes those that people have added in Jenkins`,
      fix: "remove it, or list every permanent agent there, and acknowledge this warning",
    })),
    ...root.all("items.actionOnUndeclaredItems.delete-all").map(({ label }): WarningDetails => ({
      id: "jenkins-deletes-jobs",
      what: `${label} deletes all other jobs with their builds at each start, including the stack's jobs and pipelines`,
      fix: "use delete-tracked or keep",
    })),
  ];
}

/** The mode `EXCLUSIVE` is no protection, because every Jenkinsfile can ask for the label `built-in`. */
export function controllerBuilds(root: Setting): WarningDetails[] {
  return root
    .all("jenkins.numExecutors")
    .filter(({ text }) => Number(text) !== 0)
    .map(({ label, isKnown }) => ({
      id: "jenkins-runs-builds",
      what: `${label} ${isKnown ? "lets" : "can let"} builds run on Jenkins' own machine, where they can read all of its keys and passwords`,
      fix: "set it to 0, because a removed setting keeps its last value",
    }));
}

export function plainPasswords(root: Setting): WarningDetails[] {
  const labels = root
    .descendants(isApplied)
    .filter(({ position, isDropped }) => SECRET_KEY.test(position.name) && !isDropped)
    .filter(({ node }) => node.kind === "scalar" && !NO_SECRET.test(node.text))
    .map(({ label }) => label);

  const what = `plans, the state, and all processes on the machine can read the secrets in ${listed(labels)}`;
  const fix = "write each to the machine with a MachineContent, and use ${readFile:PATH}";
  return labels.length === 0 ? [] : [{ id: "jenkins-plain-secret", what, fix }];
}

/** The library's strategy gives every user full control, which suits only a realm whose accounts an administrator creates. */
export function realmWithoutStrategy(root: Setting): ErrorDetails[] {
  const realm = root.get("jenkins.securityRealm");
  // The realm `none` has its own error.
  const isExternal = realm !== undefined && root.get(`${LOCAL_REALM}|none`) === undefined;
  if (!isExternal || root.get(STRATEGY) !== undefined) {
    return [];
  }

  const what = `${realm.label} requires ${STRATEGY}, or everyone who can log in is an administrator`;
  return [{ what, fix: `add ${NARROW_STRATEGY}, or loggedInUsersCanDoAnything with allowAnonymousRead: false to accept that` }];
}

export function openSignup(root: Setting): WarningDetails[] {
  const signup = root.all(`${LOCAL_REALM}.allowsSignup`).find(({ isTrue, isKnown }) => isTrue || !isKnown);
  if (signup === undefined || (root.get(STRATEGY) !== undefined && root.get(FULL_CONTROL) === undefined)) {
    return [];
  }

  const what = `${signup.label} ${signup.isKnown ? "lets" : "can let"} everyone create an account, and each account is an administrator`;
  return [{ id: "jenkins-users-are-administrators", what, fix: `set it to false, or use ${NARROW_STRATEGY}` }];
}

/** No strategy helps, because a client can name any user and any group. */
export function trustedHeaders(root: Setting): WarningDetails[] {
  return root.all("jenkins.securityRealm.reverseProxy|reverseProxySecurityRealm").map(({ label }) => ({
    id: "jenkins-users-are-administrators",
    what: `${label} trusts login headers, so every client that reaches Jenkins, including a build, can act as an administrator`,
    fix: "use a realm that checks logins itself, such as oic of the plugin oic-auth",
  }));
}
