export * from "./duration";
export * from "./removal-policy";
export * from "./size";
