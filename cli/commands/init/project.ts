import { LibraryPackage, scaffold, SCRIPTS } from "../../scaffold/scaffold";
import { Choices, MONTHLY_DOLLARS } from "./choices";
import { teamFiles } from "./team-project";

/** Every agent has Python, so the first application needs no registry. */
const SERVER = `"""A web server that loses no request when Marathon stops it."""

import os
import signal
import socket
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; charset=utf-8")
        self.end_headers()
        self.wfile.write(f"Hello from {socket.gethostname()}\\n".encode())


class Server(ThreadingHTTPServer):
    # Finish the accepted requests before exiting.
    daemon_threads = False
    request_queue_size = 128


with Server(("", int(os.environ["PORT0"])), Handler) as server:
    # After SIGTERM, Traefik can send requests for two more seconds.
    signal.signal(signal.SIGTERM, lambda *_: threading.Timer(2, server.shutdown).start())
    server.serve_forever()
`;

/** The texts of a new project, by file name. */
export function projectFiles(choices: Choices, library: LibraryPackage): Record<string, string> {
  if (choices.team !== undefined) {
    return teamFiles(choices.team, choices, library);
  }

  const scripts = { cost: `${SCRIPTS.synth} && ${library.name} cost` };

  return {
    "main.ts": mainText(choices),
    "hello.py": SERVER,
    ...scaffold(choices.name, library, { imports: ["@cdktf/provider-aws", "cdktf"], scripts }),
  };
}

function mainText({ name, region, trial = false }: Choices): string {
  return `import { readFileSync } from "node:fs";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import { Duration, MesosCluster, Warnings } from "mesos-constructs";

const app = new App();
export const stack = new TerraformStack(app, "${name}");
new AwsProvider(stack, "aws", { region: "${region}" });

// A trial costs about ${MONTHLY_DOLLARS.trial} US dollars a month, and the production size about ${MONTHLY_DOLLARS.production}. See: npm run cost
const cluster = new MesosCluster(stack, "Cluster", {
  name: "${name}",
  trial: ${trial},
  taskLogs: { retention: Duration.days(30) },
});

// To run a container, replace cmd and env with image and port.
const hello = cluster.addApplication("Hello", {
  cmd: 'exec python3 -c "$PROGRAM"',
  env: { PROGRAM: readFileSync(\`\${__dirname}/hello.py\`, "utf8") },
  instances: 2,
  cpus: 0.1,
  healthCheckPath: "/",
});
// Only containers send their output to CloudWatch Logs.
Warnings.of(hello).acknowledge("task-logs-not-sent");

app.synth();
`;
}
