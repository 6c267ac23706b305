import { temporaryFolder } from "../support/tools";
import { runCloudScript } from "./cloud-script";

const folder = temporaryFolder();

test("a command keeps its output and its status if systemd reloads before it starts", () => {
  expect(runCloudScript("run-command.py", folder)).toEqual({
    Status: "Failed",
    ResponseCode: 3,
    StandardOutputContent: "result\n",
    StandardErrorContent: "problem\nfailed to run commands: exit status 3",
  });
}, 180_000);
