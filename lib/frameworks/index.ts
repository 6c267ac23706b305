export { FrameworkAttributes, FrameworkOptions, FrameworkProps, KeyAndCertificate } from "./framework-props";
export { OutsideHost } from "./outside-host";
