export * from "./cluster-network";
export * from "./cluster-network-props";
export * from "./security-groups/connections";
export * from "./security-groups/port";
