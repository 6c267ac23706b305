/** Makes this process load version 21 of the AWS provider's bindings, which are for provider 6, instead of version 20. */
const Module = require("node:module");

const resolve = Module._resolveFilename;
Module._resolveFilename = (request, ...others) => resolve(request.replace("@cdktf/provider-aws/", "provider-aws-21/"), ...others);
