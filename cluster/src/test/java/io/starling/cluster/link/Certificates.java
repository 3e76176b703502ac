package io.starling.cluster.link;

import io.starling.cluster.port.ClusterSettings.Tls;
import io.starling.transport.tls.SelfSigned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** Writes the files of {@code cluster.tls}. Each certificate is its own authority. */
final class Certificates {

  private Certificates() {}

  /** Returns the files of a new certificate. All nodes that use them trust each other. */
  static Tls create(Path directory, String name) throws IOException, GeneralSecurityException {
    Tls files =
        new Tls(
            directory.resolve(name + ".crt"),
            directory.resolve(name + ".key"),
            directory.resolve(name + "-ca.crt"));
    write(files, name);
    return files;
  }

  /** Replaces the key and the certificate. */
  static void renew(Tls files, String name) throws IOException, GeneralSecurityException {
    FileTime before = Files.getLastModifiedTime(files.certificate());
    write(files, name);
    Files.setLastModifiedTime(files.certificate(), FileTime.fromMillis(before.toMillis() + 1000));
  }

  private static void write(Tls files, String name) throws IOException, GeneralSecurityException {
    SelfSigned made = SelfSigned.make("CN=" + name, Duration.ofDays(1), List.of());
    String certificate = pem("CERTIFICATE", made.certificate().getEncoded());
    Files.writeString(files.certificate(), certificate);
    Files.writeString(files.authority(), certificate);
    Files.writeString(files.key(), pem("PRIVATE KEY", made.key().getEncoded()));
  }

  private static String pem(String type, byte[] der) {
    String body = Base64.getMimeEncoder().encodeToString(der);
    return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
  }
}
