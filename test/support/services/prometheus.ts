import { execFileSync, spawn } from "child_process";
import { once } from "events";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { parse, stringify } from "yaml";
import { makeOnce, PROJECT, WORK } from "../../../scripts/embedded-aws/folders";
import { EC2_DOMAIN, ec2Hostname } from "../machine/vpc";
import { launchedMachines } from "../plan/launched-machines";
import { Plan } from "../plan/plan";
import { plannedAddress } from "../plan/planned-vpc";
import { missingTools } from "../tools";

/** The package's files for Prometheus and Grafana. */
export const MONITORING = join(PROJECT, "docs/monitoring");

export interface AlertRule {
  readonly alert: string;
  readonly labels: { readonly alarm?: string };
  readonly annotations: { readonly description: string };
}

export function alertRules(): AlertRule[] {
  const { groups } = parse(readFileSync(join(MONITORING, "alerts.yml"), "utf8")) as { groups: Array<{ rules: object[] }> };
  return groups.flatMap(({ rules }) => rules).filter((rule): rule is AlertRule => "alert" in rule);
}

export interface GrafanaPanel {
  readonly id: number;
  readonly title: string;
  readonly datasource: object;
  readonly gridPos: Readonly<Record<"x" | "y" | "w" | "h", number>>;
  readonly targets: ReadonlyArray<{ readonly expr: string }>;
}

export function grafanaPanels(): GrafanaPanel[] {
  return JSON.parse(readFileSync(join(MONITORING, "grafana-dashboard.json"), "utf8")).panels;
}

/** Missing prerequisites of `prometheusProgram()`, for `describeUnless()`. */
export function missingForPrometheus(): string[] {
  return missingTools("apt-get", "dpkg-deb");
}

/** The path of a program of Debian's Prometheus. The first call unpacks the packages, because installing them would start a server. */
export function prometheusProgram(name: "prometheus" | "promtool"): string {
  const folder = join(WORK, "prometheus");
  // Newer distributions have a separate package for promtool.
  const script = 'apt-get download prometheus; apt-get download promtool || true; for p in *.deb; do dpkg-deb -x "$p" .; done';
  makeOnce(folder, (draft) => {
    mkdirSync(draft, { recursive: true });
    execFileSync("sh", ["-ec", script], { cwd: draft, stdio: "pipe" });
  });
  return join(folder, "usr/bin", name);
}

/** An instance of test/fakes/ec2-instances.py. */
export interface Ec2Instance {
  readonly id: string;
  readonly state: string;
  readonly privateIp: string;
  readonly privateDnsName: string;
  readonly tags: Readonly<Record<string, string>>;
}

/** The instances of a stack, and one for each Auto Scaling group, with the tags that AWS would give them. */
export function plannedInstances(stack: TerraformStack): Ec2Instance[] {
  const plan = Plan.of(stack);
  const instance = (privateIp: string, tags: Record<string, string>) => ({
    id: `i-${privateIp.replaceAll(".", "")}`,
    state: "running",
    privateIp,
    privateDnsName: `${ec2Hostname(privateIp)}.${EC2_DOMAIN}`,
    tags,
  });
  const named = plan.ofType("aws_instance").map((resource) => {
    const tags = Object.entries(resource.args.tags as object).map(([key, value]) => [key, plan.filled(resource, value)]);
    return instance(plannedAddress(plan, resource), Object.fromEntries(tags));
  });
  const launched = plan.ofType("aws_autoscaling_group").map((group, index) => {
    const name = plan.text(group, "name") ?? "";
    const blocks = (group.args.tag ?? []) as Array<{ key: string; value: string; propagate_at_launch: boolean }>;
    const tags = Object.fromEntries(blocks.filter((tag) => tag.propagate_at_launch).map(({ key, value }) => [key, value]));
    return instance(launchedMachines(plan)[index].privateIp, { ...tags, Name: name, "aws:autoscaling:groupName": name });
  });
  return [...named, ...launched];
}

export interface PrometheusSetup {
  readonly instances: readonly Ec2Instance[];
  /** The certificate of a hardened cluster's authority. */
  readonly authority?: string;
  /** The words that start a program in the network namespace of Prometheus. */
  readonly enter?: readonly string[];
}

/** Starts a fake EC2, and copies the package's configuration into a folder with the changes that its comments ask for. */
export async function configurePrometheus(folder: string, { instances, authority, enter = [] }: PrometheusSetup) {
  const [list, file] = [join(folder, "instances.json"), join(folder, "prometheus.yml")];
  writeFileSync(list, JSON.stringify(instances));
  const [program, ...args] = [...enter, "python3", join(__dirname, "../../fakes/ec2-instances.py"), list];
  const ec2 = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
  const [port] = await once(ec2.stdout, "data");
  const text = readFileSync(join(MONITORING, "prometheus.yml"), "utf8");
  const configuration = parse(authority === undefined ? text : text.replace(/# (tls_config:| {2}ca_file:)/g, "$1"));
  const fake = { endpoint: `http://127.0.0.1:${Number(port)}`, access_key: "fake", secret_key: "fake" };
  Object.assign(configuration.scrape_configs[0].ec2_sd_configs[0], fake);
  writeFileSync(file, stringify(configuration));
  writeFileSync(join(folder, "mesos-authorities.pem"), authority ?? "");
  copyFileSync(join(MONITORING, "alerts.yml"), join(folder, "alerts.yml"));
  return { file, stop: () => ec2.stdin.end() };
}

/** An environment in which a program reaches the fakes directly. */
export const WITHOUT_PROXY = { PATH: process.env.PATH };
