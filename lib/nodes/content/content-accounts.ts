import { ErrorDetails } from "../../core/errors";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { usesApt } from "../../machine/software/repository-files";

/** Accounts of every installation that exist only as a user, or only as a group. */
const DEBIAN = {
  users: "_apt nobody sshd sync",
  groups:
    "adm audio cdrom dialout dip disk fax floppy kmem nogroup operator plugdev sasl shadow src staff sudo tape tty users utmp video voice",
};
const RED_HAT = {
  users: "halt operator shutdown sync",
  groups: "audio cdrom dialout disk floppy kmem lock man mem sys tape tty users utmp video wheel",
};

/** Machines give each file the group with the name of its owner, and create each user together with such a group. */
export function accountClashes(os: OperatingSystem, content: MachineFragment): ErrorDetails[] {
  const { files = [], directories = [], downloads = [], volumes = [], users = [] } = content;
  const accounts = usesApt(os) ? DEBIAN : RED_HAT;
  const [onlyUsers, onlyGroups] = [accounts.users.split(" "), accounts.groups.split(" ")];
  const places: ReadonlyArray<{ readonly path: string; readonly owner?: string }> = [
    ...files,
    ...directories,
    ...downloads,
    ...volumes.map(({ mountPoint, owner }) => ({ path: mountPoint, owner })),
  ];
  return [
    ...places
      .filter(({ owner = "root" }) => onlyUsers.includes(owner) || onlyGroups.includes(owner))
      .map(({ path, owner }) => ({
        what: `the owner of ${path} must be a user with a group of the same name, but ${os.toString()} has only one of the two`,
        got: owner,
        fix: "add a new name to users, and make that the owner",
      })),
    ...users
      .filter(({ name }) => onlyGroups.includes(name))
      .map(({ name }) => ({
        what: `users must not have the name of a group of ${os.toString()}`,
        got: name,
        fix: "use a different name",
      })),
  ];
}
