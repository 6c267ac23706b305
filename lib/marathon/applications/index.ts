export * from "./application-fields";
export * from "./application-options";
export { MarathonConstraint } from "./constraint";
export * from "./field-types";
export * from "./group-options";
export * from "./marathon-application";
export { MarathonDeploymentOptions, MarathonFileOptions } from "./marathon-deployment";
export * from "./marathon-group";
export * from "./network";
