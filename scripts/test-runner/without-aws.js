/** Keeps the tests, and the programs that they start, away from real AWS credentials and from the metadata service of EC2. */
const childProcess = require("node:child_process");

/** A port on which no server listens. */
const NO_METADATA_SERVICE = "http://127.0.0.1:1";

/** Without these, programs look in the home folder and at the metadata address. A test can set its own values. */
const DEFAULTS = {
  AWS_CONFIG_FILE: "/dev/null",
  AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
  // The AWS CLI and boto3 also read keys from ~/.boto and /etc/boto.cfg.
  BOTO_CONFIG: "/dev/null",
  // The programs for machines read only this variable, and ignore AWS_EC2_METADATA_DISABLED.
  AWS_EC2_METADATA_SERVICE_ENDPOINT: NO_METADATA_SERVICE,
};

/** Call this before jest copies `process.env` for the first test file. */
function hideRealAws() {
  for (const name of Object.keys(process.env).filter((each) => each.startsWith("AWS_"))) {
    Reflect.deleteProperty(process.env, name);
  }
  Object.assign(process.env, DEFAULTS);

  // Many tests pass a small environment, such as `{ PATH }`, which inherits nothing.
  guardAsynchronousChildren();
  guardSynchronousChildren();
}

/**
 * @param {NodeJS.ProcessEnv} env
 * @returns {NodeJS.ProcessEnv}
 */
function withDefaults(env) {
  const result = { ...env };
  for (const [name, value] of Object.entries(DEFAULTS)) {
    result[name] ??= value;
  }
  // Old SDKs ignore the endpoint, and newer ones retry it. But an SDK must still ask a test's own metadata service.
  if (result.AWS_EC2_METADATA_SERVICE_ENDPOINT === NO_METADATA_SERVICE) {
    result.AWS_EC2_METADATA_DISABLED ??= "true";
  }
  return result;
}

/** `spawn()`, `exec()`, `execFile()`, `fork()`, and their forms with promises all call this method. */
function guardAsynchronousChildren() {
  const { prototype } = childProcess.ChildProcess;
  const { spawn } = prototype;
  prototype.spawn = function (options) {
    const env = Object.fromEntries(options.envPairs.map((pair) => pair.split(/=(.*)/s, 2)));
    const envPairs = Object.entries(withDefaults(env)).map(([name, value]) => `${name}=${value}`);
    return spawn.call(this, { ...options, envPairs });
  };
}

function guardSynchronousChildren() {
  for (const name of ["spawnSync", "execSync", "execFileSync"]) {
    const original = childProcess[name];
    childProcess[name] = (command, ...rest) => {
      // Both the list of arguments and the options are optional.
      const lists = rest.filter((each) => Array.isArray(each));
      const options = rest.find((each) => each && !Array.isArray(each));
      return original(command, ...lists, { ...options, env: withDefaults(options?.env ?? process.env) });
    };
  }
}

module.exports = { hideRealAws };
