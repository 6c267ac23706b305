import { Construct } from "constructs";
import { hostnamePrefixOf } from "../../lib/network/dns/host-names";

test.each([
  ["Masters", "masters"],
  ["Agents_SSD 2", "agents-ssd-2"],
  ["--a--", "a"],
  ["Agents (Über)", "agents-ber"],
])("the default prefix of host names for %j is %s", (id, expected) => {
  expect(hostnamePrefixOf(new Construct(undefined as unknown as Construct, id))).toBe(expected);
});
