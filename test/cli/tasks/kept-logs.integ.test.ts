import { STREAM_OF_TASK } from "../../../lib/contracts/stack/task-logs";
import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { loggingPlatform } from "./task-stacks";

const GROUP = "/mesos/prod/applications/web";

let tasks: TaskCluster;

beforeAll(async () => {
  tasks = await TaskCluster.start(loggingPlatform);
});
beforeEach(() => tasks.reset());
afterAll(() => tasks.stop());

function addContainer(agent: string, group = GROUP) {
  const options = [`awslogs-group=${group}`, "awslogs-region=eu-west-1", `tag=${STREAM_OF_TASK}`];
  const task = tasks.services.addTask("/web", agent);
  task.fields = { container: { type: "DOCKER", docker: { parameters: options.map((value) => ({ key: "log-opt", value })) } } };
  return task;
}

test("names the stream only for a task whose agent is gone, and only with a valid group", async () => {
  const { id } = addContainer("gone");
  addContainer("S2").write("here\n");
  addContainer("gone", "two words");

  const { status, stderr } = await tasks.run("logs", "/web");
  expect(status).toBe(1);
  expect(stderr.match(/aws logs .*/g)).toEqual([
    `aws logs tail ${GROUP} --region eu-west-1 --log-stream-names ${id} --since 3653d`,
  ]);
});

test("names the stream of a task that is lost while the command follows it", async () => {
  const task = addContainer("S2").write("here\n");
  const logs = tasks.start("logs", "/web", "--follow");
  await logs.waitForOutput("here");

  task.update("TASK_UNREACHABLE");
  await logs.waitForOutput("aws logs tail");
  expect((await logs.signal()).stderr).toContain(`--log-stream-names ${task.id}`);
});

test("names the group if the masters have forgotten the tasks", async () => {
  expect((await tasks.run("logs", "report")).stderr).toContain("aws logs tail /mesos/prod/jobs/report ");
});
