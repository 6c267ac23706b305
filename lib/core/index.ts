export { Duration } from "./duration";
export * from "./size";
