import { Duration, OperatingSystem, TraefikDiscoveryProps } from "../../lib";
import { checkPublicHost } from "../../lib/traefik/network/public-hosts";
import { PublicModel } from "../../lib/traefik/network/public-model";
import { checkTraefikSettings, entryPointPorts, entryPointsOf } from "../../lib/traefik/traefik-model";
import { settingsOf } from "../support/formats/unit-file";
import { casesOf, NO_SECRET, SECRET, testValues } from "../support/inputs/edge-cases";
import { MACHINE } from "../support/stacks/one-machine";
import { fragment, traefik } from "./traefik";

const V1 = "1.7.34";
const V2 = "2.11.2";
const https = { certificate: SECRET, privateKey: SECRET };
const publicHttps = { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABC" };
const EVERYTHING = { https, publicHttps, tcpPorts: [10_000, 5432, 6379] };

const { accepts, rejects } = casesOf(traefik);

testValues("apiPort with publicHttps", (apiPort) => traefik(V2, { publicHttps, apiPort }), {
  valid: [65_533],
  invalid: [65_534],
});
testValues("idleTimeout", (seconds) => traefik(V2, { publicHttps: { ...publicHttps, idleTimeout: Duration.seconds(seconds) } }), {
  valid: [1, 4000],
  invalid: [4001],
});
testValues("variables", (name) => traefik(V2, { environment: { [name]: "a" } }), {
  valid: ["MY_SSL_CERT_DIR", "SSL_CERT_DIRS", "MY_TRAEFIK_LOG"],
  invalid: ["SSL_CERT_DIR"],
});

rejects("a wrong apiPort", V1, { apiPort: 0 });
rejects("a wrong httpPort", V1, { httpPort: 0 });
rejects("a wrong port for HTTPS", V1, { https: { ...https, port: 0 } });
rejects("a certificate that is no Secret", V1, { https: { ...https, certificate: NO_SECRET } });
rejects("a key that is no Secret", V1, { https: { ...https, privateKey: NO_SECRET } });
rejects("an access log on an old Traefik", "1.3.8", { accessLog: true });
rejects("a hardened cluster with an old Traefik", "1.3.8", {}, { authority: SECRET });
rejects("publicHttps on Traefik 1", V1, { publicHttps });
rejects("tcpPorts on Traefik 1", V1, { tcpPorts: [5432] });
rejects("a wrong TCP port", V2, { tcpPorts: [5432, 0] });
rejects("a repeated TCP port", V2, { tcpPorts: [5432, 5432] });
rejects("a variable that Traefik 2 ignores", V2, { environment: { TRAEFIK_LOG: "true" } });
rejects("a wrong public domain", V2, { publicHttps: { ...publicHttps, domainName: "a b" } });
rejects("a public domain inside a private one", V2, { publicHttps, domain: "apps.example.com" });
rejects("an idle timeout with a fraction", V2, { publicHttps: { ...publicHttps, idleTimeout: Duration.seconds(1.5) } });
casesOf(checkTraefikSettings).rejects("several mistakes at once", "Stack/Traefik", {
  extraFlags: { "a b": "1" },
  limits: { nofile: -1 },
});

accepts("any variable of Traefik 1", V1, { environment: { TRAEFIK_LOG: "true" } });

test("a public host must match the certificate, unless the user has made it", () => {
  const model = traefik(V2, { publicHttps }).publicHttps as PublicModel;
  const problem = (host: string, certificateArn?: string) => checkPublicHost({ ...model, certificateArn }, host, "the host");

  expect(problem("apps.example.com")).toBeUndefined();
  expect(problem("shop.apps.example.com")).toBeUndefined();
  expect(problem("www.shop.apps.example.com", "arn")).toBeUndefined();
  expect(problem("www.shop.apps.example.com")).toMatchSnapshot();
});

test("labels can use the library's entry points and the user's", () => {
  const extraFlags = { "entryPoints.admin.address": ":9000", "entryPoints.admin.http2.maxConcurrentStreams": "9" };

  expect(entryPointsOf(traefik(V2))).toEqual(["http", "traefik"]);
  expect(entryPointsOf(traefik(V2, { ...EVERYTHING, extraFlags }))).toEqual([
    "http",
    "https",
    "public",
    "traefik",
    "tcp5432",
    "tcp6379",
    "tcp10000",
    "admin",
  ]);
  expect(entryPointPorts(traefik(V2, EVERYTHING))).toEqual([80, 443]);
});

test("claims all ports, checks both processes, and starts them after the CA's file exists", () => {
  const { ports = [], health, secretFiles } = fragment(traefik(V2, EVERYTHING, { authority: SECRET }));

  expect(ports.map(({ port, what }) => `${port}: ${what}`)).toMatchSnapshot();
  expect(health).toMatchObject([
    { kind: "port", service: "traefik", host: MACHINE.privateIp, port: 80 },
    { service: "traefik-public", url: "http://10.20.0.5:8090", path: "/ping" },
  ]);
  expect(secretFiles?.map(({ before }) => before)).toContainEqual(expect.arrayContaining(["traefik", "traefik-public"]));
});

test.each<[string, Partial<TraefikDiscoveryProps>, OperatingSystem, string]>([
  ["port 1024", { apiPort: 1023 }, OperatingSystem.UBUNTU_16_04, ""],
  ["port 1023", { apiPort: 1022 }, OperatingSystem.DEBIAN_12, "CAP_NET_BIND_SERVICE"],
  ["an old systemd", {}, OperatingSystem.CENTOS_7, "CAP_NET_BIND_SERVICE"],
])("the public process gets only the capability that it needs with %s", (_, props, os, capability) => {
  const { units = [] } = fragment(traefik(V2, { publicHttps, ...props }), os);
  const [{ content }] = units.filter(({ name }) => name === "traefik-public.service");

  expect(settingsOf(content, "Service", "CapabilityBoundingSet")).toEqual([capability]);
});
