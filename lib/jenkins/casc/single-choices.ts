import { WarningDetails } from "../../core/warning-ids";
import { listed, placeText, Setting } from "./setting";

/** The settings of Jenkins and of common plugins whose only key names an implementation. In a list, that applies to each item. */
const CHOICES = [
  "jenkins.securityRealm|authorizationStrategy|crumbIssuer|markupFormatter|projectNamingStrategy",
  "jenkins.primaryView|viewsTabBar|myViewsTabBar",
  "jenkins.clouds|nodes|views|nodeProperties|globalNodeProperties",
  "jenkins.nodes.permanent.launcher|retentionStrategy|nodeProperties",
  "jenkins.nodes.permanent.launcher.ssh.sshHostKeyVerificationStrategy",
  "jenkins.securityRealm.ldap|oic.userIdStrategy|groupIdStrategy",
  "jenkins.securityRealm.ldap.configurations.groupMembershipStrategy",
  "jenkins.securityRealm.oic.serverConfiguration",
  "credentials.system.domainCredentials.credentials",
  "credentials.system.domainCredentials.credentials.basicSSHUserPrivateKey.privateKeySource",
  "globalCredentialsConfiguration.configuration.providerFilter|typeFilter",
  "security.gitHostKeyVerificationConfiguration.sshHostKeyVerificationStrategy",
  "security.queueItemAuthenticator.authenticators",
  "tool.mavenGlobalConfig.settingsProvider|globalSettingsProvider",
  "unclassified.artifactManager.artifactManagerFactories",
  "unclassified.buildDiscarders.configuredBuildDiscarders",
  "unclassified.fingerprints|junitTestResultStorage.storage",
  "unclassified.globalLibraries.libraries.retriever",
  "unclassified.globalLibraries.libraries.retriever.modernSCM|legacySCM.scm",
  "appearance.themeManager.theme",
];

/** Finds the settings that name several implementations, for example because two files each choose a realm. */
export function ambiguousChoices(root: Setting): WarningDetails[] {
  return CHOICES.flatMap((keys) => root.all(keys)).flatMap((setting) =>
    setting.node.kind === "list"
      ? setting.children.flatMap((item) =>
          ambiguity(item, "indent the settings below their type, and start a new item for each type"),
        )
      : ambiguity(setting, "keep one of them"),
  );
}

function ambiguity({ node, children, position }: Setting, fix: string): WarningDetails | [] {
  const entries = children.filter(({ isDropped }) => !isDropped).map((each) => each.position);
  if (node.kind !== "mapping" || entries.length < 2) {
    return [];
  }

  const names = listed(entries.map(({ name, place }) => `${name} (${placeText(place)})`));
  return { id: "jenkins-invalid-yaml", what: `${position.key} must name one type, or Jenkins does not start, got ${names}`, fix };
}
