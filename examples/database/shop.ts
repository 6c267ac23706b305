import { DbInstance } from "@cdktf/provider-aws/lib/db-instance";
import { DbSubnetGroup } from "@cdktf/provider-aws/lib/db-subnet-group";
import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
import { S3Bucket } from "@cdktf/provider-aws/lib/s3-bucket";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { Construct } from "constructs";
import { IClusterNetwork, MesosCluster, Port } from "../../lib";

/** An application with its image in ECR, its orders in RDS, and its pictures in S3. It works on every pool, including later ones. */
export function addShop(scope: Construct, cluster: MesosCluster): void {
  const repository = new EcrRepository(scope, "ShopImages", { name: "shop", imageTagMutability: "IMMUTABLE" });
  const bucket = new S3Bucket(scope, "ShopPictures", { bucketPrefix: "shop-pictures-" });
  const databaseGroup = new SecurityGroup(scope, "ShopOrdersGroup", { vpcId: cluster.network.vpcId, description: "Orders" });
  const database = createDatabase(scope, cluster.network, databaseGroup);
  const loginArn = database.masterUserSecret.get(0).secretArn;

  const shop = cluster.addApplication("Shop", {
    image: `${repository.repositoryUrl}:1.4`,
    port: 8080,
    healthCheckPath: "/",
    env: { PGHOST: database.address, LOGIN_ARN: loginArn, BUCKET: bucket.bucket },
  });
  shop.connections.allowTo(databaseGroup, Port.tcp(5432), "orders");
  shop.taskRole.addToPolicy({ actions: ["s3:GetObject"], resources: [`${bucket.arn}/*`] });
  shop.taskRole.addToPolicy({ actions: ["secretsmanager:GetSecretValue"], resources: [loginArn] });
}

function createDatabase(scope: Construct, { subnetIds }: IClusterNetwork, group: SecurityGroup): DbInstance {
  return new DbInstance(scope, "ShopOrders", {
    engine: "postgres",
    instanceClass: "db.t4g.micro",
    allocatedStorage: 20,
    multiAz: true,
    storageEncrypted: true,
    dbSubnetGroupName: new DbSubnetGroup(scope, "ShopOrdersSubnets", { subnetIds }).name,
    vpcSecurityGroupIds: [group.id],
    username: "shop",
    // RDS rotates this password, so the application must read it from Secrets Manager when it connects.
    manageMasterUserPassword: true,
    backupRetentionPeriod: 7,
    finalSnapshotIdentifier: "shop-orders-final",
  });
}
