import { Testing } from "cdktf";
import {
  DockerEngine,
  Duration,
  ImageProvider,
  MachineAccess,
  MarathonApplication,
  MarathonConstraint,
  MarathonNetwork,
  MarathonService,
  Secret,
  Size,
} from "../../../lib";
import { newStack, Synthesized } from "../../support/cluster";
import { printed } from "../../support/steps/descriptions";
import { removalsOf } from "../../support/steps/run-step";
import { archive, withMarathon } from "../marathons";
import { application, inputOf, marathonWithAccess, Options, WEB } from "./applications";

const STEP = "App/Deployment/values/Resource";
const synthesized = (options?: Options) => Synthesized.of(application(options).stack);

describe("an application", () => {
  test("shows its definition in the plan", () => {
    const { triggers } = synthesized({ ...WEB, mem: Size.mebibytes(64), env: { PATH: "${HOME}/bin" } }).resource(
      "null_resource",
      STEP,
    );
    expect(printed(triggers)).toEqual({
      id: "/web/server",
      cmd: "python3 -m http.server $PORT0",
      mem: "64",
      env: '{"PATH":"$${HOME}/bin"}',
      networks: '[{"mode":"host"}]',
      portDefinitions: '[{"port":0,"name":"default"}]',
    });
  });

  test("deploys over SSH from the first machine, after the machines are updated", () => {
    const { provisioner, depends_on: after } = synthesized().resource("null_resource", STEP) as {
      provisioner: Array<Record<string, { connection: object; inline: string[] }>>;
      depends_on: string[];
    };
    expect(provisioner[0]["remote-exec"].connection).toMatchObject({ user: "ubuntu" });
    expect(after).toContainEqual(expect.stringMatching(/^terraform_data\.Marathon_cluster_/));
  });

  test("adds its removal to the Marathon service", () => {
    const { stack } = application();
    const removals = removalsOf(stack, "Marathon/Told/Resource");
    expect(Object.keys(removals)).toEqual(["application /web/server"]);
    expect(removalsOf(marathonWithAccess().stack, "Marathon/Told/Resource")).toEqual({});
  });

  test("keeps Marathon's credentials out of Terraform", () => {
    const { stack } = application(WEB, undefined, {
      httpCredentials: { user: "admin", password: Secret.unsafePlainText("hunter2") },
    });
    const { null_resource: steps, terraform_data: told } = Synthesized.of(stack).json.resource as Record<string, object>;
    expect(JSON.stringify(Object.entries(steps).filter(([name]) => /App|Told/.test(name)))).not.toContain("hunter2");
    expect(JSON.stringify(told)).not.toContain("hunter2");
    expect(JSON.stringify(told)).toContain("/etc/marathon/secrets");
  });

  test("deploys after its dependencies", () => {
    const { stack, marathon, application: web } = application();
    const queue = MarathonApplication.fromMarathonApplicationAttributes(stack, "Queue", { applicationId: "/queue" });
    new MarathonApplication(stack, "Client", { marathon, id: "/client", cmd: "client", dependencies: [web, queue] });
    const { triggers, depends_on: after } = Synthesized.of(stack).resource("null_resource", "Client/Deployment/values/Resource");
    expect(triggers).toMatchObject({ dependencies: '["/web/server","/queue"]' });
    expect(after).toContainEqual(expect.stringMatching(/^null_resource\.App_Deployment_values_/));
  });

  test("resets absent fields explicitly before Marathon 1.4", () => {
    expect(inputOf(application(WEB, "1.3.14")).merges).toBe(true);
    expect(inputOf(application(WEB, "1.4.0")).merges).toBe(false);
  });
});

test("Systems Manager does not stop a deployment before its timeout", () => {
  const { stack, marathon } = withMarathon({ packages: archive("1.11.24") }, undefined, {
    access: MachineAccess.systemsManager(),
  });
  new MarathonApplication(stack, "App", { marathon, ...WEB, timeout: Duration.hours(3) });
  const { provisioner } = Synthesized.of(stack).resource("null_resource", STEP);
  expect(provisioner).toMatchObject([{ "local-exec": { environment: { SECONDS_TO_RUN: "14400" } } }]);
});

