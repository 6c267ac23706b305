/** A jest transformer that loads a module once per process, outside the test file's module registry. */
const { createHash } = require("node:crypto");

exports.process = (_, file) => ({ code: `module.exports = requireOnce(${JSON.stringify(file)});` });
exports.getCacheKey = (_, file) => createHash("sha256").update(file).digest("hex");
