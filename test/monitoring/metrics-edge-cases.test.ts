import { Duration, MetricsAlarms, MetricsDestination } from "../../lib";
import { collectsAllMetrics } from "../../lib/monitoring/mesos-metrics-model";
import { casesOf, NO_SECRET, SECRET, testValues } from "../support/inputs/edge-cases";
import { CA, metrics, TOPIC } from "./telegraf";

const CLOUD_WATCH = MetricsDestination.cloudWatch();
const [ADMIN, READER] = ["admin", "reader"].map((principal) => ({ principal, secret: SECRET }));

const alarmed = (alarms: MetricsAlarms, interval = 30) =>
  metrics({ destinations: [CLOUD_WATCH], alarms, interval: Duration.seconds(interval) });
const { accepts, rejects } = casesOf(metrics);

testValues("ca", (ca) => metrics({ ca }), {
  valid: [CA, `# Root\n${CA}${CA}`],
  invalid: ["/etc/ssl/ca.pem", ` ${CA}`, CA.replace("\nMIIB", "MIIB"), CA.replace("MIIB\n", "MIIB"), `${CA.trim()}x`],
});
testValues("okActions", (arn) => alarmed({ okActions: [arn] }), {
  valid: [TOPIC, "arn:aws-us-gov:ssm-incidents::123456789012:response-plan/a"],
  invalid: ["operators", ` ${TOPIC}`, `${TOPIC} `],
});
testValues("period", (seconds) => alarmed({ period: Duration.seconds(seconds) }, 90), {
  valid: [180],
  invalid: [120, 0, 210, 86_460],
});
testValues("evaluationPeriods", (evaluationPeriods) => alarmed({ evaluationPeriods, period: Duration.days(1) }), {
  valid: [1],
  invalid: [0, 2],
});
testValues("expectedAgents", (expectedAgents) => alarmed({ expectedAgents }), { valid: [1], invalid: [0] });

rejects("an empty list of destinations", { destinations: [] });
rejects("CloudWatch twice", { destinations: [CLOUD_WATCH, CLOUD_WATCH] });
rejects("alarms without CloudWatch", { alarms: {} });
rejects("a credential without a Secret", { credential: { principal: "reader", secret: NO_SECRET } });
rejects("a missing credential", {}, { credentials: [ADMIN, READER] });

accepts("any credential of the masters", { credential: READER }, { credentials: [ADMIN, READER] });

test("the file of the CA ends with one line break", () => {
  expect([CA, CA.trim()].map((ca) => metrics({ ca }).ca)).toEqual([CA, CA]);
});

test("alarms alone have no actions, and need no other metrics", () => {
  expect(alarmed({}).alarms?.alarmActions).toEqual([]);
  expect(collectsAllMetrics(alarmed({}))).toBe(false);
});

test("Prometheus expects as many agents as the alarms do, unless it has its own number", () => {
  const expected = (expectedAgents?: number) => {
    const destinations = [CLOUD_WATCH, MetricsDestination.prometheus({ clusterName: "prod", expectedAgents })];
    return metrics({ destinations, alarms: { expectedAgents: 5 } }).discovery?.expectedAgents;
  };

  expect([expected(), expected(7)]).toEqual([5, 7]);
});
