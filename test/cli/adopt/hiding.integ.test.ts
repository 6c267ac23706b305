import { evaluateInProgram } from "../../fakes/adopt/fake-host";
import { PYTHONS } from "../../support/programs/pythons";

/** Each `<...>` is a password. */
const TEXTS = [
  "zk://mesos:<p@ss w0rd>@zk-1:2181,zk-2:2181/mesos",
  "a=postgres://app:<x/y@z>@db/app b=amqp://guest:<guest>@queue",
  "https://<0123456789abcdef0123>@git.example.com/a.git",
  "./run --db-password <one> --api-key=<two> --port 80 -Djavax.net.ssl.keyStorePassword=<three>",
  `DB_PASS='<a b>' GITHUB_TOKEN="<c d>" ./run`,
  'Environment="MARATHON_SSL_KEYSTORE_PASSWORD=<a b>" "OTHER=c"',
  String.raw`echo "{\"password\": \"<one>\"}" '{"clientSecret":"<two>"}'`,
  "curl -u admin:<one> -H 'Authorization: Bearer <abcDEF0123456789>' https://example.com/?apiKey=<three>&page=2",
  "mysql -uroot -p<one> && redis-server --requirepass <two>",
  "key: <-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY----->",
  "admin:<$apr1$abcdefgh$0123456789abcdefghijkl> https://hooks.slack.com/services/<T0/B0/abc>",
  "https://example.com/a?X-Amz-Signature=<one>&sig=<two>&key=<three>&page=2",
  "Server=a;Pwd=<one;> root:<two>@tcp(db:3306)/x jdbc:oracle:thin:scott/<three>@db",
  'user_admin="<one>"; password:<two> stats auth admin:<three> a:<{SHA}abc=>',
  "redis-cli -h a -a <one> && mongo -p <two>\nrequirepass <three>",
  "curl -H 'X-Api-Key:<one>' \\\n -u a:<two>",
  "PGPASS=<a> ADMINPASS=<b> ROOTPW=<c> SECRETKEY=<d> KEY=<e> VAULT_SECRET_ID=<f> TOKEN_ID=g",
  "htpasswd -cb users editor <one> && rabbitmqctl add_user app <two>; echo app:<three> | chpasswd",
  "htpasswd -b users editor <one> 2>/dev/null; user_kafka-1='<two>'",
  "mysql -e \"CREATE USER a IDENTIFIED BY '<one>'\" && ldapsearch -x -w <two> -b dc=a && cat /etc/passwd users",
  `./run --login app:<one> -Dproxy.authentication=app:<two> ADMIN_ACCOUNT="a@b.example:<c d>" '{"proxyLogin":"app:<three>"}'`,
  "app:<one>@db.example:5432/shop",
  "AUTH_SERVER=auth:8080 --user 1000:1000 USER_ROLE=arn:aws:iam::1:role/a LOGIN_PAGE=https://a.example AUTHOR=a:b",
  "app:1.2@sha256:9f86",
  "--launch_tokens 100 KEY_SIZE=2048 COOKIE_DOMAIN=example.com",
  "http://example.com:8080/users/a@b vault/token:1.2 --password $DB_PASSWORD --token-file /run/token --bypass yes",
  "--launch_token_refresh_interval 30 --password=$(cat /run/secrets/db) PASSWORD=/run/secrets/db cd $PWD",
];

const DEFINITION = {
  id: "/token=keeper",
  cmd: "./run <Tr0ub4dor&3> <Maple-Lantern-71>",
  args: ["--password", "<one>", "--user", "two", "--login", "app:<three>"],
  env: {
    DB_PASSWORD: "<Tr0ub4dor&3>",
    PGPASSWORD: "<postgres>",
    awsSecretAccessKey: "<ü>",
    SESSION_KEY: "<1234>",
    CONFIG: '{"db": {"password": "<inner>"}, "passwords": ["<a>"]}',
    ...Object.fromEntries(
      "API_KEYS AUTH_TOKENS ENCRYPTION_KEY_BASE64 SIGNING_KEY_V2 SSH_KEY_B64 RABBITMQ_ERLANG_COOKIE"
        .split(" ")
        .map((name) => [name, "<plain>"]),
    ),
    SCALER_AUTHENTICATION: "scaler:<Maple-Lantern-71>",
    AUTH_LOGIN: "admin:<8080>",
    PROXY: '{"users": ["a:<plum pie>"]}',
    AUTH_MODE: "basic",
    LOGIN_BANNER: "Note: members only",
    GOSSIP: "<cg8StVXbQJ0gPvMd9o7yrg>==",
    ACCOUNT: "<2c26b46b68ffc68ff99b453c1d304134>",
    CLIENT: "<0b9e2c1a-5d4f-4e7b-8a36-1c2d3e4f5a6b>",
    JAVA_OPTS: "-XX:+UseConcMarkSweepGC -XX:MaxGCPauseMillis=20 -Dlog4j2.formatMsgNoLookups=true -Dstart=20190301100000",
    COOKIE_DOMAIN: "example.com",
    DB_TYPE: "postgres",
    PASSWORD_FILE: "password.txt",
    EMPTY_PASSWORD: "",
    FROM_STORE: { secret: "database" },
  },
  healthChecks: [{ command: ["htpasswd", "-vb", "users", "editor", "<plum>"] }],
  labels: { "traefik.frontend.rule": "Host:a", API_TOKEN: "<label>", "traefik.frontend.auth.basic.users": "a:<x,b:y>" },
  secrets: { database: { source: "/db/password" } },
  container: {
    docker: {
      image: "app@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a09",
      parameters: [
        { key: "env", value: "ROOT_PASSWORD=<two>" },
        { key: "env", value: "SMTP_LOGIN=mail:<four>" },
        { key: "label", value: "a=b" },
      ],
    },
  },
  instances: 1,
  user: null,
};

const plain = (text: string) => text.replace(/<([^<>]*)>/g, "$1");
const blanked = (text: string) => text.replace(/<[^<>]*>|\(secret [0-9a-f]{24}\)/g, "*");

describe.each(PYTHONS)("with %s, a machine hides", (python) => {
  let lines: string[];
  beforeAll(async () => {
    const given = { texts: TEXTS.map(plain), definition: JSON.parse(plain(JSON.stringify(DEFINITION))) };
    const results = '[Hider("k").text(each) for each in given["texts"]] + [Hider("k").definition(given["definition"])]';
    lines = await evaluateInProgram(python, `map(json.dumps, ${results})`, given);
  });

  test("the passwords in free text, and nothing else", () => {
    expect(lines.slice(0, -1).map((line) => blanked(JSON.parse(line)))).toEqual(TEXTS.map(blanked));
  });

  test("the passwords of a definition, also where they occur again, but no reference to a secret", () => {
    expect(JSON.parse(blanked(lines.at(-1) ?? ""))).toEqual(JSON.parse(blanked(JSON.stringify(DEFINITION))));
  });
});
