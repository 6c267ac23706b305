export * from "./cluster-move";
