import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";

/** An application's `dependencies` open ports, so users try the same with a job. The check of types would not name the fix. */
export function refuseApplications(path: string, dependencies: unknown): void {
  const application = [dependencies].flat().find((each) => Construct.isConstruct(each) && "applicationId" in each);
  if (application !== undefined) {
    throw new ConfigurationError(path, {
      what: "dependencies of a job must be jobs, not applications",
      got: application,
      fix:
        "move it to dependsOn as application.ready, and open the port of its route to the job's pool, as in " +
        'traefik.connections.allowFrom(agents, Port.tcp(5432), "jobs to the database")',
    });
  }
}
