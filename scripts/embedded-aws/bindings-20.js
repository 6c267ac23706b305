/** Makes this process load version 20 of the AWS provider's bindings instead of those in node_modules. provider-5.ts installs them. */
const Module = require("node:module");
const { join } = require("node:path");

const FOLDER = join(__dirname, "../../.work/provider-aws-20");

const resolve = Module._resolveFilename;
Module._resolveFilename = (...args) => resolve(...args).replace(/^.*\/node_modules\/@cdktf\/provider-aws(?=\/)/, () => FOLDER);
