import tlds from "tlds";
import { ConfigurationError } from "../../core/errors";

const LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** A DNS name has at most 253 characters. The label of an application and its dot take up to 64. */
const MAX_LENGTH = 253 - 64;

/** AWS serves these domains in every VPC, or every machine serves them itself. */
const RESERVED = ["amazonaws.com", "amazonaws.com.cn", "arpa", "compute.internal", "ec2.internal", "local", "localhost"];

/**
 * Checks that the wildcard record of a domain hides no existing names.
 *
 * @param domainName domain of the machines
 */
export function checkDomain(path: string, domain: string, domainName: string): string {
  const labels = typeof domain === "string" ? domain.split(".") : [];
  if (!labels.every((label) => LABEL.test(label)) || labels.length === 0 || domain.length > MAX_LENGTH) {
    throw new ConfigurationError(path, {
      what: `domain must be a lowercase DNS name of at most ${MAX_LENGTH} characters`,
      got: domain,
      fix: "use for example marathon",
    });
  }
  const reserved = RESERVED.find((name) => isWithin(name, domain) || isWithin(domain, name));
  // A company's public domain usually has other names, such as www.
  const isPublic = labels.length <= 2 && tlds.includes(labels[labels.length - 1]);
  const hidden = isWithin(domainName, domain) ? domainName : isPublic ? domain : reserved;
  if (hidden !== undefined) {
    throw new ConfigurationError(path, {
      what: `domain must not hide the existing names in ${hidden}`,
      got: domain,
      fix: `use a private name such as marathon, or a new subdomain such as marathon.${domainName}`,
    });
  }
  return domain;
}

export function isWithin(name: string, domain: string): boolean {
  return name === domain || name.endsWith(`.${domain}`);
}
