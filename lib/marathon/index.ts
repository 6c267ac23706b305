export * from "./applications";
export * from "./marathon-props";
export * from "./marathon-service";
export * from "./options";
export * from "./pods/marathon-pod";
