import type { AwsCredentials } from "../contracts/manifests/access";
import { Duration } from "../core/duration";
import { ConfigurationError, tooLongForSystemsManager } from "../core/errors";
import { wholeSeconds } from "../settings/value-types";
import { checkSshOptions } from "./ssh-values";
import { MAX_WAIT } from "./systems-manager-command";

/** An SSH bastion host in front of the machines. */
export interface SshBastion {
  /** Name or address of the bastion, as seen from the machine that runs Terraform. */
  readonly host: string;

  /**
   * User to log in as.
   *
   * @default - the same user as on the machines
   */
  readonly user?: string;

  /**
   * Port of the SSH server.
   *
   * @default 22
   */
  readonly port?: number;

  /**
   * Path of the private key, on the machine that runs Terraform.
   *
   * @default - the same key as for the machines
   */
  readonly privateKeyPath?: string;

  /**
   * Public host keys, one on each line, as printed by `cat /etc/ssh/ssh_host_*_key.pub` on the bastion. Connections fail if its key differs.
   * Older versions of Terraform verify the bastion only if they also know a key of the machine behind it.
   *
   * @default - keys signed by `hostCertificateAuthority`; without it, keys are not verified, and `hostKeys` is an error
   */
  readonly hostKey?: string;
}

/** Options for both types of access. */
export interface MachineAccessOptions {
  /**
   * How long to wait for health checks to pass, in whole seconds. Updates wait for a quorum before they restart a service, and for the service
   * after the restart. `ready` waits for the whole component. Agents with many tasks and ZooKeeper with much data can need more time.
   * After agents are drained, this is also the time for Marathon's applications to become healthy again.
   *
   * @default - five minutes; 15 minutes for `ready`, because machines can still be booting
   */
  readonly healthTimeout?: Duration;

  /**
   * Profile of the AWS CLI on the machine that runs Terraform. Only for Systems Manager.
   *
   * @default - the `profile` of the machines' AWS provider, or the CLI's default credentials
   */
  readonly profile?: string;

  /**
   * ARN of a role that the AWS CLI assumes with the credentials of `profile`. Only for Systems Manager.
   *
   * @default - the role in `assume_role` of the machines' AWS provider, unless `profile` is set
   */
  readonly roleArn?: string;
}

/** Options for access with SSH. */
export interface SshAccessOptions extends MachineAccessOptions {
  /**
   * User to log in as: root, or a user who can run all commands with sudo without a password.
   *
   * @default - the user in the vendor's images: `ubuntu`, `admin` on Debian, `centos` on CentOS 7, `ec2-user` on RHEL 7
   */
  readonly user?: string;

  /**
   * Port of the machines' SSH server.
   *
   * @default 22
   */
  readonly port?: number;

  /**
   * Path of the private key, on the machine that runs Terraform. `~` is the home directory. Only an apply reads the file, and the key is not in
   * plans or the state.
   *
   * @default - the keys of the SSH agent
   */
  readonly privateKeyPath?: string;

  /**
   * Public host keys by host name, one on each line, as printed by `cat /etc/ssh/ssh_host_*_key.pub` on the machine. Connections fail if the key
   * differs. List all keys of a machine, because Terraform asks for ECDSA first, then RSA, and then Ed25519. If a machine has a signed host key,
   * set `hostCertificateAuthority` instead. Pools ignore `hostKeys`, so set `hostCertificateAuthority` for them too.
   *
   * For an imported service, list all of its machines. If you list only the first one, steps never use the others.
   *
   * @default - keys signed by `hostCertificateAuthority`; without either, `strictHostKeyChecking` must be false
   */
  readonly hostKeys?: Record<string, string>;

  /**
   * Public key of the authority that signs the machines' host keys. The principals of each certificate must include the address that Terraform
   * connects to.
   *
   * @default - no authority
   */
  readonly hostCertificateAuthority?: string;

  /**
   * Whether synthesis fails for a machine whose key neither `hostKeys` nor `hostCertificateAuthority` can verify. With false, Terraform accepts
   * any key of such a machine, which allows man-in-the-middle attacks. It still verifies the keys that you have set.
   *
   * New machines in AWS create their keys at the first boot. They need false, unless their image has keys that your authority has signed.
   * Systems Manager needs no keys.
   *
   * @default true
   */
  readonly strictHostKeyChecking?: boolean;

