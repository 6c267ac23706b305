/** What `npm run deploy` runs. Projects name the path of its bundle, build/cli/deploy.js, so that path must not change. */
import { escapeUncaughtErrors, printError } from "../terminal/output";
import { surviveWriteErrors } from "../terminal/streams";
import { deploy } from "./deploy";

escapeUncaughtErrors();
surviveWriteErrors();
process.exitCode = 1;
const words = process.argv.slice(2);
const deployed = words[0] === "--cdktf" ? deploy("cdktf", words.slice(1)) : deploy("cdktn", words);
deployed.then(
  (status) => (process.exitCode = status),
  ({ message }: Error) => printError(`mesos-constructs: ${message}`),
);
