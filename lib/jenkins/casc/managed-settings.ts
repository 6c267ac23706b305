import { ErrorDetails } from "../../core/errors";
import { Setting } from "./setting";

// The plugin also accepts the name of an implementation's class, with or without its suffix.
export const LOCAL_REALM = "jenkins.securityRealm.local|hudsonPrivate|hudsonPrivateSecurityRealm";
export const FULL_CONTROL =
  "jenkins.authorizationStrategy.loggedInUsersCanDoAnything|fullControlOnceLoggedIn|fullControlOnceLoggedInAuthorizationStrategy";

const NEEDS_LOGIN = "use a strategy that requires authentication";

/** The settings that the library decides: their keys, the fix, and a key below them that makes them acceptable. */
const MANAGED: ReadonlyArray<readonly [keys: string, fix: string, unless?: string]> = [
  ["jenkins.clouds.mesos|mesosCloud", "remove the cloud mesos, and use agentTemplates"],
  ["jenkins.slaveAgentPort", "remove it, and use slaveAgentPort"],
  ["jenkins.securityRealm.none", "use a realm with authentication"],
  ["jenkins.authorizationStrategy.unsecured", NEEDS_LOGIN],
  ["jenkins.authorizationStrategy.legacy|legacyAuthorizationStrategy", NEEDS_LOGIN],
  [
    FULL_CONTROL,
    "set allowAnonymousRead: false in loggedInUsersCanDoAnything, or everyone can read jobs and build logs without authentication",
    "allowAnonymousRead",
  ],
  ["unclassified.location|jenkinsLocation|jenkinsLocationConfiguration.url", "remove it, and set `https` or `url`"],
];

export function managedSettings(root: Setting): ErrorDetails[] {
  return MANAGED.flatMap(([keys, fix, unless]) =>
    root
      .all(keys)
      .filter((setting) => unless === undefined || setting.get(unless) === undefined)
      .map(({ label }) => ({ what: `${label} conflicts with a setting of the library`, fix })),
  );
}
