import { namesOf } from "../../cluster/names";
import { Failure } from "../../failure";
import { shortList } from "../../terminal/formats";
import { Reports } from "./machine-secrets";

/** Changed secrets other than certificates and their keys, by what the change costs. */
export interface ChangedPasswords {
  readonly all: readonly string[];
  /** The passwords that servers share with their clients. A server accepts only one value, so all must restart together. */
  readonly shared: readonly string[];
  /** The passwords that the ACLs of znodes depend on. */
  readonly digests: readonly string[];
}

export function changedPasswords(reports: Reports): ChangedPasswords {
  const uses = [...reports.values()]
    .flatMap(({ files }) => files.flatMap(({ path, secrets }) => secrets.map((secret) => ({ ...secret, path }))))
    .filter(({ kind }) => kind !== "pem");
  const all = [...new Set(uses.filter(({ changed }) => changed).map(({ name }) => name))];
  const usesOf = (name: string) => uses.filter((use) => use.name === name);
  const digests = all.filter((name) => usesOf(name).some(({ kind, changed }) => changed && /^(zk|marathonZk)/.test(kind ?? "")));
  const isShared = (name: string) =>
    digests.includes(name) ||
    usesOf(name).some(({ kind }) => kind === "jaas") ||
    new Set(usesOf(name).map(({ path }) => path)).size > 1;
  return { all, shared: all.filter(isShared), digests };
}

/** Throws an error if the new values would kill tasks, or lock a service out of its znodes. */
export function checkChanges(reports: Reports, aclsChanged: boolean): void {
  const { digests } = changedPasswords(reports);
  if (digests.length > 0 && !aclsChanged) {
    throw new Failure(
      `the new value of ${shortList(digests)} would lock its service out of its znodes`,
      [
        "restore the previous value, or take these steps:",
        "  1. Stop the service on all its machines. Tasks keep running.",
        "  2. In zkCli.sh, run `addauth digest USER:PASSWORD` with the previous password, and again with the new one.",
        "  3. Run `setAcl -R /mesos world:anyone:r,auth::cdrwa` for masters, or `setAcl -R /marathon auth::cdrwa` with a framework's path.",
        "  4. Run this command with --acls-changed, which starts the service.",
        "  5. In a new zkCli.sh, repeat steps 2 and 3 with only the new password.",
      ].join("\n"),
    );
  }
  const distrusting = [...reports].filter(([, { files }]) =>
    files.some(({ path, disjoint }) => disjoint && /^\/etc\/mesos\/tls\/.*\/authority\.pem$/.test(path)),
  );
  if (distrusting.length > 0) {
    throw new Failure(
      `the stored CA has no certificate that ${namesOf(distrusting.map(([machine]) => machine))} trust, so their tasks would end`,
      "restore its previous value and key, and replace a hardened cluster's CA with --authority. To accept an outage, reboot all machines",
    );
  }
}
