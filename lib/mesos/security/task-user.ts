import { literal, text } from "../../settings/value-types";
import { AclEntity } from "../acls/acl-entity";
import { MesosAcls } from "../acls/mesos-acls";
import { aclPrincipals, isAllowed } from "../acls/registration";
import { AgentFeature } from "../daemon/daemon-feature";

/** The users of the system and of services have files and permissions that tasks must not get. */
export const TASK_USER = literal(
  text(
    /^(?!(root|daemon|bin|sys|adm|mail|proxy|backup|www-data|nobody|ubuntu|admin|centos|ec2-user|ssm-user|docker|sudo|wheel|disk|shadow|users|zookeeper|marathon|metronome|jenkins|traefik|telegraf)$)[a-z][a-z0-9_-]{0,31}$/,
    "the name of a new user, of at most 32 lowercase letters, digits, and _ -",
    "tasks",
  ),
);

/** Whether the masters launch a framework's tasks as a user. */
export function canRunTasks(acls: MesosAcls, principal: string | undefined, user: string): boolean {
  return isAllowed(acls, { action: "run_tasks", object: "users", principal, name: user });
}

/** Denies root to all frameworks, unless the ACLs already do. Mesos uses the first entry that matches. */
export function withoutRootTasks(acls: MesosAcls = {}): MesosAcls {
  const isOpen = [undefined, ...aclPrincipals(acls)].some((principal) => canRunTasks(acls, principal, "root"));
  const denial = { principals: AclEntity.NONE, users: AclEntity.some("root") };
  return isOpen ? { ...acls, runTasks: [denial, ...(acls.runTasks ?? [])] } : acls;
}

/** Creates the user on agents. Without `switch_user`, tasks would run as root whatever user they name. */
export function taskUserFeature(name: string | undefined): AgentFeature[] {
  const home = "/var/lib/mesos-tasks";
  return name === undefined
    ? []
    : [
        {
          property: "taskUser of the masters",
          flags: { switchUser: true },
          configure: () => ({ users: [{ name, home }], directories: [{ path: home, mode: "0700", owner: name }] }),
        },
      ];
}