describe("errors", () => {
  test("reject a Marathon service without access", () => {
    const { stack, marathon } = withMarathon();
    expect(() => new MarathonApplication(stack, "App", { marathon, ...WEB })).toThrow(
      "[test/App] cannot deploy to test/Marathon without `access` to its machines; set it on the NodeGroup",
    );
  });

  test("reject an imported Marathon service", () => {
    const { stack, masters } = marathonWithAccess();
    const elsewhere = { masters, hosts: ["10.0.0.1"], securityGroupId: "sg-1" };
    const marathon = MarathonService.fromMarathonServiceAttributes(stack, "Elsewhere", elsewhere);
    expect(() => new MarathonApplication(stack, "App", { marathon, ...WEB })).toThrow(/cannot deploy to test\/Elsewhere/);
  });

  test("reject a Marathon service of a different app", () => {
    const { stack, marathon } = marathonWithAccess();
    const other = newStack("other", Testing.app());
    expect(() => new MarathonApplication(other, "App", { marathon, ...WEB })).toThrow(
      /cannot deploy to test\/Marathon, which belongs to a different app/,
    );
    expect(() => new MarathonApplication(stack, "App", { marathon, ...WEB })).not.toThrow();
  });

  test.each([Duration.milliseconds(1), Duration.seconds(0), Duration.milliseconds(1500)])("reject a timeout of %s", (timeout) => {
    expect(() => application({ ...WEB, timeout })).toThrow(
      `[test/App] timeout must be a Duration of whole seconds, at least 1, got ${timeout}`,
    );
  });

  test("reject a duplicate ID", () => {
    const { stack, marathon } = application();
    expect(() => new MarathonApplication(stack, "Again", { marathon, ...WEB })).toThrow(
      "the application /web/server is already set by test/App",
    );
  });
});

describe("agent pools", () => {
  const checked = (options: Options, ...pools: object[]) => {
    const made = application(options);
    pools.forEach((props, index) => made.pool(`Pool${index}`, props));
    return () => Synthesized.of(made.stack);
  };
  const inDocker: Options = { id: "/web", container: { docker: { image: "nginx" } } };
  const docker = { docker: DockerEngine.distribution() };

  test("need the Docker engine for its containers", () => {
    expect(checked(inDocker, {}, {})).toThrow(
      /\/web requires an agent pool with the Docker engine, got "test\/Pool0", "test\/Pool1"/,
    );
    expect(checked(inDocker, {}, docker)).not.toThrow();
    const onRack = { ...inDocker, constraints: [MarathonConstraint.like("rack", "a")] };
    expect(checked(onRack, { attributes: { rack: "a" } }, docker)).toThrow(
      /\/web requires an agent pool with the Docker engine, got "test\/Pool0";/,
    );
    expect(checked(onRack, { attributes: { rack: "a" }, ...docker }, {})).not.toThrow();
    // Imported pools can have the Docker engine.
    expect(checked(inDocker)).not.toThrow();
    expect(
      checked(
        { ...inDocker, container: { ...inDocker.container, type: "MESOS" as never } },
        { imageProviders: [ImageProvider.DOCKER] },
      ),
    ).not.toThrow();
  });

  test("need the attributes in its constraints", () => {
    const { like, unique, unlike } = MarathonConstraint;
    const on = (constraint: MarathonConstraint): Options => ({
      ...WEB,
      constraints: [unique("hostname"), constraint],
    });
    expect(checked(on(like("rack", "a")), { attributes: { disk: "ssd" } })).toThrow(
      /constraints of .* must use attributes of an agent pool, got "rack"/,
    );
    expect(checked(on(like("rack", "a")), {}, { attributes: { rack: "a" } })).not.toThrow();
    expect(checked(on(unique("@zone")), {})).toThrow("set flags.domain");
    expect(checked(on(unlike("rack", "a")), {})).not.toThrow();
  });

  test("need its fixed ports", () => {
    const definitions = [{ port: 8080 }];
    expect(checked({ ...WEB, portDefinitions: definitions, requirePorts: true }, {})).toThrow(
      /ports of .* must be in the resources of an agent pool, got 8080/,
    );
    expect(checked({ ...WEB, portDefinitions: definitions }, {})).not.toThrow();
    const mapped = (hostPort: number): Options => ({
      id: "/web",
      container: { docker: { image: "nginx" }, portMappings: [{ hostPort }] },
      networks: [MarathonNetwork.bridge()],
    });
    expect(checked(mapped(80), docker)).toThrow(/agent pool, got 80/);
    expect(checked(mapped(31_999), docker)).not.toThrow();
  });
});

test("Systems Manager runs the deployment on an instance", () => {
  const { stack, marathon } = withMarathon({}, undefined, { access: MachineAccess.systemsManager() });
  new MarathonApplication(stack, "App", { marathon, ...WEB });
  const { provisioner } = Synthesized.of(stack).resource("null_resource", STEP) as {
    provisioner: Array<Record<string, { environment: Record<string, string> }>>;
  };
  expect(provisioner[0]["local-exec"].environment.INSTANCE).toMatch(/aws_instance/);
});
