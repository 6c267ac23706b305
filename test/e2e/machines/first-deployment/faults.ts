import { VENDORS } from "../../../../lib/machine/software/vendors";
import { DCOS_INSTALLER } from "../../../../lib/packages/dcos-installer";
import { TRAEFIK_2 } from "../../../../lib/traefik/daemon/traefik-binary";
import { sha256 } from "../../../cli/software/vendor-stack";
import { realTraefikRelease } from "../../../support/services/real-traefik";
import { JENKINS_PASSWORD } from "./programs";
import { User } from "./user";

/** Something outside the library that stops a first deployment. */
export interface Fault {
  /** Runs when the user has prepared everything else. */
  readonly cause: (user: User) => void;
  /** The error of the early check, with its advice. */
  readonly early: RegExp;
  /** The step of the boot, its cause, and the advice. */
  readonly onMachine: (user: User) => RegExp;
  /** Follows the advice. */
  readonly fix: (user: User) => Promise<void> | void;
}

/** gpgv calls this key only expired. The server later sends it without the revocation, and its date stops nothing. */
export const REVOKED_KEY: Fault = {
  cause: ({ vendors, key }) => vendors.files.set(VENDORS.clusterd.key, key.revoked(key.expired)),
  early: /is revoked.* ask the repository's owner/,
  onMachine: ({ key }) =>
    new RegExp(`stopped while installing the packages.* REVKEYSIG ${key.fingerprint.slice(-16)}.* key is missing or wrong`),
  fix: ({ vendors, key }) => void vendors.files.set(VENDORS.clusterd.key, key.expired),
};

export const NO_JENKINS_PASSWORD: Fault = {
  cause: ({ project }) => project.aws("ssm", "delete-parameter", "--name", JENKINS_PASSWORD),
  early: new RegExp(`${JENKINS_PASSWORD}.* does not exist.* put-parameter`),
  onMachine: () => new RegExp(`stopped while fetching the secrets.* ${JENKINS_PASSWORD}.*ParameterNotFound.* Create the secret`),
  fix: (user) => user.createJenkinsPassword(),
};

/** A download that has left its address. The user has a copy, and names it in the program. */
function movedDownload(url: string, useCopy: (user: User, copy: string) => void): Fault {
  const file = String(url.split("/").at(-1));
  const copy = `${new URL(url).origin}/copies/${file}`;
  return {
    cause({ vendors: { files } }) {
      files.set(copy, files.get(url) as Buffer).delete(url);
    },
    early: new RegExp(`${file}.* 404`),
    onMachine: () => new RegExp(`stopped while downloading \\S+${file}.* 404.* An address is wrong`),
    fix: (user) => useCopy(user, copy),
  };
}

export const NO_INSTALLER = movedDownload(DCOS_INSTALLER.url, (user, copy) =>
  user.edit('"Marathon", { masters', `"Marathon", { dcosInstallerUrl: "${copy}", masters`),
);

export function noTraefik(): Fault {
  const [[url, archive]] = realTraefikRelease();
  return movedDownload(url, (user, copy) =>
    user.edit('version: "2.11"', `version: "${TRAEFIK_2}", url: "${copy}", sha256: "${sha256(archive)}"`),
  );
}
