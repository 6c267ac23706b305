/** Names that other tools have for our properties, mostly from the modules ECS, EKS, Auto Scaling, and EC2 of the AWS CDK. */
export interface ForeignNames {
  readonly names: readonly string[];
  /** Paths of our properties. The first one that an interface has applies. */
  readonly ours?: readonly string[];
  /** Limits the entry to interfaces with this property. */
  readonly beside?: string;
  /** A value for our property, if the foreign value does not fit. */
  readonly example?: string;
  /** The whole advice, if this library has no such property. */
  readonly advice?: string;
}

const WORKLOADS: readonly ForeignNames[] = [
  {
    names: ["image", "containerImage", "taskImageOptions", "taskDefinition"],
    beside: "cpus",
    ours: ["image", "container.docker.image", "docker.image", "dockerImage"],
  },
  { names: ["image"], ours: ["docker.image"] },
  { names: ["privileged"], ours: ["container.docker.privileged", "docker.privileged"] },
  { names: ["environment", "environmentVariables", "env"], ours: ["env", "environment"] },
  { names: ["secrets"], ours: ["secretEnv", "secretEnvironment"] },
  { names: ["command", "entryPoint"], ours: ["cmd", "command"] },
  { names: ["desiredCount", "desiredTaskCount", "replicas", "count"], ours: ["instances"] },
  { names: ["cpu"], ours: ["cpus"], example: "0.25 for 256 CPU units" },
  { names: ["memory", "memoryLimitMiB", "memoryMiB", "memoryReservationMiB"], ours: ["mem"], example: "Size.mebibytes(512)" },
  { names: ["ephemeralStorageGiB"], ours: ["disk"], example: "Size.gibibytes(20)" },
  { names: ["gpuCount"], ours: ["gpus"] },
  { names: ["serviceName", "family", "containerName"], ours: ["id"] },
  { names: ["containerPort", "portMappings"], beside: "cmd", ours: ["port"], example: "8080" },
  { names: ["containerPort", "portMappings", "port"], ours: ["container.portMappings"], example: "[{ containerPort: 8080 }]" },
  { names: ["networkMode"], ours: ["networks", "networking"] },
  { names: ["volumes", "mountPoints"], ours: ["container.volumes", "volumes"] },
  { names: ["sourcePath", "sourceVolume"], ours: ["hostPath"] },
  { names: ["linuxParameters"], ours: ["container.linuxInfo"] },
  { names: ["dockerLabels", "tags"], ours: ["labels"] },
  { names: ["placementConstraints", "placementStrategies", "capacityProviderStrategies", "nodeSelector"], ours: ["constraints"] },
  { names: ["stopTimeout"], ours: ["taskKillGracePeriod"] },
  { names: ["circuitBreaker"], ours: ["rollback"], example: "true" },
  { names: ["minHealthyPercent"], ours: ["upgradeStrategy.minimumHealthCapacity"], example: "0.5 for 50 percent" },
  { names: ["maxHealthyPercent"], ours: ["upgradeStrategy.maximumOverCapacity"], example: "0.5 for 150 percent" },
  { names: ["healthCheck", "healthCheckPath"], ours: ["healthCheckPath", "healthChecks"] },
  { names: ["healthCheckGracePeriod", "startPeriod"], ours: ["gracePeriod", "healthChecks[].gracePeriod"] },
  { names: ["retries", "unhealthyThresholdCount"], ours: ["maxConsecutiveFailures"] },
  { names: ["publicLoadBalancer", "assignPublicIp"], ours: ["routes[].internetFacing"] },
  { names: ["public"], ours: ["routes[].internetFacing"], example: "true" },
  {
    names: ["autoScaling", "autoscaling", "autoScaleTaskCount"],
    beside: "instances",
    advice: "set instances, because the library has no autoscaler for applications; if you run your own, set autoscaled to true",
  },
  { names: ["domainName"], ours: ["routes[].host", "publicHttps.domainName", "https.domainName"] },
  { names: ["loadBalancer", "cloudMapOptions", "serviceConnectConfiguration"], ours: ["routes"] },
  { names: ["cluster"], ours: ["marathon", "metronome", "masters"] },
  {
    names: ["taskRole", "executionRole"],
    beside: "cmd",
    advice: "call taskRole.addToPolicy() on the application or the job",
  },
  { names: ["connections"], beside: "cmd", advice: "call connections.allowTo() on the application or the job" },
  { names: ["logging", "logDriver", "enableLogging"], beside: "cmd", advice: "set taskLogs of the cluster or its masters" },
  {
    names: ["vpc", "vpcSubnets", "taskSubnets", "securityGroups"],
    beside: "cmd",
    advice: "set network or securityGroupIds of the agent pool, which its tasks share",
  },
];

const SCALING: readonly ForeignNames[] = [
  {
    names: ["minCapacity", "maxCapacity", "minSize", "maxSize", "autoScaling"],
    ours: ["scaling"],
    example: "AgentScaling.between(1, 10)",
  },
  { names: ["minSize"], ours: ["minCapacity"] },
  { names: ["maxSize"], ours: ["maxCapacity"] },
  {
    names: [
      "desiredCapacity",
      "desiredSize",
      "desiredCount",
      "defaultCapacity",
      "count",
      "minCapacity",
      "maxCapacity",
      "minSize",
      "maxSize",
    ],
    ours: ["desiredCapacity", "size"],
  },
  {
    names: ["spot", "spotPrice", "capacityType", "mixedInstancesPolicy"],
    ours: ["capacity"],
    example: 'Capacity.spot({ instanceTypes: ["m6i.large", "m6a.large"] })',
  },
  { names: ["onDemandBaseCapacity"], ours: ["onDemandBase"] },
  { names: ["targetUtilizationPercent", "targetCapacityPercent"], ours: ["targetAllocationPercent"] },
  { names: ["schedule", "recurrence"], ours: ["cron", "schedules"] },
  { names: ["updatePolicy", "maxUnavailable", "maxBatchSize"], ours: ["batchSize"] },
  { names: ["taskDrainTime"], ours: ["maxGracePeriod"] },
];

