import { isOfRecord } from "../../../../lib/contracts/stack/record-name";
import { always, anyOf, each, isForNew, Judgement, Judgements, Proof, separate } from "./judgement";
import { keepsTeamParameter } from "./teams";

const hasFileBucket: Proof = ({ before, after }) =>
  (before.exists ? before : after).get("bucket").text.startsWith("mesos-files-");

/** The library's own parts of its bucket, whose files it can write again. */
const isInFileStore: Proof = (resource, stack) =>
  hasFileBucket(resource, stack) && resource.isNamed("object", "bucket-policy", "public-access");

const PART_OF_BUCKET: Judgement = {
  create: anyOf(isForNew("bucket"), isInFileStore),
  update: isInFileStore,
  delete: isInFileStore,
};

/** The library's records of the stack and of the voters. Their conditions refuse an unsafe change. */
const isRecord: Proof = (resource) => isOfRecord(resource.address) || resource.isNamed("membership_record", "membership_stage");

/** An alarm can also stop instances, scale a pool, or call a function. */
const onlyNotifies: Proof = (resource, stack) =>
  ["alarm_actions", "ok_actions", "insufficient_data_actions"].every((argument) => {
    const [before, after] = [resource.before.get(argument), resource.after.get(argument)];
    const targets = stack.usedBy(resource, argument);
    const known = [...before.items, ...after.items].filter(({ isUnknown }) => !isUnknown);
    return (
      known.every(({ text }) => /^arn:[\w-]+:sns:/.test(text)) &&
      (!after.hasUnknownPart || (targets.length > 0 && targets.every(({ type }) => type === "aws_sns_topic")))
    );
  });

const isForAlarm: Proof = (resource) => resource.isNamed("scheduled-event-rule", "machines-of-other-stacks-rule");

/** A retention of 0 is unlimited. */
const keepsLinesLonger: Proof = ({ before, after }) => {
  const [old, wanted] = [before, after].map((side) => side.get("retention_in_days").raw);
  return typeof wanted === "number" && (wanted === 0 || (typeof old === "number" && old !== 0 && wanted >= old));
};

/** Storage, alarms, Terraform's own records, and the resources that users often put beside a cluster. */
export const SERVICES: Judgements = {
  aws_s3_bucket: { create: always, delete: hasFileBucket },
  ...each(["aws_s3_object", "aws_s3_bucket_policy", "aws_s3_bucket_public_access_block"], PART_OF_BUCKET),
  aws_ssm_parameter: {
    create: anyOf(isRecord, ({ after }) => after.get("overwrite").raw !== true),
    update: anyOf(isRecord, keepsTeamParameter),
    delete: isRecord,
  },
  aws_cloudwatch_metric_alarm: { create: onlyNotifies, update: onlyNotifies, delete: onlyNotifies },
  // The library's rules have no targets.
  aws_cloudwatch_event_rule: { create: always, update: isForAlarm, delete: isForAlarm },
  aws_cloudwatch_dashboard: { create: always, update: always, delete: always },
  aws_cloudwatch_log_group: {
    create: always,
    update: { retention_in_days: keepsLinesLonger, skip_destroy: ({ after }) => after.get("skip_destroy").raw === true },
    delete: ({ before }) => before.get("skip_destroy").raw === true,
  },
  // Without a provisioner, they exist only in the state.
  ...each(["terraform_data", "null_resource"], { create: always, update: always, delete: always }),
  ...separate("random_id", "random_password", "random_string"),
  ...separate("aws_sns_topic", "aws_sns_topic_subscription", "aws_sqs_queue"),
  ...separate("aws_db_instance", "aws_db_subnet_group", "aws_rds_cluster", "aws_rds_cluster_instance", "aws_dynamodb_table"),
  ...separate("aws_ecr_repository", "aws_efs_file_system", "aws_kms_key", "aws_kms_alias", "aws_secretsmanager_secret"),
};
