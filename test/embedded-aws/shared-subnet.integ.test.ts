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

test("an interface can take the address of a load balancer only after its deletion", () => {
  expect(seen).toMatchObject({ interfaceAtBalancer: "InvalidIPAddress.InUse", interfaceAtDeletedBalancer: "created" });
});

test("a load balancer avoids the addresses of a different VPC with the same block", () => {
  expect(seen.inOtherVpc).toBe("10.20.0.249");
});

test("a full subnet refuses a load balancer, and gives it no reserved address", () => {
  const usable = Array.from({ length: 11 }, (_, index) => `10.20.1.${14 - index}`);
  expect(seen.inSmallSubnet).toEqual([...usable, "InsufficientFreeAddressesInSubnet"]);
});
