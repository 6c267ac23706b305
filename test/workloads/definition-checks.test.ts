import { join } from "path";
import { TerraformVariable } from "cdktf";
import { JenkinsMesos, MarathonApplication, MarathonGroup, MarathonPod, MetronomeNetwork, Secret } from "../../lib";
import { invalidImageName } from "../../lib/settings/image-names";
import { KEEP_VALUE } from "../../lib/workloads/definitions/kept-values";
import { plainSecretWarning } from "../../lib/workloads/secrets/plain-secrets";
import { newStack, warningsWithId } from "../support/cluster";
import { savedDirectory } from "../support/inputs/user-files";
import { needsCluster } from "./needs-cluster";

const from = (image: string) => ({ container: { docker: { image } } });
const fileWith = (definition: object) => join(savedDirectory({ "a.json": JSON.stringify(definition) }), "a.json");
const podWith = (fields: object) =>
  fileWith({
    id: "/pod",
    containers: [{ name: "a", resources: { cpus: 0.1, mem: 32 }, exec: { command: { shell: "serve" } }, ...fields }],
  });

describe("an empty tag", () => {
  test.each(["shop:", "shop@", "shop@sha256:", "shop:@sha256:0a", "registry.example.com:5000/shop:"])(
    "is refused in %s",
    (image) => {
      expect(() => needsCluster().addApplication("Shop", from(image))).toThrow(
        `[test/Shop] image of the application /shop must not have an empty tag or digest, got "${image}"; add the tag`,
      );
    },
  );

  test("is refused in a file, a group, and a pod, and after a reference", () => {
    const { stack, marathon, addApplication } = needsCluster();
    const web = { id: "/group/web", ...from("shop:") };
    const pod = podWith({ image: { kind: "DOCKER", id: "shop:" } });
    const repository = new TerraformVariable(stack, "repository", {}).stringValue;

    expect(() => MarathonApplication.fromFile(stack, "File", fileWith({ ...web, id: "/file" }), { marathon })).toThrow(
      "empty tag",
    );
    expect(() => new MarathonGroup(stack, "Group", { marathon, id: "/group", applications: [web] })).toThrow("empty tag");
    expect(() => MarathonPod.fromFile(stack, "Pod", pod, { marathon })).toThrow("empty tag");
    expect(() => addApplication("Shop", from(`${repository}:`))).toThrow("empty tag");
  });

  test("is a warning if the deployment can succeed", () => {
    const { stack, masters, addPool, addApplication, addJob } = needsCluster();
    addPool("Agents");
    addApplication("Stopped", { ...from("shop:"), instances: 0 });
    addApplication("Unset", from("shop:undefined"));
    addApplication("Untagged", from("localhost:5000/shop"));
    addApplication("Reference", from(`shop:${new TerraformVariable(stack, "tag", {}).stringValue}`));
    addJob("Report", { docker: { image: "report:" } });
    new JenkinsMesos(stack, "Jenkins", {
      masters,
      administrator: { password: Secret.fromParameter("/jenkins") },
      agentTemplates: [{ label: "java", dockerImage: "maven:" }],
    });

    expect(warningsWithId(stack, "empty-image-tag")).toEqual([
      expect.stringContaining("/stopped must not have an empty tag"),
      expect.stringContaining("/unset seems to get its tag from an unset variable"),
      expect.stringContaining("report must not have an empty tag"),
      expect.stringContaining("dockerImage of the template java must not have an empty tag"),
    ]);
  });
});

