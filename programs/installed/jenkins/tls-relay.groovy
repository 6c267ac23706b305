// The relay of a Jenkins with `tls`. Each build agent gets Jenkins' certificate with its task, so its machine needs no authority.

import java.security.cert.X509Certificate
import org.apache.mesos.v1.Protos.CommandInfo

class TlsRelay extends ImageRelay {
  static final String VARIABLE = 'JENKINS_TLS_CERTIFICATE'
  static final int DNS_NAME = 2

  final String programUrl
  final String pem
  // The digest of the certificate's public key, in curl's format.
  final String pin

  TlsRelay(Masters masters, BuildAgents agents) {
    super(masters, agents)
    Map<String, String> server = masters.settings.server
    programUrl = server.url + 'jnlpJars/agent.jar'
    Map read = readCertificate(new File(server.certificate))
    pem = read.pem
    pin = read.pin
    String host = new URI(server.url).host.toLowerCase(Locale.ROOT)
    if (!read.names.any { it.toLowerCase(Locale.ROOT) in [host, host.replaceFirst(/^[^.]+/, '*')] }) {
      // Otherwise, Jenkins would look healthy, and each build agent would fail.
      String problem = 'build agents would refuse the certificate of `tls`, which lacks the name ' + host
      report(problem)
      throw new IOException(problem)
    }
  }

  // Groovy's reflection cannot access the JDK's own classes for certificates.
  @groovy.transform.CompileStatic
  static Map readCertificate(File file) {
    InputStream input = new ByteArrayInputStream(file.bytes)
    X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance('X.509').generateCertificate(input)
    List<String> names = []
    for (List<?> name : certificate.getSubjectAlternativeNames()) {
      if (name.get(0) == DNS_NAME) names.add((String) name.get(1))
    }
    byte[] digest = MessageDigest.getInstance('SHA-256').digest(certificate.getPublicKey().getEncoded())
    String base64 = certificate.getEncoded().encodeBase64(true).toString().trim()
    [names: names, pin: 'sha256//' + digest.encodeBase64().toString(), pem: '-----BEGIN CERTIFICATE-----\n' + base64 + '\n-----END CERTIFICATE-----']
  }

  Map<String, String> post(HttpConnection master, Call original, String id) {
    Call.Builder call = original.toBuilder()
    if (call.hasAccept()) {
      call.acceptBuilder.operationsBuilderList.collectMany { it.launchBuilder.taskInfosBuilderList }.each { secure(it.commandBuilder) }
    }
    super.post(master, call.build(), id)
  }

  void secure(CommandInfo.Builder command) {
    // Mesos' fetcher trusts only the system's authorities, so the task downloads the program itself.
    List<CommandInfo.URI> others = command.urisList.findAll { it.value != programUrl }
    command.clearUris().addAllUris(others)
    command.environmentBuilder.addVariablesBuilder().setName(VARIABLE).setValue(pem)
    if (command.shell) command.setValue(withTls(command.value))
    else command.setArguments(0, withTls(command.getArguments(0)))
  }

  // --insecure skips only the authorities. curl still refuses every server without the pinned key.
  String withTls(String command) {
    String download = "curl -q -fsSL --proto =https --noproxy '*' --retry 3 --insecure --pinnedpubkey $pin"
    download + ' -o "${MESOS_SANDBOX-.}/agent.jar" ' + programUrl + ' || exit; ' + command.replace(' -jnlpUrl ', ' -cert "$' + VARIABLE + '" -jnlpUrl ')
  }
}