  /**
   * Bastion host in front of the machines.
   *
   * @default - none; Terraform connects to the machines directly
   */
  readonly bastion?: SshBastion;

  /**
   * How long to wait for the SSH server of a machine, in whole seconds. A new machine must boot first.
   *
   * @default Duration.minutes(5)
   */
  readonly timeout?: Duration;
}

/**
 * How Terraform connects to running machines, to update their configuration and to change settings of the cluster.
 *
 * To deploy applications and settings, to drain agents, and to wait for the agents' `ready`, Terraform needs only one healthy
 * machine of the masters or of the framework. A machine that does not answer delays each step by 20 seconds with Systems
 * Manager, and by 10 seconds with SSH.
 */
export class MachineAccess {
  /**
   * SSH, through Terraform's own connection. Set `hostKeys`, `hostCertificateAuthority`, or `strictHostKeyChecking: false`.
   *
   * The user's home directory needs a directory `.ssh` that only this user can enter. It contains the scripts while they run, so that tasks on the
   * machine cannot change them. If it is missing or the disk is full, Terraform fails with `Failed to upload script`.
   *
   * Finding a healthy machine needs OpenSSH's `ssh`, `/bin/sh`, and a login without a prompt. Otherwise, steps always use the
   * first machine. That probe ignores `~/.ssh/config` and host keys, but Terraform still verifies the machine that runs the
   * step.
   *
   * The removal of an application or a setting uses the machines and the variables of the previous apply. So apply a changed
   * variable first.
   *
   * @param options user, keys, and bastion
   * @see https://developer.hashicorp.com/terraform/language/resources/provisioners/connection
   */
  public static ssh(options: SshAccessOptions = {}): MachineAccess {
    for (const property of ["profile", "roleArn"] as const) {
      if (options[property] !== undefined) {
        throw new ConfigurationError("MachineAccess.ssh", {
          what: `${property} has no effect with SSH`,
          got: options[property],
          fix: "remove it, or use MachineAccess.systemsManager()",
        });
      }
    }
    checkSshOptions("MachineAccess.ssh", options);
    wholeSeconds("MachineAccess.ssh", "timeout", options.timeout);
    return new MachineAccess(wholeSeconds("MachineAccess.ssh", "healthTimeout", options.healthTimeout), options);
  }

  /**
   * AWS Systems Manager (`AWS-RunShellScript`), which needs no open port and no key.
   *
   * The machine that runs Terraform needs the AWS CLI, with permission for `ssm:SendCommand`, `ssm:GetCommandInvocation`, and
   * `ssm:CancelCommand`. The machines need the SSM agent, which is in images of Ubuntu, but not of Debian, CentOS, and RHEL.
   *
   * @param options timeout, and credentials if they differ from those of the AWS provider
   */
  public static systemsManager(options: MachineAccessOptions = {}): MachineAccess {
    const { profile, roleArn, healthTimeout } = options;
    const healthSeconds = wholeSeconds("MachineAccess.systemsManager", "healthTimeout", healthTimeout);
    if (healthTimeout !== undefined && healthTimeout.toSeconds() > MAX_WAIT.toSeconds()) {
      throw tooLongForSystemsManager("MachineAccess.systemsManager", "healthTimeout", `${healthTimeout}`, `${MAX_WAIT}`);
    }
    return new MachineAccess(healthSeconds, undefined, { profile, roleArn });
  }

  /** Systems Manager with exactly these credentials, whatever provider the step's stack has. @internal */
  public static _withCredentials(credentials: () => AwsCredentials): MachineAccess {
    return new MachineAccess(undefined, undefined, undefined, credentials);
  }

  /** Options for SSH. `undefined` for Systems Manager. @internal */
  public readonly _ssh?: SshAccessOptions;

  /** Value of `healthTimeout` in seconds. @internal */
  public readonly _healthSeconds?: number;

  /** Credentials for Systems Manager. @internal */
  public readonly _aws?: AwsCredentials;

  /** Credentials that are known during synthesis. @internal */
  public readonly _credentials?: () => AwsCredentials;

  private constructor(healthSeconds?: number, ssh?: SshAccessOptions, aws?: AwsCredentials, credentials?: () => AwsCredentials) {
    this._credentials = credentials;
    this._healthSeconds = healthSeconds;
    this._ssh = ssh;
    this._aws = aws;
  }
}
