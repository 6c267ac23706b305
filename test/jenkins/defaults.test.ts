import { secretsOf } from "../../cli/secrets/generated";
import { JenkinsMesos, JenkinsMesosProps, JenkinsTls, MachineCertificates, MesosMastersProps, MesosTls } from "../../lib";
import { composed, HARDENED, OPEN, printedAtUpgrade } from "../marathon/default-clusters";
import { Synthesized } from "../support/cluster";
import { ADMINISTRATOR } from "./jenkinses";

function jenkinsIn(ofMasters: Partial<MesosMastersProps>, props: Partial<JenkinsMesosProps> = {}) {
  const { stack, masters } = composed({ masters: ofMasters });
  new JenkinsMesos(stack, "TeamBuilds", { masters, ...props });
  return stack;
}

test("a hardened cluster generates the administrator's password, and names it after the construct", () => {
  const secrets = secretsOf(Synthesized.of(jenkinsIn({ cluster: "ci" }, { frameworkName: "renamed" })).json);
  expect([...secrets.keys()]).toContain("/mesos/ci/frameworks/team-builds/administrator");
});

test("an open cluster requires an administrator", () => {
  expect(() => jenkinsIn(OPEN)).toThrow(/^\[test\/TeamBuilds\] administrator is required.*Secret\.fromParameter/);
});

test.each<[string, Partial<MesosMastersProps>, JenkinsTls | undefined, boolean]>([
  ["hardened masters", HARDENED, undefined, true],
  ["open masters with tls", { ...OPEN, tls: MesosTls.mutual(MachineCertificates.fromParameters("/tls")) }, undefined, true],
  ["the opt-out", HARDENED, JenkinsTls.none(), false],
  ["its own choice of TLS", HARDENED, JenkinsTls.fromCluster(), false],
  ["open masters", OPEN, undefined, false],
  ["masters that used to be open", {}, undefined, false],
])("with %s, the first plan of a stack from 0.6.0 stops only if Jenkins would change its address", (_, masters, tls, stops) => {
  const printed = printedAtUpgrade(jenkinsIn(masters, { administrator: ADMINISTRATOR, tls }));
  expect(printed.TeamBuilds).toEqual(stops ? ["tls: JenkinsTls.none()"] : undefined);
});
