/** Lets a benchmark load the machines and clusters of the tests, which are written in TypeScript, and use jest's globals. */
require("tsx/cjs");

Object.assign(globalThis, {
  expect: require("expect").expect,
  jest: require("jest-mock"),
  afterAll: (/** @type {() => void} */ cleanUp) => process.on("exit", cleanUp),
});
