import { Construct } from "constructs";
import { checkLater, Findings } from "../../core/check-later";
import { BUILT_IN_ACCESS } from "../defaults/built-in-defaults";
import { MachineSpec } from "./machine-spec";

/** The name of the agent's package, snap, and service. Every way to install it has to mention it. */
const AGENT = "amazon-ssm-agent";

/**
 * Refuses the default access if Systems Manager could never reach machines. If the user has chosen Systems Manager, this only warns, because
 * a script that the library cannot read can install the agent.
 *
 * @param contents returns the machines' own content, without the library's drop-ins for a proxy
 */
export function checkSystemsManagerAgent(nodes: Construct, spec: MachineSpec, contents: () => readonly object[]): void {
  const { access } = spec.options;
  if (access === undefined || access._ssh !== undefined) {
    return;
  }
  const findings = access === BUILT_IN_ACCESS ? findingsForDefault(spec) : findingsForChoice(spec);
  if (findings !== undefined) {
    checkLater(nodes, () => (contents().every((content) => JSON.stringify(content).includes(AGENT)) ? {} : findings));
  }
}

function findingsForDefault({ image, operatingSystem }: MachineSpec): Findings | undefined {
  // Such a system always needs `image`, so that property is no sign of a customized image.
  const hasNoPublicImage = operatingSystem._facts.image === undefined;
  if (!image._lacksSystemsManager && !hasNoPublicImage) {
    return undefined;
  }
  const what = `access is required, because the default, Systems Manager, needs ${AGENT}, which the vendor's images of ${operatingSystem.toString()} lack`;
  const fix =
    "set `access: MachineAccess.ssh(...)` with `keyName` and `sshCidrs`, or `access: MachineAccess.systemsManager()` if the machines get that agent, " +
    "or `ignoreDefaults: [DefaultSetting.ACCESS]`, with which Terraform cannot update the machines, or deploy applications and jobs through them";
  return { errors: [{ what, fix }] };
}

function findingsForChoice({ image, operatingSystem }: MachineSpec): Findings | undefined {
  const what = `access with Systems Manager needs ${AGENT}, which the image of ${operatingSystem.toString()} lacks, so a deployment to AWS will fail`;
  const fix = "use Ubuntu, set `image` to one with the agent, install it with MachineContent, or use MachineAccess.ssh()";
  return image._lacksSystemsManager ? { warnings: [{ id: "no-systems-manager-agent", what, fix }] } : undefined;
}
