const { timedProcess } = require("../measure");

/**
 * Returns a function that runs a first plan. Its result has the processor time in milliseconds, including that of the providers, and the number of
 * resources.
 *
 * @param {string} cwd
 * @param {NodeJS.ProcessEnv} env
 */
function planner(cwd, env) {
  const terraform = (/** @type {string} */ command) =>
    timedProcess([env.TERRAFORM_BINARY_NAME, command, "-input=false", "-no-color"], { cwd, env });
  terraform("init");
  return () => {
    const { output, time } = terraform("plan");
    return { time, resources: Number(/^Plan: (\d+) to add/m.exec(output)?.[1]) };
  };
}

module.exports = { planner };
