/** Makes this process load version 21 of the AWS provider's bindings, which are for provider 6, instead of version 20. */
require("tsx/cjs");
const Module = require("node:module");
const { provider21 } = require("../setup/provider-21");

const folder = provider21();
const resolve = Module._resolveFilename;
Module._resolveFilename = (request, ...others) => resolve(request.replace(/^@cdktf\/provider-aws(?=\/)/, folder), ...others);