describe("the name of an image", () => {
  const variable = new TerraformVariable(newStack(), "part", {});
  const withReferences = (image: string) =>
    image.replaceAll("#", variable.stringValue).replace("NUMBER", `${variable.numberValue}`);

  test.each([
    "nginx",
    "a__b/c--d.e:V1_2-rc.1",
    "Registry.Example.com:5000/team/shop:1",
    "[fd00::a]:5000/shop",
    `shop:1@sha256:${"0a".repeat(32)}`,
    "#",
    "#:5000/#:V#",
    "#/shop#A",
    "example.com:#/shop@#",
    "shop:NUMBER",
  ])("can be %s", (image) => {
    expect(invalidImageName("image", withReferences(image))).toBeUndefined();
  });

  test.each([
    ["example/report:feature/login", "each / in the tag"],
    ["#:feature/login", "each / in the tag"],
    ["example/report:12/#", "each / in the tag"],
    ["$REGISTRY/shop:$TAG", "placeholder"],
    ["shop:${TAG}", "placeholder"],
    ["shop:{{tag}}", "placeholder"],
    ["https://#/shop", "scheme"],
    ["#:1.4+build", "only letters"],
    ["ghcr.io/Acme/shop:#", "in lowercase"],
    ["Shop:1", "lowercase repository"],
    ["example.com//shop", "lowercase repository"],
    ["shop:-1", "lowercase repository"],
    ["shop:sha256:0a", "lowercase repository"],
    ["shop@sha256:0a", "complete digest"],
  ])("cannot be %s", (image, fix) => {
    expect(invalidImageName("image", withReferences(image))?.fix).toContain(fix);
  });

  test("is an error only if no release can succeed", () => {
    const { stack, marathon, addPool, addApplication, addJob } = needsCluster();
    const image = "$REGISTRY/shop:$TAG";
    addPool("Agents");
    addApplication("Stopped", { ...from(image), instances: 0 });
    addApplication("Kept", from(KEEP_VALUE));
    addJob("Report", { docker: { image } });
    expect(warningsWithId(stack, "invalid-image-name")).toEqual([
      expect.stringContaining("/stopped must be a name that Docker can read"),
      expect.stringContaining("report must be a name that Docker can read"),
    ]);

    const file = fileWith({ id: "/file", container: { type: "DOCKER", docker: { image } } });
    expect(() => MarathonApplication.fromFile(stack, "File", file, { marathon })).toThrow(
      `a.json: image of the application /file must be a name that Docker can read, got "${image}"; replace the placeholder`,
    );
  });
});

test("a job gets a warning about the names and the network of DC/OS", () => {
  const { stack, addPool, addJob } = needsCluster();
  addPool("Agents");
  addJob("Named", { env: { DB: "db.marathon.l4lb.thisdcos.directory:5432" } });
  addJob("Joined", { docker: { image: "report:1" }, networks: [MetronomeNetwork.container("dcos")] });
  addJob("Plain", { env: { DB: "db.example.com" } });
  expect(warningsWithId(stack, "dcos-address")).toEqual([
    expect.stringContaining('job named uses names that resolve only in DC/OS, got "db.marathon.l4lb.thisdcos.directory"'),
    expect.stringContaining("set networks to [MetronomeNetwork.bridge()]"),
  ]);
});

describe("a literal secret", () => {
  const reference = new TerraformVariable(newStack(), "value", {}).stringValue;

  test.each([
    ["DB_PASSWORD", "hunter22", true],
    ["PGPASSWORD", "12345678", true],
    ["apiToken", "/Xk3/9aQ", true],
    ["DATABASE_URL", `postgres://shop:hunter22@${reference}/shop`, true],
    ["JDBC", "jdbc:postgresql://db/shop?user=shop&password=hunter22", true],
    ["DATABASE_URL", "postgres://shop@db:5432/shop", false],
    ["DATABASE_URL", "postgres://shop:$PASSWORD@db/shop", false],
    ["DB_PASSWORD", "", false],
    ["DB_PASSWORD", KEEP_VALUE, false],
    ["DB_PASSWORD_FILE", "password.txt", false],
    ["DB_SECRET", reference, false],
    ["DB_SECRET", "arn:aws:secretsmanager:eu-west-1:123456789012:secret:db-abcdef", false],
    ["TLS_KEY", "/etc/tls/key.pem", false],
    ["ALLOW_EMPTY_PASSWORD", "yes", false],
  ])("in %s=%s is reported: %s", (name, value, isReported) => {
    expect(plainSecretWarning("the job a", [[name, value]]) !== undefined).toBe(isReported);
  });

  test("gets a warning without its value in each kind of definition", () => {
    const { stack, marathon, addPool, addApplication, addJob } = needsCluster();
    const env = { DB_PASSWORD: "hunter22" };
    addPool("Agents");
    addApplication("Shop", { env, secretEnv: { TOKEN: Secret.fromParameter("/token") } });
    addJob("Report", { env });
    new MarathonGroup(stack, "Group", { marathon, id: "/group", applications: [{ id: "/group/web", cmd: "serve", env }] });
    MarathonPod.fromFile(stack, "Pod", podWith({ environment: env }), { marathon });

    const warnings = warningsWithId(stack, "plain-secret-in-env");
    expect(warnings).toEqual(Array(4).fill(expect.stringMatching(/a secret in DB_PASSWORD, which .* secretEnv/)));
    expect(warnings.join()).not.toContain("hunter22");
  });
});
