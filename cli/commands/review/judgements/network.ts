import tlds from "tlds";
import { Value } from "../reading/values";
import { always, anyOf, attribute, each, isForNew, Judgements, leavesWith, onlyAdds, Proof, separate } from "./judgement";

const fqdnOf = (instance: Value) => [instance.get("tags").get("Name")];

/** Machines or load balancers of this plan lose the group, so their judgements cover it. */
const isLeftByItsUsers: Proof = ({ before }, stack) => {
  const users = ["aws_network_interface", "aws_launch_template", "aws_lb"].flatMap((type) => stack.ofType(type));
  const hasGroup = (user: Value) =>
    [user, ...user.get("network_interfaces").items].some((part) =>
      part.get("security_groups").items.some(({ text }) => text === before.get("id").text),
    );
  return users.some((user) => user.action !== "keep" && hasGroup(user.before) && !hasGroup(user.after));
};

/** A private zone hides all other names below its own from the machines of its VPC. */
const hidesNoNames: Proof = (zone, stack) => {
  const name = zone.after.get("name").text.replace(/\.$/, "");
  const isPublicZone = !zone.after.get("vpc").isUnknown && zone.after.get("vpc").items.length === 0;
  const isTaken =
    name === "" || tlds.includes(name.replace(/.*\./, "")) || /^internal$|(^|\.)(ec2|compute)\.internal$/.test(name);
  // The library's reverse zones have a record for each of its machines.
  return isPublicZone || !isTaken || /_ReverseZone[\d-]*_[0-9A-F]{8}$/.test(zone.address) || isForNew("vpc")(zone, stack);
};

/** A gateway endpoint gets traffic only through its route tables. */
const hasNoRoutes: Proof = ({ after }) =>
  after.get("vpc_endpoint_type").text === "Gateway" &&
  after.get("route_table_ids").items.length === 0 &&
  !after.get("route_table_ids").isUnknown;

const RULE = {
  create: always,
  update: { description: always },
  delete: anyOf(
    leavesWith("security_group_id", "aws_security_group", attribute("id")),
    leavesWith("referenced_security_group_id", "aws_security_group", attribute("id")),
  ),
};

const HEALTH_TIMING = ["interval", "timeout", "healthy_threshold", "unhealthy_threshold"].map((name) => `health_check.${name}`);

/** They apply only to the connections of a machine that fails its health check. */
const DRAINING = ["", ".enable_unhealthy_connection_termination", ".unhealthy_draining_interval"].map(
  (part) => `target_health_state${part}`,
);

/** The VPC, security groups, DNS, and load balancers. */
export const NETWORK: Judgements = {
  ...separate("aws_vpc", "aws_vpc_ipv4_cidr_block_association", "aws_vpc_dhcp_options", "aws_subnet", "aws_route_table"),
  ...separate("aws_internet_gateway", "aws_eip"),
  // Version 6 of the provider computes these attributes, which a state from version 5 lacks.
  aws_nat_gateway: {
    create: always,
    update: each(
      ["regional_nat_gateway_address", "secondary_allocation_ids"],
      ({ before }) => before.get("secondary_allocation_ids").items.length === 0,
    ),
  },
  // In an existing VPC, these redirect traffic, change its DNS, or remove rules.
  aws_route: { create: isForNew("route_table_id") },
  aws_route_table_association: { create: isForNew("subnet_id") },
  aws_vpc_dhcp_options_association: { create: isForNew("vpc_id") },
  aws_route53_resolver_config: { create: isForNew("resource_id") },
  aws_default_security_group: { create: isForNew("vpc_id") },
  aws_vpc_endpoint: { create: anyOf(isForNew("vpc_id"), hasNoRoutes), update: { route_table_ids: onlyAdds("route_table_ids") } },
  aws_network_interface: {
    create: always,
    update: { description: always, security_groups: onlyAdds("security_groups") },
    delete: leavesWith("id", "aws_instance", attribute("primary_network_interface_id")),
  },
  aws_security_group: { create: always, update: { revoke_rules_on_delete: always }, delete: isLeftByItsUsers },
  ...each(["aws_vpc_security_group_ingress_rule", "aws_vpc_security_group_egress_rule", "aws_security_group_rule"], RULE),
  aws_route53_zone: { create: hidesNoNames, update: { comment: always } },
  aws_route53_record: {
    create: ({ after }) => after.get("allow_overwrite").raw !== true,
    update: { ttl: always },
    delete: anyOf(leavesWith("name", "aws_instance", fqdnOf), leavesWith("records", "aws_instance", fqdnOf)),
  },
  aws_lb: { create: always, update: { idle_timeout: always, subnets: onlyAdds("subnets") } },
  ...separate("aws_lb_listener", "aws_lb_listener_certificate"),
  aws_lb_target_group: { create: always, update: each(["deregistration_delay", ...HEALTH_TIMING, ...DRAINING], always) },
  aws_lb_target_group_attachment: { create: always, delete: leavesWith("target_id", "aws_instance", attribute("private_ip")) },
  // AWS refuses to delete a certificate that is in use.
  ...each(["aws_acm_certificate", "aws_acm_certificate_validation"], { create: always, delete: always }),
};
