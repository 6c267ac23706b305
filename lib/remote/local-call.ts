import { IConstruct } from "constructs";
import { program } from "../bundler/program";
import { AwsCredentials } from "../contracts/manifests/access";
import { MAX_COMMAND_SECONDS, RUN_COMMAND } from "../contracts/programs/run-command";
import { lazyTemplate, scriptTemplate } from "../terraform/template";
import { escapeTemplate } from "../terraform/template-text";
import { sharedText, shareParts } from "../terraform/texts/shared-texts";
import { CHOOSE_HOST, probeVariables } from "./host-choice";
import { SshAccessOptions } from "./machine-access";
import { Candidates, RemoteTarget } from "./management-host";
import { RemoteScript } from "./remote-script";

/** The script that runs another one on a machine with OpenSSH. */
export const RUN_OVER_SSH = `choose_host() {\n${CHOOSE_HOST}}\n${program("terraform/run-over-ssh.sh")}`;

/** The `args` of a program that gets the arguments of its script, such as those of `call_remote`. */
export const CALL_ARGUMENTS = ['"$@"'];

/** A script that a local step runs on a machine, as often as it needs to. It must end by itself. */
export interface LocalCall {
  /** Undefined for Systems Manager. */
  readonly ssh?: SshAccessOptions;
  readonly target: RemoteTarget;
  readonly credentials: AwsCredentials;
  readonly script: RemoteScript;
}

/** The machines of a target, even if it has only one. */
export function candidatesOf({ candidates, host, hostname = "", instance }: RemoteTarget, isSsh: boolean): Candidates {
  return candidates ?? { list: isSsh ? host : (instance?.id ?? ""), hostnames: [hostname] };
}

/**
 * The variables of `terraform/local-call.sh`. Call this during synthesis. Terraform's own provisioners cannot be repeated or skipped, and return no output.
 *
 * @param scope its stack stores the programs as locals. Omit it for destroy provisioners, which cannot read locals
 */
export function callVariables({ ssh, target, credentials, script }: LocalCall, scope?: IConstruct): Record<string, string> {
  const candidates = candidatesOf(target, ssh !== undefined);
  const transport = ssh === undefined ? RUN_COMMAND : RUN_OVER_SSH;
  const text = scope === undefined ? script.text : shareParts(scope, script.text, script.shared ?? []);
  return {
    TRANSPORT: scope === undefined ? escapeTemplate(transport) : sharedText(scope, transport),
    REMOTE_SCRIPT: lazyTemplate(() => scriptTemplate(text, script.references)),
    REMOTE_REGION: target.instance?.region ?? "",
    REMOTE_PROFILE: credentials.profile ?? "",
    REMOTE_ROLE_ARN: credentials.roleArn ?? "",
    ...(ssh === undefined
      ? { INSTANCE: candidates.list, STICKY: "yes", SECONDS_TO_RUN: String(MAX_COMMAND_SECONDS) }
      : { ...probeVariables(ssh, target, candidates), ...hostKeyVariables(ssh, candidates) }),
  };
}

function hostKeyVariables(ssh: SshAccessOptions, { hostnames }: Candidates): Record<string, string> {
  const withAuthority = (keys = "") => `${keys}\n${ssh.hostCertificateAuthority ?? ""}`;
  return {
    ...Object.fromEntries(hostnames.map((hostname, index) => [`HOST_KEYS_${index}`, withAuthority(ssh.hostKeys?.[hostname])])),
    BASTION_HOST_KEYS: withAuthority(ssh.bastion?.hostKey),
  };
}
