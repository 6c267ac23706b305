import { secretsOf } from "../../cli/secrets/generated";
import { JenkinsMesos, MesosCluster, MesosClusterProps, SynthesizedCluster } from "../../lib";
import { withMasters } from "../mesos/clusters";
import { newStack, Synthesized, warnings } from "../support/cluster";
import { ADMINISTRATOR } from "./jenkinses";

const PASSWORD = "/mesos/prod/frameworks/jenkins/administrator";
const KEY = "arn:aws:kms:eu-west-1:123456789012:key/company";

function newCluster(props: Partial<MesosClusterProps> = {}) {
  const stack = newStack();
  const alarmActions = ["arn:aws:sns:eu-west-1:123456789012:pager"];
  return { stack, cluster: new MesosCluster(stack, "Cluster", { name: "prod", trial: true, alarmActions, ...props }) };
}

describe("addJenkins() without options", () => {
  const { stack, cluster } = newCluster({ machineDefaults: { kmsKeyArn: KEY } });
  const jenkins = cluster.addJenkins("Jenkins");
  const synthesized = Synthesized.of(stack);

  test("serves HTTPS, and fits into a trial without a warning", () => {
    expect(jenkins.url).toBe("https://prod-jenkins-1.prod.mesos.internal:8080/");
    expect(warnings(stack)).toEqual([]);
  });

  test("lets the deployment generate the password, with the cluster's key", () => {
    expect(secretsOf(synthesized.json).get(PASSWORD)).toEqual({ kind: "password", kmsKeyArn: KEY });
  });

  test("gives the password only to the machine and the role of Jenkins", () => {
    const machines = SynthesizedCluster.fromStack(stack).machines.filter(({ text }) => text.includes(PASSWORD));
    expect(machines.map(({ name }) => name)).toEqual(["prod-jenkins-1"]);

    const policies = Object.entries(synthesized.resources("aws_iam_role_policy"));
    const readers = policies.filter(([, { policy }]) =>
      /\/mesos\/prod\/(\*|frameworks\/(\*|jenkins\/(\*|admin)))/.test(String(policy)),
    );
    expect(readers.map(([path]) => path)).toEqual([expect.stringMatching(/^Cluster\/Jenkins\//)]);
  });

  test("has an output that says how to log in", () => {
    expect(synthesized.json.output.Cluster_Jenkins.value).toMatchObject({
      user: "admin",
      read_password: expect.stringMatching(`^aws ssm get-parameter --region \\S+ --name ${PASSWORD} --with-decryption`),
    });
  });
});

describe("addJenkins() with options", () => {
  const { stack, cluster } = newCluster();
  const https = { domainName: "ci.example.com", hostedZoneId: "Z0123456789ABCDEFGHIJ", internetFacing: true };
  cluster.addJenkins("Jenkins", { frameworkName: "renamed", https, tls: undefined });
  cluster.addJenkins("TeamBuilds");
  cluster.addJenkins("Own", { administrator: ADMINISTRATOR, agentTemplates: [{ label: "java" }] });
  const synthesized = Synthesized.of(stack);

  test("names each generated password after the construct, and keeps the user's own", () => {
    const passwords = [...secretsOf(synthesized.json).keys()].filter((name) => name.endsWith("/administrator"));
    expect(passwords.sort()).toEqual([PASSWORD, "/mesos/prod/frameworks/team-builds/administrator"]);
    expect(synthesized.json.output.Cluster_Own.value).not.toHaveProperty("read_password");
  });

  test("connects the load balancer and its health check with HTTPS", () => {
    expect(Object.values(synthesized.resources("aws_lb_target_group"))).toMatchObject([
      { protocol: "HTTPS", health_check: { protocol: "HTTPS" } },
    ]);
  });

  test("replaces the default template", () => {
    const { content } = SynthesizedCluster.fromStack(stack).machine("prod-own-1").file("/etc/jenkins/jenkins.yaml");
    expect(content.match(/label: \w+/g)).toEqual(["label: java"]);
  });

  test("accepts existing nodes", () => {
    const shared = newCluster({ nodes: { size: 1 } }).cluster;
    expect(shared.addJenkins("Jenkins", { nodes: shared.nodes }).url).toContain("//prod-master-1.");
  });
});

test("an open cluster cannot generate a password", () => {
  expect(() => JenkinsMesos.generatedPassword(withMasters().masters, "jenkins")).toThrow("masters must be hardened");
});
