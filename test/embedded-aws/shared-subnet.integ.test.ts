import { join } from "path";
import { PROJECT } from "../../scripts/embedded-aws/folders";
import { pythonWithMoto } from "../../scripts/embedded-aws/python";
import { output, temporaryFolder } from "../support/tools";

const home = temporaryFolder();
let seen: Record<string, unknown>;

beforeAll(() => {
  const env = {
    PATH: process.env.PATH,
    HOME: home,
    PYTHONPATH: ["aws", "cloud", "machines"].map((each) => join(PROJECT, "emulator", each)).join(":"),
  };
  seen = JSON.parse(output(pythonWithMoto(), ["-B", join(__dirname, "shared-subnet.py")], { env }));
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
