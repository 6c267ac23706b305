import { ConfigurationError } from "../../core/errors";
import { checkValue } from "../../settings/check-value";
import { text } from "../../settings/value-types";

const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443, ssh: 22, git: 9418 };

/** A URL with a scheme, or the short form for SSH. Jenkins would expand $. */
const GIT_URL =
  /^((?<scheme>https?|ssh|git):\/\/(\w[\w.-]*@)?\w[\w.-]*(:(?<port>\d{1,5}))?\/|\w[\w.-]*@\w[\w.-]*:)[^\p{C}\s$]+$/u;

/** With HTTP, the user name alone can be a token. */
const HAS_SECRET = /^\s*https?:\/\/[^/]*@|:(?!\/\/|\d+\/).*@|\?/is;

export function checkGitUrl(path: string, property: string, url: string): void {
  if (HAS_SECRET.test(url)) {
    throw new ConfigurationError(path, {
      what: `${property} must not contain credentials or a query, because Terraform's state and the logs of builds show it`,
      fix: "store the credentials in Jenkins, and set credentialsId",
    });
  }
  checkValue(
    path,
    { [property]: url },
    text(GIT_URL, "an https, http, ssh, or git URL, or user@host:path, without spaces and $", "https://git.example.com/shop.git"),
  );
}

/** Returns undefined if the URL is known only after apply. */
export function gitPort(url: string): number | undefined {
  const parts = GIT_URL.exec(url)?.groups;
  return parts && Number(parts.port ?? DEFAULT_PORTS[parts.scheme ?? "ssh"]);
}
