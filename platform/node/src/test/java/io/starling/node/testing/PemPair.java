package io.starling.node.testing;

import io.starling.transport.tls.SelfSigned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** The files of a self-signed certificate for 127.0.0.1. */
public record PemPair(Path certificate, Path key) {

  /** Returns {@code NAME.crt} and {@code NAME.key}, which need not exist. */
  public static PemPair in(Path directory, String name) {
    return new PemPair(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
  }

  /** Replaces both files with a new certificate. */
  public SelfSigned renew(Duration valid) throws IOException, GeneralSecurityException {
    SelfSigned made = SelfSigned.make("CN=test", valid, List.of("127.0.0.1"));
    Files.writeString(certificate, pem("CERTIFICATE", made.certificate().getEncoded()));
    Files.writeString(key, pem("PRIVATE KEY", made.key().getEncoded()));
    return made;
  }

  public static String pem(String type, byte[] encoded) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(type, Base64.getMimeEncoder().encodeToString(encoded), type);
  }
}
