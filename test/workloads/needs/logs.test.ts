import { Testing } from "cdktf";
import { TerraformVariable } from "cdktf";
import { Synthesized } from "../../support/cluster";
import { importedCluster, messagesOf, OLD_SYSTEM, WorkloadProps } from "./workloads";

const clusterWithLogs = () => importedCluster({ taskLogs: { logGroupPrefix: "/mesos/prod" } });
const withParameter = (key: string, value: string) => ({ dockerTask: { hasOwnNetwork: true, parameters: [{ key, value }] } });

test("a container sends its output to a group that exists before the release", () => {
  const { stack, addWorkload } = clusterWithLogs();
  const definition = { container: { docker: {} } };
  addWorkload("Shop", { definition });

  const options = [
    "awslogs-region=eu-west-1",
    "awslogs-group=/mesos/prod/applications/shop",
    "tag={{or .ContainerLabels.MESOS_TASK_ID .Name}}",
    "mode=non-blocking",
    "awslogs-max-buffered-events=100000",
  ];
  expect(definition.container.docker).toEqual({
    parameters: [{ key: "log-driver", value: "awslogs" }, ...options.map((value) => ({ key: "log-opt", value }))],
  });
  expect(Synthesized.of(stack).resource("terraform_data", "Shop/step").depends_on).toEqual([
    expect.stringMatching(/^aws_cloudwatch_log_group\.Shop_/),
  ]);
});

describe("a workload", () => {
  const { stack, addWorkload } = clusterWithLogs();
  const reference = new TerraformVariable(stack, "value", {}).stringValue;
  const LOST = "or accept that its output is lost with its agent";
  let count = 0;

  function outcomeOf(props: WorkloadProps) {
    const definition = { container: { docker: {} } };
    const { scope } = addWorkload(`Shop ${++count}`, { definition, ...props });
    return { isSent: JSON.stringify(definition).includes("awslogs"), warnings: messagesOf(scope).warnings };
  }

  test.each([
    ["log-opt", "awslogs-datetime-format=%Y"],
    ["log-opt", "cache-max-size=1m"],
    ["log-opt", "max-buffer-size=4m"],
    ["log-opt", `${reference}=1`],
    ["label", "team=shop"],
  ])("sends its output with the parameter %s %s", (key, value) => {
    expect(outcomeOf(withParameter(key, value))).toEqual({ isSent: true, warnings: [] });
  });

  test("keeps its own driver without a warning", () => {
    const parameters = [
      { key: "log-opt", value: "max-size=1g" },
      { key: "log-driver", value: "json-file" },
    ];
    expect(outcomeOf({ dockerTask: { hasOwnNetwork: true, parameters } })).toEqual({ isSent: false, warnings: [] });
  });

  test.each([
    ["syslog-tag", "shop"],
    ["max-size", reference],
  ])("gets a warning for the option %s of a different driver", (option, value) => {
    expect(outcomeOf(withParameter("log-opt", `${option}=${value}`))).toEqual({
      isSent: false,
      warnings: [
        "taskLogs cannot keep the output of the application /shop, because the driver awslogs does not accept one of its log-opt " +
          `parameters, got "${option}"; remove that parameter, or choose a driver with the parameter log-driver [ack: task-logs-not-sent]`,
      ],
    });
  });

  test.each([
    ["application", "give it a Docker image"],
    ["pod", "use applications with Docker images"],
  ] as const)("of the kind %s gets a warning outside of the Docker engine", (kind, fix) => {
    expect(outcomeOf({ kind, dockerTask: undefined }).warnings).toEqual([
      `taskLogs cannot keep the output of the ${kind} /shop, because it does not run in the Docker engine; ${fix}, ${LOST} [ack: task-logs-not-sent]`,
    ]);
  });

  test("gets a warning if its ID is a reference", () => {
    expect(outcomeOf({ id: reference }).warnings).toEqual([
      "taskLogs cannot name a log group for this application, because its id is known only after apply; use a literal id [ack: task-logs-not-sent]",
    ]);
  });
});

test("looks up the existing groups once for all applications", () => {
  const { stack, addPool, addWorkload } = clusterWithLogs();
  addPool("Agents");
  addWorkload("Shop");
  addWorkload("Blog", { id: "/blog" });

  const { data, import: imports } = JSON.parse(Testing.synth(stack));
  expect(Object.values(data.aws_cloudwatch_log_groups)).toEqual([{ log_group_name_prefix: "/mesos/prod/" }]);
  expect(imports).toHaveLength(2);
});

test("refuses a pool with an old Docker, and warns about a pool that it cannot grant permissions", () => {
  const { addPool, importPool, addWorkload } = clusterWithLogs();
  const { scope } = addWorkload("Shop");
  addPool("Agents");
  addPool("Old", OLD_SYSTEM);
  importPool("Imported");

  expect(messagesOf(scope)).toEqual({
    errors: [
      "taskLogs requires a system whose distribution has Docker 20.10 or later, such as Ubuntu 22.04, but /shop can run on test/Old, " +
        'got "CentOS 7"; set `pool` to a pool with a newer system, or choose a driver with the Docker parameter log-driver, such as json-file',
    ],
    warnings: [
      "taskLogs cannot grant permissions to test/Imported, because this app does not create its machines; give Docker 20.10 or later on them " +
        "credentials that allow logs:CreateLogStream and logs:PutLogEvents on the log groups /mesos/prod/* [ack: task-logs-need-permission]",
    ],
  });
});
