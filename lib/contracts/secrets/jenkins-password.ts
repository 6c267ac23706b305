import { AWS } from "../../core/command";

/** The name of an administrator's generated password, under the prefix of its hardened cluster. */
export function passwordName(jenkinsName: string): string {
  return `frameworks/${jenkinsName}/administrator`;
}

export function isAdministratorPassword(parameter: string): boolean {
  return new RegExp(`/${passwordName("[^/]+")}$`).test(parameter);
}

/** Returns the command that prints a password. The AWS CLI can have a different default region. */
export function readPasswordCommand(parameter: string, region: string): string {
  return `${AWS} ssm get-parameter --region ${region} --name ${parameter} --with-decryption --query Parameter.Value --output text`;
}
