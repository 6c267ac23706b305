import { ConfigurationError } from "../core/errors";
import { ClosedFramework, withClosedDefaults } from "../frameworks/closed-framework";
import { orOpenCluster } from "../mesos/closed/open-choice";
import { MarathonServiceProps } from "./marathon-props";

/** Returns the properties of a Marathon. In a hardened cluster, its API requires TLS and authentication. */
export function closeMarathon(path: string, given: MarathonServiceProps, closed?: ClosedFramework): MarathonServiceProps {
  const { httpPort, readOnlyPort, options: { disableHttp, backupLocation } = {} } = given;
  if (closed === undefined) {
    if (readOnlyPort !== undefined && given.allowedSecrets === undefined && given.readyForSecrets === false) {
      throw new ConfigurationError(path, {
        what: "readOnlyPort has no effect with readyForSecrets: false, because Traefik then reads Marathon directly",
        got: readOnlyPort,
        fix: "remove one of the two properties",
      });
    }
    return given;
  }
  if (httpPort !== undefined || disableHttp === false) {
    throw new ConfigurationError(path, {
      what: `${httpPort === undefined ? "options.disableHttp: false" : "httpPort"} is not allowed in a hardened cluster, whose Marathon accepts only HTTPS`,
      fix: orOpenCluster("choose the port with httpsPort instead"),
    });
  }
  if (closed.sharesMachines && backupLocation?.startsWith("s3:") === true && !backupLocation.includes("access_key=")) {
    throw new ConfigurationError(path, {
      what: "options.backupLocation in S3 requires dedicated machines in a hardened cluster, because Marathon cannot use the role of shared ones",
      got: backupLocation,
      fix: orOpenCluster("set `size`, use a file: location"),
    });
  }
  const props = withClosedDefaults(given, closed);
  const { httpCredentials = { user: "admin", password: closed.password("admin") } } = props;
  return { ...props, httpCredentials, options: { ...props.options, disableHttp: true } };
}
