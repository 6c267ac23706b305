import type { MesosAgentPoolProps } from "../agents/mesos-agent-pool-props";
import { isAtLeast } from "../flags/mesos-build";
import { EXECUTOR_KEY, executorKey } from "../security/authentication-features";
import { SecurityModel } from "../security/security-model";
import { AgentFeature, FeatureContext } from "./daemon-feature";

/**
 * Switches the executor of commands to the HTTP API, because the old API drops the grace period of a drain. Running tasks keep their executor.
 *
 * An HTTP executor keeps the scheme and the token of its start. So the feature stays off if the next change could lock such executors out.
 *
 * @param authentication the feature that can already have a key for tokens
 */
export function commandExecutorFeature(
  { os, packages, service }: FeatureContext,
  { tls, closed }: SecurityModel,
  { flags = {}, libprocess = {} }: Partial<MesosAgentPoolProps>,
  authentication: AgentFeature,
): AgentFeature | undefined {
  const build = packages._build;
  const canSignTokens = build.options?.includes("USE_SSL_SOCKET") !== false;
  const hasStableScheme = tls === undefined ? libprocess.sslEnabled !== true : !tls._supportsDowngrade;
  if (!(flags.httpCommandExecutor ?? hasStableScheme) || !isAtLeast(build, "1.9.0") || !canSignTokens) {
    return undefined;
  }
  const property = "maxGracePeriod";
  const hasKey = (flags.jwtSecretKey ?? authentication.flags?.jwtSecretKey) !== undefined;
  if (hasKey || closed?.isEnforced === true) {
    return { property, defaults: { httpCommandExecutor: true } };
  }
  // Agents ignore the tokens for now. Without tokens, running tasks would end when the user turns on authentication.
  return {
    property,
    defaults: { httpCommandExecutor: true, jwtSecretKey: EXECUTOR_KEY },
    configure: () => executorKey(os, service),
  };
}
