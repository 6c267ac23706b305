import { ConfigurationError } from "../../core/errors";
import { checkHttpsAddress } from "../../network/load-balancers/https-address";
import { checkValue, conflicts } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import { SYSTEMD_SINCE } from "../controller/pass-through";
import type { JenkinsHttps, JenkinsMesosProps } from "../jenkins-mesos-props";
import { isAtLeast } from "../plugins/jenkins-plugins";

/** Jenkins silently drops a URL that it considers invalid. */
const ROOT_URL = literal(
  text(
    /^https?:\/\/[a-z0-9](-*[a-z0-9]|\.[a-z0-9])*(:[1-9]\d{0,4})?\/?$/,
    "a lowercase http or https URL without a path",
    "https://ci.example.com/",
  ),
);

/** Returns the URL under which people reach Jenkins, unless they connect to its machine. */
export function teamUrl(path: string, { url, https }: Partial<JenkinsMesosProps>, version: string): string | undefined {
  if (url !== undefined && https !== undefined) {
    throw conflicts(path, "url", "https");
  }
  if ((url ?? https) !== undefined && !isAtLeast(version, SYSTEMD_SINCE)) {
    throw new ConfigurationError(path, {
      what: `${url === undefined ? "https" : "url"} requires Jenkins ${SYSTEMD_SINCE} or later, so that build agents can use a separate address`,
      got: version,
      fix: "remove it, or use a later version",
    });
  }
  if (https !== undefined) {
    checkHttps(path, https);
    return `https://${https.domainName}/`;
  }
  checkValue(path, { url }, ROOT_URL);
  return url?.replace(/\/?$/, "/");
}

function checkHttps(path: string, https: JenkinsHttps): void {
  const { clientCidrs, internetFacing = false } = https;
  checkHttpsAddress(path, "https", https, "ci.example.com");
  if (clientCidrs?.length === 0 || (clientCidrs === undefined && !internetFacing)) {
    throw new ConfigurationError(path, {
      what: "https.clientCidrs must list at least one network, or nobody could connect",
      fix: "list your team's networks, or omit it and set https.internetFacing to allow all addresses",
    });
  }
}
