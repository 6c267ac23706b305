import { createServer, IncomingMessage, Server, ServerResponse } from "http";
import { AddressInfo } from "net";
import gte from "semver/functions/gte";
import { refusal, Reply, schemaErrors } from "../../support/formats/tolerant-json";
import { dependenciesOf, DependencyActors } from "./dependency-actors";
import { FakeElection } from "./fake-election";
import { brokenJobRules, brokenScheduleRules } from "./job-rules";
import { jobSchema, scheduleSchema } from "./job-schema";

type Json = Record<string, unknown>;

interface StoredJob {
  readonly definition: Json;
  schedules: Json[];
}

/** Sees each request first. If it returns true, it has handled the request. Otherwise, the fake responds as usual. */
export type RequestHook = (method: string, path: string, response: ServerResponse, request: IncomingMessage) => boolean;

/** A fake of Metronome's API for jobs and schedules. It checks every request against the documentation of its version. */
export class FakeMetronome {
  public readonly jobs = new Map<string, StoredJob>();
  /** The method and the path of each request for a change. */
  public readonly writes: string[] = [];
  /** The ways in which requests violated Metronome's documented API. */
  public readonly violations: string[] = [];
  /** How many attempts to delete a job fail because it is still running. Runs overlap, so they end only if nothing starts new ones. */
  public activeRuns = 0;
  public hook?: RequestHook;
  public actors = new DependencyActors();
  /** How often the leader has changed. */
  public elections = 0;
  public readonly election = new FakeElection(() => {
    this.elections += 1;
    this.actors = new DependencyActors([...this.jobs.values()].map(({ definition }) => definition));
  });
  private readonly server: Server;

  public constructor(public readonly version: string) {
    this.server = createServer((request, response) => this.answer(request, response));
  }

