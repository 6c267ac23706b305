import { expectToPass } from "./run-check";

test.each(["eslint .", "oxlint", "prettier --check . '!.work'", "scripts/lint-python"])("%s finds nothing", (command) => {
  expectToPass(command);
});
