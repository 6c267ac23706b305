import { temporaryFolder } from "../support/tools";
import { runCloudScript } from "./cloud-script";

const folder = temporaryFolder();
let seen: Record<string, unknown>;

beforeAll(() => {
  seen = runCloudScript("shared-subnet.py", folder);
}, 180_000);

test("load balancers and the machines of a group get different addresses, in either order", () => {
  expect(seen).toMatchObject({
    earlierBalancer: "10.20.0.254",
    machines: ["10.20.0.253", "10.20.0.252"],
    laterBalancer: "10.20.0.251",
  });
});

test("an interface cannot take the address of a load balancer", () => {
  expect(seen.interfaceAtBalancer).toBe("InvalidIPAddress.InUse");
});
