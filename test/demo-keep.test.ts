import { deploymentCommands } from "../scripts/demo-app/keep";

test.each([
  [["prod"], ["diff", "deploy"]],
  [
    ["shared", "prod"],
    ["diff shared", "diff prod", "deploy '*'"],
  ],
])("for the stacks %j, scripts/demo --keep advises %j", (stacks, commands) => {
  expect(deploymentCommands(stacks)).toEqual(commands);
});
