export { SynthesizedFile } from "./machine-contents";
export * from "./synthesized-cluster";
export { SynthesizedMachine } from "./synthesized-machine";
