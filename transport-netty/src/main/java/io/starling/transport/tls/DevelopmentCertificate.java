package io.starling.transport.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.util.io.pem.PemObjectGenerator;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * A self-signed certificate for this host. It is stored, so that a developer has to accept it only
 * once, and is regenerated shortly before it expires.
 *
 * @param certificate a PEM file
 * @param key a PEM file that only its owner can read
 */
record DevelopmentCertificate(Path certificate, Path key) {

  private static final Duration VALID = Duration.ofDays(365);
  private static final Duration RENEWED_BEFORE = Duration.ofDays(14);

  /** Loads the certificate from a directory, and generates it first if necessary. */
  static Credentials in(Path directory) throws IOException {
    DevelopmentCertificate files =
        new DevelopmentCertificate(
            directory.resolve("development.crt"), directory.resolve("development.key"));
    if (!files.isUsable()) {
      Files.createDirectories(directory);
      files.make();
    }
    return files.read();
  }

  private Credentials read() throws IOException {
    return Credentials.read(certificate, key, null);
  }

  /** False if the files expire soon, are missing, or are incomplete after a power failure. */
  private boolean isUsable() {
    try {
      X509Certificate present = read().chain().getFirst();
      return present.getNotAfter().toInstant().isAfter(Instant.now().plus(RENEWED_BEFORE));
    } catch (IOException missing) {
      return false;
    }
  }

  private void make() throws IOException {
    SelfSigned made =
        SelfSigned.make(
            "CN=localhost, O=Starling development",
            VALID,
            List.of("localhost", "127.0.0.1", "::1"));
    Files.deleteIfExists(key);
    if (key.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createFile(
          key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
    write(key, new JcaPKCS8Generator(made.key(), null));
    write(certificate, new JcaMiscPEMGenerator(made.certificate()));
  }

  private static void write(Path file, PemObjectGenerator content) throws IOException {
    try (PemWriter out = new PemWriter(Files.newBufferedWriter(file))) {
      out.writeObject(content);
    }
  }
}
