/** Applications that say what they need. The suite e2e/machines/init/needs deploys them too. */
import { readFileSync } from "fs";
import { join } from "path";
import { S3Bucket } from "@cdktf/provider-aws/lib/s3-bucket";
import { S3Object } from "@cdktf/provider-aws/lib/s3-object";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { TerraformStack } from "cdktf";
import * as mesos from "../../../lib";

export interface ShopProps {
  /** It has the tags `python` and `node`, each with its SDK. */
  readonly repositoryUrl: string;
  /** One machine, which plays the database. */
  readonly databaseNodes: mesos.INodes;
  readonly databaseHost: string;
  readonly constraints?: mesos.MarathonConstraint[];
}

/** The applications only connect, so any server can play the database. */
const DATABASE_UNIT = `[Service]
ExecStart=/usr/bin/python3 -m http.server --directory /nonexistent 5432
User=nobody

[Install]
WantedBy=multi-user.target
`;

/** Adds `/shop` and `/billing`, each with a role for one object, and `/stranger`, which only copies the variable of `/shop`. */
export function addShop(cluster: mesos.MesosCluster, props: ShopProps): void {
  const { repositoryUrl, databaseNodes, databaseHost, constraints } = props;
  const stack = TerraformStack.of(cluster);
  const bucket = new S3Bucket(stack, "Greetings", { bucketPrefix: "greetings-" });

  // As that of RDS, this group is not the library's.
  const database = new SecurityGroup(stack, "DatabaseGroup", { vpcId: cluster.network.vpcId });
  const units = [{ name: "database.service", content: DATABASE_UNIT }];
  new mesos.MachineContent(stack, "Database", { nodes: databaseNodes, securityGroupId: database.id, units });

  function addServer(name: string, tag: string, cmd: string, file: string): mesos.MarathonApplication {
    const server = cluster.addApplication(name, {
      image: `${repositoryUrl}:${tag}`,
      cmd,
      env: { PROGRAM: readFileSync(join(__dirname, file), "utf8"), BUCKET: bucket.bucket, PGHOST: databaseHost },
      port: 8080,
      healthCheckPath: "/",
      instances: 1,
      constraints,
    });
    new S3Object(stack, `${name}-greeting`, { bucket: bucket.bucket, key: name, content: `Hello, ${name}` });
    server.taskRole.addToPolicy({ actions: ["s3:GetObject"], resources: [`${bucket.arn}/${name}`] });
    return server;
  }

  const shop = addServer("shop", "python", 'exec python3 -c "$PROGRAM"', "shop.py");
  shop.connections.allowTo(database, mesos.Port.tcp(5432), "orders");
  addServer("billing", "node", 'exec node -e "$PROGRAM"', "billing.js");
  cluster.addApplication("stranger", {
    image: `${repositoryUrl}:python`,
    cmd: "exec sleep infinity",
    env: { AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: `/${shop.taskRole.roleArn}` },
    constraints,
  });
}
