package io.starling.contract.partner;

import io.starling.transport.tls.SelfSigned;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Two TLS servers for 127.0.0.1.
 *
 * @param authority a PEM file with the certificate of the trusted server
 */
record Certificates(SSLContext trusted, SSLContext untrusted, Path authority) {

  static Certificates create(Path directory) throws Exception {
    SelfSigned trusted = sign("trusted");
    String pem =
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(Base64.getEncoder().encodeToString(trusted.certificate().getEncoded()));
    Path authority = Files.writeString(directory.resolve("ca.pem"), pem);
    return new Certificates(server(trusted), server(sign("untrusted")), authority);
  }

  private static SelfSigned sign(String subject) throws Exception {
    return SelfSigned.make("CN=" + subject, Duration.ofDays(90), List.of("127.0.0.1"));
  }

  private static SSLContext server(SelfSigned identity) throws Exception {
    char[] password = "password".toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("key", identity.key(), password, new Certificate[] {identity.certificate()});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }
}