  /** Starts the server, and returns its URL. */
  public async listen(): Promise<string> {
    await this.election.listen();
    await new Promise<void>((resolve) => this.server.listen(0, "127.0.0.1", resolve));
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  public async close(): Promise<void> {
    this.election.close();
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }

  private answer(request: IncomingMessage, response: ServerResponse): void {
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer) => chunks.push(chunk));
    request.on("end", () => {
      const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
      const method = request.method ?? "";
      const text = Buffer.concat(chunks).toString("utf8");
      if (method !== "GET") {
        this.writes.push(`${method} ${pathname}`);
      }
      if (this.hook?.(method, pathname, response, request) === true) {
        return;
      }
      // The fake answers as a follower, which forwards a missing body as an empty one. The leader then parses it by its type.
      const [status, body] =
        text === "" && request.headers["content-type"] === "application/json"
          ? [400, { message: "Invalid Json: No content to map due to end-of-input" }]
          : this.reply(method, pathname, searchParams, text === "" ? {} : (JSON.parse(text) as Json));
      response.writeHead(status, { "content-type": "application/json" }).end(body === undefined ? "" : JSON.stringify(body));
    });
  }

  /** Handles a request without HTTP. */
  public reply(method: string, path: string, query: URLSearchParams, body: Json): Reply {
    if (typeof body === "string") {
      return [400, { message: "Invalid Json" }];
    }
    if (method === "GET" && path === "/info") {
      return [200, { version: this.version, config: { "metronome.zk.url": JSON.stringify(this.election.url) } }];
    }
    if (method === "POST" && path === "/v0/scheduled-jobs") {
      return this.createScheduledJob(body);
    }
    const [, id, schedule] = /^\/v1\/jobs(?:\/([^/]+))?(?:\/schedules(?:\/([^/]+))?)?$/.exec(path) ?? [];
    const ofSchedules = path.includes("/schedules");
    if (method === "GET" && path === "/v1/jobs") {
      return [200, [...this.jobs.values()].map((job) => this.jobResponse(job))];
    }
    if (id === undefined) {
      return method === "POST" && path === "/v1/jobs" ? this.createJob(body) : [404, { message: `no ${path}` }];
    }
    const job = this.jobs.get(id);
    if (job === undefined) {
      return [404, { message: `Job '${id}' does not exist` }];
    }
    if (ofSchedules) {
      const reply = this.changeSchedules(job, method, schedule, body);
      if (reply[0] < 400) {
        this.actors.updated(job.definition);
      }
      return reply;
    }
    switch (method) {
      case "GET":
        return [200, this.jobResponse(job)];
      case "PUT":
        return this.refusalOf("job", body) ?? this.updateJob(job, { ...body, id });
      case "DELETE":
        return this.deleteJob(id, query);
      default:
        return [405, {}];
    }
  }

  private createJob(body: Json): Reply {
    const id = body.id as string;
    if (this.jobs.has(id)) {
      return [409, { message: "Job with this id already exists" }];
    }
    const refused = this.refusalOf("job", body);
    if (refused === undefined) {
      this.jobs.set(id, { definition: body, schedules: [] });
      this.actors.created(body);
    }
    return refused ?? [201, body];
  }

  private createScheduledJob({ schedules: list = [], ...job }: Json): Reply {
    const schedules = list as Json[];
    const errors = [
      ...schedules.flatMap((schedule) => brokenScheduleRules(schedule as never)),
      ...(schedules.length > 1 ? [`/schedules: has size ${schedules.length}, expected 1 or less`] : []),
      ...(schedules.length > 0 && dependenciesOf(job).length > 0
        ? ["/: Jobs may not have both dependencies and schedules specified"]
        : []),
    ];
    const reply = errors.length > 0 ? refusal(errors) : this.createJob(job);
    if (reply[0] === 201) {
      this.jobs.set(job.id as string, { definition: job, schedules });
    }
    return reply;
  }

  private updateJob(job: StoredJob, body: Json): Reply {
    this.jobs.set(body.id as string, { definition: body, schedules: job.schedules });
    this.actors.updated(body);
    return [200, body];
  }

  private deleteJob(id: string, query: URLSearchParams): Reply {
    const job = this.jobs.get(id) as StoredJob;
    if (this.activeRuns > 0 && query.get("stopCurrentJobRuns") !== "true") {
      this.activeRuns -= job.schedules.length + dependenciesOf(job.definition).length === 0 ? 1 : 0;
      return [409, { message: "There are active job runs. Override with stopCurrentJobRuns=true" }];
    }
    const children = [...this.jobs]
      .filter(([, { definition }]) => dependenciesOf(definition).includes(id))
      .map(([child]) => child);
    if (children.length > 0) {
      return [409, { message: `There are jobs with a dependency on ${id}. children=[${children.join(", ")}]` }];
    }
    this.jobs.delete(id);
    // The response has the whole job, including its secrets.
    return [200, this.jobResponse(job)];
  }

  private changeSchedules(job: StoredJob, method: string, id: string | undefined, body: Json): Reply {
    const others = job.schedules.filter((schedule) => schedule.id !== (id ?? body.id));
    if (method === "DELETE") {
      const countBefore = job.schedules.length;
      job.schedules = others;
      // A successful response has no body.
      return others.length < countBefore ? [200, undefined] : [404, { message: "Schedule not found" }];
    }
    const refused = this.refusalOf("schedule", body);
    if (refused !== undefined) {
      return refused;
    }
    if (method === "POST" && job.schedules.length > 0) {
      return [500, { requestPath: `/v1/jobs/${job.definition.id}/schedules` }];
    }
    job.schedules = [body, ...others];
    return [method === "POST" ? 201 : 200, body];
  }

  /** The error response for an invalid definition. It also records the violations of the documented API. */
  private refusalOf(kind: "job" | "schedule", body: Json): Reply | undefined {
    const schema = kind === "job" ? jobSchema : scheduleSchema;
    this.violations.push(...schemaErrors(body, schema(this.version)));
    const errors = schemaErrors(body, schema(this.version, true));
    if (errors.length === 0) {
      errors.push(
        ...(kind === "job"
          ? [...brokenJobRules(body as never), ...this.dependencyErrors(body)]
          : brokenScheduleRules(body as never)),
      );
    }
    return errors.length === 0 ? undefined : refusal(errors);
  }

  private dependencyErrors(job: Json): string[] {
    const unknown = dependenciesOf(job).filter((id) => !this.jobs.has(id));
    if (unknown.length > 0) {
      return [`/: Dependencies contain unknown jobs. unknown=[${unknown.join(", ")}]`];
    }
    const reachesJob = (id: string): boolean => id === job.id || dependenciesOf(this.jobs.get(id)?.definition).some(reachesJob);
    return dependenciesOf(job).some(reachesJob) ? ["/: Dependencies have a cycle."] : [];
  }

  /** The job as Metronome returns it: with defaults, and with its schedules. */
  private jobResponse({ definition, schedules }: StoredJob): Json {
    const run = definition.run as Json;
    const list = (value: unknown) => (value as Json[] | undefined) ?? [];
    const isNew = gte(this.version, "0.6.10");
    const withCurrentOperator = (constraint: Json) => ({
      ...constraint,
      ...(isNew && constraint.operator === "EQ" ? { operator: "IS" } : {}),
    });
    return {
      labels: {},
      ...(gte(this.version, "0.6.70") ? { dependencies: [] } : {}),
      ...definition,
      run: {
        env: {},
        maxLaunchDelay: 3600,
        restart: { policy: "NEVER" },
        ...(isNew ? { gpus: 0, secrets: {} } : {}),
        ...(gte(this.version, "0.6.42") ? { networks: [] } : {}),
        ...run,
        artifacts: list(run.artifacts).map((one) => ({ extract: true, executable: false, cache: false, ...one })),
        volumes: list(run.volumes),
        placement: { constraints: list((run.placement as Json | undefined)?.constraints).map(withCurrentOperator) },
        ...(run.docker === undefined
          ? {}
          : { docker: { privileged: false, parameters: [], forcePullImage: false, ...(run.docker as Json) } }),
        ...(run.ucr === undefined
          ? {}
          : {
              ucr: {
                privileged: false,
                ...(run.ucr as Json),
                image: { kind: "docker", forcePull: false, ...((run.ucr as Json).image as Json) },
              },
            }),
      },
      schedules: schedules.map((one) => ({ ...one, nextRunAt: "2030-01-01T00:00:00Z" })),
    };
  }
}
