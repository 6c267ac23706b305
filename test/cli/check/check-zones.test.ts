import { Resolver } from "node:dns/promises";
import { runInThisContext } from "node:vm";
import { AwsCli } from "../../../cli/aws/aws-cli";
import { checkZones } from "../../../cli/commands/check/zone-checks";
import { Stack } from "../../../cli/stacks/stacks";
import { asCommandsRead } from "../../support/reference/examples";
import { published } from "../../traefik/published";

const resolveNs = jest.spyOn(Resolver.prototype, "resolveNs");
const publicHttps = { domainName: "apps.example.shop", hostedZoneId: "Z0123456789ABC" };
const stack = asCommandsRead(published([], { publicHttps }).stack);

const zone = (Name = "example.shop.", PrivateZone = false) => ({
  HostedZone: { Name, Config: { PrivateZone } },
  DelegationSet: { NameServers: ["a.test", "b.test"] },
});

async function check(answer: object, checked: Stack = stack): Promise<string> {
  const aws = { json: () => (answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer)) } as unknown as AwsCli;
  const rows = await checkZones(checked, aws, "here");
  return rows.map(({ isDefinite, result, detail }) => `${isDefinite ? "fault" : result}: ${detail}`).join("\n");
}

// Commands run outside of jest's sandbox, which has its own variables.
const { env } = runInThisContext("process") as NodeJS.Process;
const environment = { ...env };
beforeEach(() => {
  delete env.AWS_ENDPOINT_URL;
  resolveNs.mockClear().mockResolvedValue(["B.test", "a.test"]);
});
afterAll(() => {
  resolveNs.mockRestore();
  delete env.AWS_ENDPOINT_URL;
  Object.assign(env, environment);
});

test.each([
  ["a delegated zone", zone(), /^ok: DNS delegates example.shop to this zone$/],
  ["the domain's own zone", zone("apps.example.shop."), /^ok/],
  ["a missing zone", new Error("(NoSuchHostedZone)"), /^fault: the zone Z0123456789ABC does not exist/],
  ["a private zone", zone(undefined, true), /^fault: .* private/],
  ["a zone that only ends alike", zone("ample.shop."), /^fault: .* does not contain/],
  ["a denied call", new Error("(AccessDenied)"), /^warning: not checked/],
])("judges %s", async (_, answer, expected) => {
  expect(await check(answer)).toMatch(expected);
});

test("accepts a private zone with the user's certificate", async () => {
  const certificateArn = "arn:aws:acm:eu-west-1:123456789012:certificate/1";
  const own = asCommandsRead(published([], { publicHttps: { ...publicHttps, certificateArn } }).stack);
  expect(await check(zone(undefined, true), own)).toMatch(/^ok/);
});

test("checks the zone of each alias, which has no certificateArn", async () => {
  const certificateArn = "arn:aws:acm:eu-west-1:123456789012:certificate/1";
  const aliases = ["example.shop", "www.example.org"].map((domainName) => ({ domainName, hostedZoneId: "ZCOMPANY" }));
  const checked = asCommandsRead(published([], { publicHttps: { ...publicHttps, certificateArn, aliases } }).stack);
  const lines = (await check(zone(), checked)).split("\n").sort();

  expect(lines).toEqual([/^fault: ZCOMPANY .* does not contain/, /^ok/, /^ok/].map((line) => expect.stringMatching(line)));
});

test("tells other name servers, none, and no answer apart", async () => {
  resolveNs.mockResolvedValue(["a.test", "c.test"]);
  expect(await check(zone())).toMatch(/^warning: DNS has the name servers a.test, c.test/);
  resolveNs.mockRejectedValue({ code: "ENOTFOUND" });
  expect(await check(zone())).toMatch(/^warning: DNS has no name servers/);
  resolveNs.mockRejectedValue({ code: "ETIMEOUT" });
  expect(await check(zone())).toMatch(/^not tried/);
});

test("does not ask DNS about the zone of an emulator", async () => {
  env.AWS_ENDPOINT_URL = "an emulator";
  expect(await check(zone())).toMatch(/^not tried/);
  expect(resolveNs).not.toHaveBeenCalled();
});
