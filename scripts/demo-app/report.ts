import { columns } from "../../cli/terminal/output";
import { SynthesizedMachine } from "../../lib/testing";
import { naturalCompare } from "../../lib/testing/names";
import { functionsOf } from "../../lib/testing/printing/cluster-table";
import { IngressRule, State } from "./state";

type Rows = string[][];

/** The construct behind each function of a machine, and its purpose. */
const CONSTRUCTS = {
  ZooKeeper: ["ZooKeeperEnsemble", "elects the leaders"],
  "Mesos master": ["MesosMasters", "offer resources to frameworks"],
  "Mesos agent": ["MesosAgentPool", "runs the tasks"],
  Marathon: ["MarathonService", "keeps applications running"],
  Metronome: ["MetronomeService", "runs scheduled jobs"],
  Jenkins: ["JenkinsMesos", "runs builds as tasks"],
  Traefik: ["TraefikDiscovery", "routes requests to tasks"],
  Framework: ["MesosFramework", "runs your own scheduler"],
};

const SHOWN_FILES = [
  /^\/etc\/zookeeper\/conf\/myid$/,
  /^\/etc\/mesos-master\/(cluster|hostname|ip|offer_timeout|quorum)$/,
  /^\/etc\/mesos-(agent|slave)\/(containerizers|hostname|work_dir)$/,
];

const COUNTED_TYPES = {
  aws_vpc: "VPCs",
  aws_subnet: "subnets",
  aws_nat_gateway: "NAT gateways",
  aws_lb: "load balancers",
  aws_acm_certificate: "HTTPS certificates",
  aws_autoscaling_group: "Auto Scaling groups",
  aws_ebs_volume: "data volumes",
  aws_dlm_lifecycle_policy: "backup policies",
  aws_iam_role: "IAM roles",
  aws_cloudwatch_metric_alarm: "alarms",
  aws_sns_topic: "SNS topics",
};

/** Describes a deployment, from Terraform's state and from the user data that EC2 has got. */
export function report(state: State, running: readonly SynthesizedMachine[]): string {
  const machines = [...running].sort((a, b) => naturalCompare(a.name, b.name));
  return [
    section("Constructs and their machines", constructs(machines)),
    section("DNS records", dnsRecords(state)),
    section("Security groups: each open port, and who can connect", openPorts(state)),
    section("Some of the files that cloud-init writes", files(machines)),
    section("Also created", counts(state)),
  ].join("");
}

function section(title: string, rows: Rows): string {
  return rows.length === 0 ? "" : `\n${[title, ...columns(rows)].join("\n  ")}\n`;
}

function constructs(machines: readonly SynthesizedMachine[]): Rows {
  return Object.entries(CONSTRUCTS).flatMap(([purpose, cells]) => {
    const names = machines.filter((machine) => functionsOf(machine).includes(purpose)).map(({ name }) => name);
    const shown = names.length > 3 ? `${names.slice(0, 2).join(", ")}, and ${names.length - 2} more` : names.join(", ");
    return names.length === 0 ? [] : [[...cells, shown]];
  });
}

/** Each A record, beside the PTR record that points back to its name. */
function dnsRecords(state: State): Rows {
  const all = state.all("aws_route53_record").sort((a, b) => naturalCompare(a.name, b.name));
  const pointers = all.filter(({ type }) => type === "PTR");

  return all
    .filter(({ type }) => type === "A")
    .map(({ name, records }) => {
      const pointer = pointers.find((each) => each.records?.includes(name));
      return [name, `A ${records?.join(", ") || "(alias)"}`, pointer === undefined ? "" : `PTR ${pointer.name}`];
    });
}

function openPorts(state: State): Rows {
  const names = new Map(state.all("aws_security_group").map(({ id, name, tags }) => [id, tags?.Name ?? name]));
  const nameOf = (id: string) => names.get(id) ?? id;
  const rules = state.all("aws_vpc_security_group_ingress_rule");

  const groups = [...new Set(rules.map((rule) => rule.security_group_id))].sort((a, b) => naturalCompare(nameOf(a), nameOf(b)));
  return groups.flatMap((group) => {
    const own = rules.filter((rule) => rule.security_group_id === group);
    return sortedSet(own.map(portOf)).map((port, index) => {
      const sources = own.filter((rule) => portOf(rule) === port).map((rule) => nameOf(sourceOf(rule)));
      return [index === 0 ? nameOf(group) : "", port, sortedSet(sources).join(", ")];
    });
  });
}

function portOf({ ip_protocol: protocol, from_port: from, to_port: to }: IngressRule): string {
  const range = from === to ? from : `${from}-${to}`;
  return protocol === "-1" ? "all" : `${range}/${protocol}`;
}

function sourceOf(rule: IngressRule): string {
  return String(rule.referenced_security_group_id ?? rule.cidr_ipv4 ?? rule.cidr_ipv6 ?? rule.prefix_list_id);
}

/** Shows each kind of file for the first machine that has it. */
function files(machines: readonly SynthesizedMachine[]): Rows {
  return SHOWN_FILES.flatMap((pattern) => {
    const rowsOf = (machine: SynthesizedMachine) =>
      machine.files.filter(({ path }) => pattern.test(path)).map(({ path, content }) => [machine.name, path, content.trim()]);
    return machines.map(rowsOf).find((rows) => rows.length > 0) ?? [];
  });
}

function counts(state: State): Rows {
  return Object.entries(COUNTED_TYPES)
    .filter(([type]) => state.count(type) > 0)
    .map(([type, name]) => [name, String(state.count(type))]);
}

function sortedSet(texts: readonly string[]): string[] {
  return [...new Set(texts)].sort(naturalCompare);
}
