import { evaluateInProgram } from "../../support/adopt/made-up-machine";
import { PYTHONS } from "../../support/pythons";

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
  "http://example.com:8080/users/a@b vault/token:1.2 --password $DB_PASSWORD --token-file /run/token --bypass yes",
  "--launch_token_refresh_interval 30 --password=$(cat /run/secrets/db) PASSWORD=/run/secrets/db cd $PWD",
];

const DEFINITION = {
  id: "/token=keeper",
  cmd: "./run <Tr0ub4dor&3>",
  args: ["--password", "<one>", "--user", "two"],
  env: {
    DB_PASSWORD: "<Tr0ub4dor&3>",
    PGPASSWORD: "<postgres>",
    awsSecretAccessKey: "<ü>",
    SESSION_KEY: "<1234>",
    CONFIG: '{"db": {"password": "<inner>"}, "passwords": ["<a>"]}',
    DB_TYPE: "postgres",
    PASSWORD_FILE: "password.txt",
    EMPTY_PASSWORD: "",
    FROM_STORE: { secret: "database" },
  },
  labels: { "traefik.frontend.rule": "Host:a", API_TOKEN: "<label>" },
  secrets: { database: { source: "/db/password" } },
  container: {
    docker: {
      parameters: [
        { key: "env", value: "ROOT_PASSWORD=<two>" },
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
