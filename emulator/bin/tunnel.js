/** tunnel.js HOST PORT: connects standard input and output to a port of a local machine. */
const { request } = require("node:http");

/** @type {(message: string) => never} */
function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(255);
}

/** @type {(host: string, port: string) => void} */
function tunnel(host, port) {
  const headers = { "X-Amz-Security-Token": process.env.EMULATOR_TOKEN };
  request(String(process.env.AWS_ENDPOINT_URL), { method: "CONNECT", path: `${host}:${port}`, headers })
    .on("connect", ({ statusCode, statusMessage }, socket, head) => {
      if (statusCode !== 200) {
        fail(`cannot connect to ${host}: ${statusMessage}`);
      }
      socket.unshift(head);
      socket.on("error", ({ message }) => fail(message)).on("end", () => process.stdin.destroy());
      process.stdin.pipe(socket).pipe(process.stdout);
    })
    .on("error", ({ message }) => fail(`the emulated AWS does not answer: ${message}`))
    .end();
}

if (require.main === module) {
  tunnel(process.argv[2], process.argv[3]);
}

module.exports = { fail, tunnel };
