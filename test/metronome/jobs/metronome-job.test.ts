import { DockerEngine, Duration, MetronomeConstraint, MetronomeJob, Secret } from "../../../lib";
import { Synthesized } from "../../support/cluster";
import { removalsOf } from "../../support/steps/run-step";
import { withMetronome } from "../metronomes";
import { job, metronomeWithAccess, Options, VEGETA } from "./jobs";

const secret = Secret.fromParameter("/metronome/tls");
const STEP = "Job/Job/values/Resource";

test("shows the definition and the schedule in the plan", () => {
  const { triggers } = Synthesized.of(job().stack).resource("null_resource", STEP);
  expect(triggers).toMatchObject({
    id: "vegeta",
    cmd: VEGETA.cmd,
    mem: "32",
    maxLaunchDelay: "300",
    schedule: expect.stringContaining('"cron":"*/5 * * * *"'),
  });
});

test("adds its removal to the Metronome service", () => {
  expect(Object.keys(removalsOf(job().stack, "Metronome/Told/Resource"))).toEqual(["job vegeta"]);
  expect(removalsOf(metronomeWithAccess().stack, "Metronome/Told/Resource")).toEqual({});
});

test("deploys after its dependencies", () => {
  const { stack, metronome, job: first } = job();
  const other = MetronomeJob.fromMetronomeJobAttributes(stack, "Other", { jobId: "other" });
  new MetronomeJob(stack, "Second", { metronome, id: "second", cmd: "run-it", dependencies: [first, other] });
  const { triggers, depends_on: after } = Synthesized.of(stack).resource("null_resource", "Second/Job/values/Resource");
  expect(triggers).toMatchObject({ dependencies: '[{"id":"vegeta"},{"id":"other"}]' });
  expect(after).toContainEqual(expect.stringMatching(/^null_resource\.Job_values_/));
});

test("uses the certificate of a Metronome service with TLS", () => {
  const { stack } = job(VEGETA, undefined, { tls: { certificate: secret, privateKey: secret } });
  const [script] = Object.values(removalsOf(stack, "Metronome/Told/Resource"));
  expect(script).toContain('"certificate":"/etc/metronome/tls/certificate.pem"');
  expect(script).toContain("https://master-1.mesos.example.internal:9942");
});

test("rejects a Metronome service without access, and duplicate IDs", () => {
  const { stack, metronome } = withMetronome();
  expect(() => new MetronomeJob(stack, "Job", { metronome, ...VEGETA })).toThrow(
    /cannot deploy to test\/Metronome without `access`/,
  );
  const made = job();
  expect(() => new MetronomeJob(made.stack, "Again", { metronome: made.metronome, ...VEGETA })).toThrow(
    "the job vegeta is already set by test/Job",
  );
});

test("rejects a timeout of less than a second", () => {
  expect(() => job({ ...VEGETA, timeout: Duration.milliseconds(400) })).toThrow(
    "[test/Job] timeout must be a Duration of whole seconds, at least 1, got",
  );
});

test("checks the agent pools", () => {
  const checked = (options: Options, props: object) => {
    const made = job(options);
    made.pool("Pool", props);
    return () => Synthesized.of(made.stack);
  };
  const inDocker = { id: "a", docker: { image: "debian" } };
  expect(checked(inDocker, {})).toThrow(/the job a requires an agent pool with the Docker engine/);
  expect(checked(inDocker, { docker: DockerEngine.distribution() })).not.toThrow();
  const onRack = { ...VEGETA, constraints: [MetronomeConstraint.is("rack", "a"), MetronomeConstraint.unlike("zone", "b")] };
  expect(checked(onRack, {})).toThrow(/constraints of the job vegeta must use attributes of an agent pool, got "rack"/);
  expect(checked(onRack, { attributes: { rack: "a" } })).not.toThrow();
});
