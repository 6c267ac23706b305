import { MachineFragment, SecretFile } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { jsonWithSecrets } from "../../machine/secrets/json-secrets";
import { secretFile } from "../../machine/secrets/secret-files";
import { setupUnit } from "../../machine/services/setup-unit";
import { AgentFeature, FeatureContext, MasterFeature } from "../daemon/daemon-feature";
import { MesosMasterFlags } from "../flags/master-flags";
import { isAtLeast } from "../flags/mesos-build";
import { ClusterAuthentication } from "./mesos-authentication";
import { SecurityModel } from "./security-model";

// These files are not in the flag directory, because every user can read the daemon's arguments.
const DIRECTORY = "/etc/mesos";
const CREDENTIALS = `${DIRECTORY}/credentials`;
const CREDENTIAL = `${DIRECTORY}/credential`;
const HTTP_CREDENTIALS = `${DIRECTORY}/http-credentials`;
export const EXECUTOR_KEY = `${DIRECTORY}/executor-key`;

/** JSON with the `principal` and `secret` of `authentication.operator`, on the masters' machines only. `agents` has the credentials for hardened agents. */
export const OPERATOR_FILE = "/etc/mesos-constructs/operator.json";

const HTTP = { authenticateHttpReadonly: true, authenticateHttpReadwrite: true };

/** Authentication by masters. Frameworks can register credentials until the machine is rendered. */
export function masterAuthenticationFeature(
  { service }: FeatureContext,
  authentication: ClusterAuthentication,
  given: MesosMasterFlags = {},
): MasterFeature | undefined {
  const { frameworks, agents, http, isOn, operator, agentLogin } = authentication;
  const forAgents = agentLogin === undefined ? {} : { agents: agentLogin };
  const operatorFile =
    operator === undefined ? [] : [{ ...credentialFile(OPERATOR_FILE, { ...operator, ...forAgents }, service), mode: "0600" }];
  if (!isOn && given.credentials !== undefined) {
    return operator === undefined
      ? undefined
      : { property: "authentication.operator", configure: () => ({ secretFiles: operatorFile }) };
  }
  return {
    property: "authentication",
    flags: {
      ...(isOn ? { credentials: CREDENTIALS } : {}),
      ...(frameworks
        ? { authenticateFrameworks: true, authenticateHttpFrameworks: true, httpFrameworkAuthenticators: "basic" }
        : {}),
      ...(agents === undefined ? {} : { authenticateAgents: true }),
      ...(http === undefined ? {} : HTTP),
    },
    configure: () => {
      const { credentials } = authentication;
      // Even without mandatory authentication, masters reject clients that authenticate with unknown credentials.
      const flag = { path: `/etc/${service}/credentials`, content: `${CREDENTIALS}\n` };
      return credentials.length === 0
        ? {}
        : { files: isOn ? [] : [flag], secretFiles: [credentialFile(CREDENTIALS, { credentials }, service), ...operatorFile] };
    },
  };
}

/** The agents' credential for the masters, and authentication by the agents' HTTP endpoints. */
export function agentAuthenticationFeature(
  { os, packages, service }: FeatureContext,
  { authentication, closed }: SecurityModel,
): AgentFeature {
  const { agents, http } = authentication.ofAgents;
  // A task can read the token of its executor, which launches containers as any user, whatever the ACLs say.
  const isClosed = closed?.isEnforced === true;
  // Executors launch task groups through the agent's HTTP endpoints, and authenticate with tokens.
  const tokens = http !== undefined && !isClosed && isAtLeast(packages._build, "1.3.0");
  return {
    property: "authentication of the masters",
    flags: {
      ...(agents === undefined ? {} : { credential: CREDENTIAL }),
      ...(http === undefined ? {} : { ...HTTP, httpCredentials: HTTP_CREDENTIALS }),
      ...(tokens ? { authenticateHttpExecutors: true, jwtSecretKey: EXECUTOR_KEY } : {}),
      ...(isClosed ? { authenticateHttpExecutors: false } : {}),
    },
    configure: () => ({
      ...(tokens ? executorKey(os, service) : {}),
      secretFiles: [
        ...(agents === undefined ? [] : [credentialFile(CREDENTIAL, agents, service)]),
        ...(http === undefined ? [] : [credentialFile(HTTP_CREDENTIALS, { credentials: http }, service)]),
      ],
    }),
  };
}

function credentialFile(path: string, document: object, service: string): SecretFile {
  return secretFile(service, "root", path, jsonWithSecrets(document));
}

/** Creates the key for executor tokens once. After an agent restarts, it must accept the tokens of running executors. */
export function executorKey(os: OperatingSystem, service: string): MachineFragment {
  const draft = `${EXECUTOR_KEY}.new`;
  return {
    packages: [{ name: "openssl" }],
    directories: [{ path: DIRECTORY, mode: "0755", owner: "root" }],
    ...setupUnit(os, service, {
      unit: `${service}-executor-key`,
      dropIn: "executor-key",
      description: "Key that signs the tokens of executors",
      conditions: { ConditionPathExists: `!${EXECUTOR_KEY}` },
      execStart: [`/usr/bin/openssl rand -hex -out ${draft} 32`, `/bin/mv ${draft} ${EXECUTOR_KEY}`],
    }),
  };
}
