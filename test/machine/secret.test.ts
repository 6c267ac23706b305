import { Secret } from "../../lib";

const ARN = "arn:aws:secretsmanager:eu-west-1:123456789012:secret:mesos/db-AbCdEf";
const KEY = "arn:aws:kms:eu-west-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab";
const TOKEN = "${TfToken[FAKED.7]}";

describe("Secret refers", () => {
  test.each(["secret", "marathon.secret_1-a", "/mesos", "/a/b/c", "/1/2/3/4/5/6/7/8/9/10/11/12/13/14/15", "awesome"])(
    "to the parameter %s",
    (name) => {
      expect(Secret.fromParameter(name)._reference).toEqual({ kind: "parameter", name });
    },
  );

  test.each([
    ARN,
    "arn:aws-cn:secretsmanager:cn-north-1:123456789012:secret:a/b_c+d=e.f@g-h-1a2B3c",
    "arn:aws-us-gov:secretsmanager:us-gov-west-1:123456789012:secret:a-123456",
  ])("to %s", (secretArn) => {
    expect(Secret.fromSecretsManager(secretArn)._reference).toEqual({ kind: "secretsManager", secretArn });
  });

  test("to a secret with its key and field", () => {
    expect(Secret.fromParameter("/a", { kmsKeyArn: KEY })._reference).toEqual({ kind: "parameter", name: "/a", kmsKeyArn: KEY });
    expect(Secret.fromSecretsManager(ARN, { kmsKeyArn: KEY, jsonField: 'pass "word"' })._reference).toEqual({
      kind: "secretsManager",
      secretArn: ARN,
      jsonField: 'pass "word"',
      kmsKeyArn: KEY,
    });
  });

  test("to names and ARNs that are known after apply", () => {
    expect(Secret.fromParameter(`/mesos/${TOKEN}/a b`)._reference).toMatchObject({ name: `/mesos/${TOKEN}/a b` });
    expect(Secret.fromSecretsManager(TOKEN, { kmsKeyArn: TOKEN })._reference).toMatchObject({
      secretArn: TOKEN,
      kmsKeyArn: TOKEN,
    });
  });

  test.each([
    [":password::", "password"],
    [":password:AWSCURRENT:", "password"],
    [":::", undefined],
  ])("to the field that ECS selects with %s", (ending, jsonField) => {
    for (const secretArn of [ARN, TOKEN]) {
      expect(Secret.fromSecretsManager(secretArn + ending)._reference).toEqual({ kind: "secretsManager", secretArn, jsonField });
    }
  });

  test("to unchanged plain text", () => {
    expect(Secret.unsafePlainText(" a\n")._reference).toEqual({ kind: "plainText", text: " a\n" });
  });
});

describe("Secret rejects", () => {
  test.each([
    "",
    "a b",
    "a/b",
    "/",
    "/a/",
    "//a",
    "/a//b",
    "pässword",
    "name:1",
    "arn:aws:ssm:eu-west-1:123456789012:parameter/a",
    "/1/2/3/4/5/6/7/8/9/10/11/12/13/14/15/16",
    `/${"a".repeat(1011)}`,
  ])("the parameter name %j", (name) => {
    expect(() => Secret.fromParameter(name)).toThrow(
      /^\[Secret\] name must be the name of a Systems Manager parameter.*; use letters, digits, and \. _ -/,
    );
  });

  test.each(["aws", "AWS-secret", "ssm.a", "/aws/reference/secretsmanager/a", "/SSM/a"])(
    "the reserved parameter name %s",
    (name) => {
      expect(() => Secret.fromParameter(name)).toThrow(
        `[Secret] name must not start with aws or ssm, which AWS reserves, got "${name}"; use a different parameter`,
      );
    },
  );

  test.each([
    "mesos/db",
    "arn:aws:secretsmanager:eu-west-1:123456789012:secret:mesos/db",
    `${ARN}:password`,
    `${ARN}:password:AWSPREVIOUS:`,
    `${TOKEN}:password:AWSPREVIOUS:`,
    `${TOKEN}:password::1234`,
    `${TOKEN}:password:`,
    `mesos/${TOKEN}`,
    `arn:aws:ssm:${TOKEN}:123456789012:parameter/db`,
    `arn:aws:secretsmanager:${TOKEN}:123456789012:secret:db-AbCdEf:password`,
    "arn:aws:secretsmanager:eu-west-1:1234:secret:db-AbCdEf",
    "arn:aws:ssm:eu-west-1:123456789012:parameter/db-AbCdEf",
  ])("the secret ARN %j", (arn) => {
    expect(() => Secret.fromSecretsManager(arn)).toThrow(/^\[Secret\] secretArn must be the complete ARN of a secret.*jsonField/);
  });

  test("two fields", () => {
    expect(() => Secret.fromSecretsManager(`${ARN}:a::`, { jsonField: "b" })).toThrow("jsonField must not be set");
  });

  test.each(["", TOKEN])("the jsonField %j", (jsonField) => {
    expect(() => Secret.fromSecretsManager(ARN, { jsonField: jsonField })).toThrow(
      "[Secret] jsonField must be the literal name of a field",
    );
  });

  test.each(["", "alias/a", "arn:aws:kms:eu-west-1:123456789012:alias/a", "1234abcd-12ab-34cd-56ef-1234567890ab"])(
    "the kmsKeyArn %j",
    (kmsKeyArn) => {
      const message = "[Secret] kmsKeyArn must be the ARN of a key, because permissions do not apply to aliases";
      expect(() => Secret.fromParameter("a", { kmsKeyArn })).toThrow(message);
      expect(() => Secret.fromSecretsManager(ARN, { kmsKeyArn })).toThrow(message);
    },
  );

  test.each(["", `hidden${TOKEN}`])("the text %j, without showing it", (text) => {
    expect(() => Secret.unsafePlainText(text)).toThrow(
      "[Secret] text must be at least one character, without Terraform references, which would not be escaped; " +
        "store the secret in a parameter, and use Secret.fromParameter()",
    );
  });
});

test.each(["rds!db-0b1c2d3e-AbC123", "events!connection/web/0b1c2d3e-AbC123"])(
  "accepts the secret %s, which AWS manages",
  (name) => {
    const secretArn = `arn:aws:secretsmanager:eu-central-1:123456789012:secret:${name}`;
    expect(Secret.fromSecretsManager(secretArn)._reference).toMatchObject({ secretArn });
  },
);
