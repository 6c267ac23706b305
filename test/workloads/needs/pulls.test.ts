import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { PoolImages } from "../../../lib/mesos/agents/images/pool-images";
import { importedCluster, messagesOf } from "./workloads";

const ECR_IMAGE = { requirements: { imageNames: ["123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop:1"] } };
const fetching = (...names: string[]) => ({ definition: { fetch: names.map((name) => ({ uri: `file:///etc/${name}` })) } });

test("explains why a pool cannot pull from ECR", () => {
  const { addPool, importPool, addWorkload } = importedCluster();
  addPool("Agents");
  importPool("Imported");
  const { scope } = addWorkload("Shop", ECR_IMAGE);
  addWorkload("Old", { ...fetching("model.zip", "docker.tar.gz"), requirements: { subject: "the job old" } });

  expect(messagesOf(scope).warnings).toEqual([
    "the library cannot let test/Agents pull the ECR image of the application /shop, because the job old seems to fetch its own credentials " +
      "for Docker; add the repository to ecrRepositories of test/Agents, which turns off other logins of Docker, or acknowledge this warning " +
      "if pulls work [ack: no-ecr-access]",
    "the library cannot let test/Imported pull the ECR image of the application /shop, because the pool is imported; add the repository to " +
      "ecrRepositories in the app that defines the pool, and acknowledge this warning [ack: no-ecr-access]",
  ]);
});

describe("a fetched file", () => {
  const { addPool, addWorkload } = importedCluster();
  addPool("Agents");

  // A pool cannot forget a login, so each name would otherwise need a new pool.
  const watchLogins = () => jest.spyOn(PoolImages.prototype, "keepOwnLogin").mockReturnValue();
  afterEach(() => jest.restoreAllMocks());

  test.each([
    [".dockercfg", 1],
    ["dockerhub.tgz", 1],
    ["Docker-Config.zip", 1],
    ["dockercfg.tar", 1],
    ["registry_auth.tar.gz", 1],
    ["prod-ecr.tgz", 1],
    ["cred.zip", 1],
    ["credentials.tar", 1],
    ["sample.dockercfg", 0],
    ["schema-registry.tgz", 0],
    ["docker.json", 0],
  ])("with the name %s counts as %d logins for Docker", (name, count) => {
    const logins = watchLogins();
    addWorkload(name, fetching(name));
    expect(logins).toHaveBeenCalledTimes(count);
  });

  test("is no login outside of the Docker engine", () => {
    const logins = watchLogins();
    addWorkload("Command", { ...fetching("docker.tar.gz"), dockerTask: undefined });
    expect(logins).not.toHaveBeenCalled();
  });
});

describe("the port of a registry", () => {
  const { stack, addPool, importPool, addWorkload } = importedCluster();
  addPool("First");
  addPool("Second");
  addPool("Proxied", { proxy: { url: "http://10.1.0.5:3128" } });
  addPool("Own", { securityGroupIds: [new SecurityGroup(stack, "Group").id] });
  importPool("Imported");
  const warningsFor = (image: string) => messagesOf(addWorkload(image, { requirements: { imageNames: [image] } }).scope).warnings;

  test.each(["registry.example.net", "10.127.0.1", "localhost.example.net", "my-localhost"])(
    "on %s gets a warning for the pools whose rules are all known",
    (host) => {
      expect(warningsFor(`${host}:5000/shop:1`)).toEqual([
        "test/First and test/Second cannot pull the image of the application /shop, because no outbound rule opens the port 5000; " +
          'call connections.allowToCidr(network, Port.tcp(5000), "registry") of the application, the job, or the pools, ' +
          "with the registry's network [ack: closed-registry-port]",
      ]);
    },
  );

  test.each(["localhost:5000/shop", "127.0.0.1:5000/shop", "registry.example.net:443/shop", "shop:5000", "team/shop:5000/a"])(
    "needs no rule for %s",
    (image) => {
      expect(warningsFor(image)).toEqual([]);
    },
  );
});