const MACHINES: readonly ForeignNames[] = [
  { names: ["machineImage", "ami", "amiType", "imageId"], ours: ["image"] },
  { names: ["instanceTypes", "defaultCapacityInstance"], ours: ["instanceType"], example: '"m6i.large"' },
  { names: ["keyPair", "sshKeyName", "remoteAccess"], ours: ["keyName"] },
  { names: ["blockDevices", "diskSize"], ours: ["rootVolumeSize"], example: "Size.gibibytes(50)" },
  { names: ["volumeSize"], ours: ["rootVolumeSize", "size"], example: "Size.gibibytes(50)" },
  { names: ["kmsKey", "encryptionKey", "secretsEncryptionKey"], ours: ["kmsKeyArn", "kmsKeyId", "machineDefaults.kmsKeyArn"] },
  { names: ["role", "nodeRole", "instanceProfile"], ours: ["instanceProfileName"] },
  { names: ["securityGroup", "securityGroups"], ours: ["securityGroupIds", "securityGroupId"] },
  { names: ["detailedMonitoring", "instanceMonitoring"], ours: ["monitoring"] },
  { names: ["requireImdsv2"], ours: ["httpTokens"], example: "HttpTokens.REQUIRED" },
  { names: ["ssmSessionPermissions"], ours: ["access"], example: "MachineAccess.systemsManager()" },
  { names: ["instanceName", "nodegroupName", "autoScalingGroupName"], ours: ["hostnamePrefix"] },
  { names: ["privateIpAddress"], ours: ["privateIp", "members[].privateIp"] },
  { names: ["labels"], ours: ["attributes"] },
  { names: ["userData", "init"], beside: "keyName", advice: "add files, packages, and services with a MachineContent" },
  { names: ["allowAllOutbound"], beside: "keyName", advice: "allow each port with connections.allowToCidr() of the component" },
];

const CLUSTERS: readonly ForeignNames[] = [
  { names: ["clusterName", "cluster"], ours: ["name", "cluster"] },
  { names: ["logging", "logRetention"], ours: ["taskLogs"], example: "{ retention: Duration.days(30) }" },
  {
    names: ["tags"],
    beside: "machineDefaults",
    advice: "set defaultTags of the AwsProvider for all resources, or machineDefaults.tags for those of the machines",
  },
  {
    names: ["applications", "jobs", "pools", "agentPools", "jenkins", "teams"],
    beside: "machineDefaults",
    advice: "call addApplication(), addJob(), addAgentPool(), addJenkins(), or addTeam() on the cluster",
  },
  { names: ["region"], beside: "machineDefaults", advice: "set it on the stack's AwsProvider" },
  {
    names: ["instanceType", "rootVolumeSize"],
    beside: "vendorKeys",
    advice: "set it for each group of machines, such as `nodes`, `agents`, or `traefik` of a MesosCluster",
  },
  { names: ["capacity"], ours: ["agents"] },
  { names: ["containerInsights", "containerInsightsV2"], ours: ["metrics"] },
  { names: ["vpc", "vpcId"], ours: ["network", "vpcId"] },
  { names: ["vpcSubnets", "subnets", "subnetIds", "privateSubnetIds"], ours: ["subnets", "network"] },
  { names: ["cidr", "ipAddresses", "vpcCidrBlock", "ipv4CidrBlock"], ours: ["cidrBlock"], example: '"10.20.0.0/16"' },
  { names: ["maxAzs", "availabilityZone"], ours: ["availabilityZones"], example: '["eu-west-1a", "eu-west-1b", "eu-west-1c"]' },
  { names: ["natGateways", "subnetConfiguration"], ours: ["network"] },
  { names: ["version"], ours: ["masters.packages", "packages", "binary.version", "archive.version"] },
  { names: ["gatewayEndpoints"], ours: ["s3Endpoint"] },
  { names: ["clientCidrs"], ours: ["cidrBlocks", "operatorCidrs"] },
  { names: ["domainZone", "hostedZone"], ours: ["hostedZoneId", "publicHttps.hostedZoneId", "https.hostedZoneId"] },
  { names: ["certificate"], ours: ["certificateArn", "publicHttps.certificateArn", "https.certificateArn"] },
  { names: ["publicLoadBalancer"], ours: ["internetFacing", "publicHttps", "https.internetFacing"] },
];

/** Without these fields of IAM, Terraform, and the AWS CDK, a statement would allow more. So "remove it" would be bad advice. */
const STATEMENTS: readonly ForeignNames[] = [
  {
    names: ["condition", "Condition"],
    ours: ["conditions"],
    example: '{ StringEquals: { "aws:RequestedRegion": "eu-west-1" } }',
  },
  {
    names: ["notActions", "NotAction", "notResources", "NotResource"],
    beside: "actions",
    advice: "list only the wanted actions and resources, or add a statement with PolicyEffect.DENY",
  },
];

/** The first entry that fits an interface applies. */
export const FOREIGN_NAMES: readonly ForeignNames[] = [...CLUSTERS, ...WORKLOADS, ...SCALING, ...MACHINES, ...STATEMENTS];
