import { getOrCreate, groupsOf, largestFirst } from "../../../../collections";
import { InventoryMachine, SshLogin } from "../../inventory";
import { call, Code, Name, OptionalSetting } from "../code/code";
import { Notes, someOf } from "../notes";
import { Draft } from "./settings";

interface Login {
  readonly access: Name;
  readonly hostnames: string[];
  /** By host name. */
  readonly hostKeys: Record<string, string>;
  readonly setting: OptionalSetting;
}

/** Turns SSH logins into `MachineAccess`. Hosts with the same login share one constant, and one list of keys. */
export class Logins {
  private readonly logins = new Map<string, Login>();

  public constructor(private readonly draft: Draft) {}

  public access(subject: string, machines: readonly InventoryMachine[], nameOf: (machine: InventoryMachine) => string): Name {
    const ssh = sharedLogin(this.draft.notes, subject, machines);
    const login = getOrCreate(this.logins, loginKey(ssh), () => this.create(ssh));
    login.hostnames.push(...machines.map(nameOf));
    for (const machine of machines.filter((each) => each.ssh.hostKeys.length > 0)) {
      login.hostKeys[nameOf(machine)] = machine.ssh.hostKeys.join("\n");
    }
    return login.access;
  }

  /** The user must decide to do without verification, so this stops the first plan. Call it after the library has judged the keys. */
  public noteUnverified(): void {
    for (const login of this.logins.values()) {
      const unverified = unverifiedHosts(login);
      const { refusal } = login.setting;
      const cause = refusal === undefined ? "the command found none in /etc/ssh" : `the library refuses them: ${refusal}`;
      if (unverified.length > 0) {
        const text = `Terraform would not verify the host keys of ${someOf(unverified)}, because ${cause}. Complete \`access\` in main.ts and remove its \`strictHostKeyChecking: false\`, or accept that an attacker in the network can pose as these hosts.`;
        this.draft.notes.add("first", "the SSH login", text);
      }
    }
  }

  private create(ssh: SshLogin): Login {
    const { program, notes } = this.draft;
    const hostKeys = {};
    const keys = { hostnames: [], hostKeys, setting: new OptionalSetting(program.list("hostKeys", hostKeys)) };
    const options = {
      user: ssh.user,
      port: ssh.port === 22 ? undefined : ssh.port,
      privateKeyPath: ssh.privateKeyPath,
      hostKeys: keys.setting,
      // Further hosts can join the login, and a trial can drop the keys.
      get strictHostKeyChecking(): false | undefined {
        return unverifiedHosts(keys).length > 0 ? false : undefined;
      },
      bastion: bastionOf(notes, ssh),
    };
    return { ...keys, access: program.constant("hosts", "the SSH login", "access", call("MachineAccess.ssh", options)) };
  }
}

function unverifiedHosts({ hostnames, hostKeys, setting }: Omit<Login, "access">): string[] {
  return hostnames.filter((hostname) => setting.refusal !== undefined || !Object.hasOwn(hostKeys, hostname));
}

/** The parts of a login that all machines of one `ExistingHosts` share. */
export function loginKey({ user, port, privateKeyPath, proxyJump }: SshLogin): string {
  return JSON.stringify([user, port, privateKeyPath, proxyJump]);
}

/** Chooses one login for some machines, and reports those that the command reached in a different way. */
function sharedLogin(notes: Notes, subject: string, machines: readonly InventoryMachine[]): SshLogin {
  const logins = largestFirst(groupsOf(machines, ({ ssh }) => loginKey(ssh))).map(([{ ssh }]) => ssh);
  // A jump host usually reaches all machines, including itself.
  const shared = logins.find(({ proxyJump }) => proxyJump !== undefined) ?? logins[0];
  const names = (test: (machine: InventoryMachine) => boolean) => someOf(machines.filter(test).map(({ hostname }) => hostname));
  const others = names(({ ssh }) => loginKey(ssh) !== loginKey(shared));
  if (others !== "") {
    notes.add(
      "change",
      subject,
      `Terraform uses one SSH login for them, and the command used a different one for ${others}. Check \`access\` in main.ts.`,
    );
  }
  const elsewhere = names(({ ssh, addresses }) => /^[\d.]+$/.test(ssh.host) && !addresses.includes(ssh.host));
  if (elsewhere !== "" && shared.proxyJump === undefined) {
    const text = `Terraform connects to the addresses in hosts.ts, but SSH reached ${elsewhere} at different ones. Deploy from inside the network, or set \`bastion\`.`;
    notes.add("change", subject, text);
  }
  return shared;
}

function bastionOf(notes: Notes, { proxyJump, proxyHostKeys = [] }: SshLogin): Code {
  if (proxyJump === undefined) {
    return undefined;
  }
  const [, user, host, port = "22"] = /^(?:([^@,]+)@)?([^:,]+)(?::(\d+))?$/.exec(proxyJump) ?? [];
  if (host === undefined) {
    const text = `Terraform supports one jump host, and SSH used ${proxyJump}. Set \`bastion\` in main.ts, or deploy from inside the network.`;
    notes.add("first", "the SSH login", text);
    return undefined;
  }
  return { host, user, port: port === "22" ? undefined : Number(port), hostKey: proxyHostKeys.join("\n") || undefined };
}
