/** An application with an unchanged SDK for JavaScript. /report uses its role and its bucket, and says what happened. */
const { createHash } = require("node:crypto");
const { createServer } = require("node:http");
const { S3 } = require("@aws-sdk/client-s3");
const { STS } = require("@aws-sdk/client-sts");

// The clients last as long as the process, so the SDK must renew their credentials.
const sts = new STS();
const s3 = new S3();

async function report() {
  const { Arn } = await sts.getCallerIdentity();
  const { Body } = await s3.getObject({ Bucket: process.env.BUCKET, Key: "billing" });
  const { accessKeyId } = await s3.config.credentials();
  return {
    task: process.env.MESOS_TASK_ID,
    seconds: process.uptime(),
    caller: Arn,
    greeting: await Body.transformToString(),
    keyDigest: createHash("sha256").update(accessKeyId).digest("hex"),
  };
}

process.on("SIGTERM", () => process.exit());
console.log("started", process.env.MESOS_TASK_ID);
createServer(async (request, response) => {
  const answer = request.url === "/report" ? await report().catch((error) => ({ error: String(error) })) : {};
  response.end(JSON.stringify(answer));
}).listen(process.env.PORT);
