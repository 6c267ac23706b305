import { runInThisContext } from "vm";
import { confirm } from "../../cli/terminal/confirm";

/** The library runs outside of jest's sandbox, which has its own `process`. */
const { stdin, env } = runInThisContext("process") as NodeJS.Process;
const [{ isTTY }, { CI = "" }] = [stdin, env];

afterAll(() => {
  Object.assign(stdin, { isTTY });
  env.CI = CI;
});

test("a pipeline that gives its job a terminal gets no question", async () => {
  Object.assign(stdin, { isTTY: true });
  env.CI = "true";
  await expect(confirm("plan", false, () => undefined)).rejects.toThrow(/variable CI .*; add --yes/);
  await expect(confirm("plan", true, () => undefined)).resolves.toBeUndefined();
}, 30_000);

test("a signal ends the question without an agreement", async () => {
  Object.assign(stdin, { isTTY: true });
  env.CI = "";
  await expect(confirm("plan", false, () => undefined, AbortSignal.abort())).rejects.toThrow('answer "yes" to start');
}, 30_000);
