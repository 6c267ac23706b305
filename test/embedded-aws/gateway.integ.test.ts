import { savedDirectory } from "../support/inputs/user-files";
import { runCloudScript } from "./cloud-script";

const DIGEST = "1".repeat(64);
const MANIFEST_TYPE = "application/vnd.oci.image.index.v1+json";

let seen: Record<string, object>;

beforeAll(() => {
  const image = { digest: `sha256:${DIGEST}`, annotations: { "org.opencontainers.image.ref.name": "team/shop:1.4" } };
  const layout = savedDirectory({
    "index.json": JSON.stringify({ manifests: [image] }),
    [`blobs/sha256/${DIGEST}`]: JSON.stringify({ mediaType: MANIFEST_TYPE }),
  });
  seen = runCloudScript("gateway-client.py", layout);
}, 180_000);

test("a machine assumes a role that trusts it, and uses S3 with that role", () => {
  expect(seen.session).toMatchObject({ arn: "arn:aws:sts::123456789012:assumed-role/shop/i-1", object: "hello" });
});

test.each([
  "a different external ID",
  "no external ID",
  "a different pool",
  "a Deny",
  "an unknown condition",
  "a missing role",
  "the credentials of a task",
])("AssumeRole is denied with %s", (reason) => {
  expect(seen.refusals).toMatchObject({ [reason]: "AccessDenied" });
});

test("refuses a chained session of two hours, and a key that it has not issued", () => {
  expect(seen.session).toMatchObject({ twoHours: "ValidationError", foreignKey: "403" });
});

test("STS, S3, and CloudWatch Logs refuse expired credentials", () => {
  expect(seen.expiry).toEqual(Array(3).fill("ExpiredToken"));
});

test("an outage affects only its own service", () => {
  expect(seen.outages).toEqual(["503", "no answer", "ok"]);
});

test("ECR serves the images of the layout, and needs a login", () => {
  expect(seen.pulls).toEqual([401, MANIFEST_TYPE, 404]);
});
