import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { logIn } from "../../support/services/browse";
import { deployed } from "../deployed-stack";

let tasks: TaskCluster;

beforeAll(async () => {
  tasks = await TaskCluster.start(deployed());
});
afterAll(() => tasks.stop());

test("ui serves Marathon's pages until Ctrl-C", async () => {
  tasks.services.intercept = ({ kind }, usual) => (kind === "marathon" ? [200, "the page"] : usual());
  const started = tasks.start("ui", "marathon");
  await started.waitForOutput("until Ctrl-C");
  const browse = await logIn(started.stdout.trim());
  expect((await browse("/ui/")).body).toBe("the page");
  expect((await started.signal()).status).toBe(0);
});
