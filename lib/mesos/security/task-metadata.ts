/** Whether tasks can reach the instance metadata service, which has the credentials of the machine's role and the user data. */
export enum TaskMetadata {
  /** A firewall on each machine rejects connections from tasks. Root and Telegraf keep their access. */
  BLOCKED = "blocked",
  /** Tasks can use the machine's role, which can read the agents' secrets. If you set it, it also applies to containers behind bridges. */
  ALLOWED = "allowed",
}
