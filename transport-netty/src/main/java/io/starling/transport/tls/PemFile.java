package io.starling.transport.tls;

import io.starling.settings.FileTrouble;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMException;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/** A file with certificates, revocation lists or a key in PEM format. */
final class PemFile {

  private static final Pattern BOUNDARY = Pattern.compile("-----(BEGIN|END) [A-Z0-9 ]+-----");
  private static final Pattern END = Pattern.compile("-----END ");

  /** A line whose first visible character is {@code #}. OpenSSL finds no boundary in it. */
  private static final Pattern COMMENT = Pattern.compile("(?<![^\\r\\n])[^\\r\\n!-~]*#[^\\r\\n]*");

  private static final Set<String> CERTIFICATE =
      Set.of(
          PEMParser.TYPE_CERTIFICATE,
          PEMParser.TYPE_X509_CERTIFICATE,
          PEMParser.TYPE_TRUSTED_CERTIFICATE);

  private final Path path;
  private final byte[] bytes;
  private final String text;

  private PemFile(Path path, byte[] bytes) {
    this.path = path;
    this.bytes = bytes;
    // The parser skips a block whose boundaries do not have lines of their own, as after a
    // byte-order mark or in joined files. PEM is ASCII, which UTF-16 only pads with NUL.
    String ascii = new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "");
    this.text = BOUNDARY.matcher(COMMENT.matcher(ascii).replaceAll("")).replaceAll("\n$0\n");
  }

  static PemFile read(Path path) throws IOException {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(path);
    } catch (IOException e) {
      throw new IOException(path + " cannot be read: " + FileTrouble.reason(e), e);
    }
    if (bytes.length == 0) {
      throw new IOException(path + " cannot be used: it is empty");
    }
    return new PemFile(path, bytes);
  }

  /** Wraps a PEM string. Errors use {@code name} as its file name. */
  static PemFile of(Path name, String text) {
    return new PemFile(name, text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Returns all certificates, in the order of the file: at least one. */
  List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> found = new ArrayList<>();
    for (byte[] der : blocks(CERTIFICATE)) {
      try {
        found.add((X509Certificate) x509().generateCertificate(new ByteArrayInputStream(der)));
      } catch (CertificateException damaged) {
        throw new IOException(
            path + ": certificate " + (found.size() + 1) + " of the file is damaged", damaged);
      }
    }
    if (found.isEmpty()) {
      throw missing("certificate", "CERTIFICATE");
    }
    return found;
  }

  /** Returns all revocation lists of a PEM file, or the one of a DER file: at least one. */
  List<X509CRL> revocationLists() throws IOException {
    List<byte[]> blocks = blocks(Set.of(PEMParser.TYPE_X509_CRL));
    List<X509CRL> found = new ArrayList<>();
    for (byte[] der : blocks.isEmpty() ? List.of(bytes) : blocks) {
      try {
        found.add((X509CRL) x509().generateCRL(new ByteArrayInputStream(der)));
      } catch (GeneralSecurityException damaged) {
        throw new IOException(
            blocks.isEmpty()
                ? path + " has no revocation list in PEM or DER format"
                : path + ": revocation list " + (found.size() + 1) + " of the file is damaged",
            damaged);
      }
    }
    return found;
  }

  private static CertificateFactory x509() throws CertificateException {
    return CertificateFactory.getInstance("X.509");
  }

  /** Returns the content of the blocks that have one of the types. */
  private List<byte[]> blocks(Set<String> types) throws IOException {
    List<PemObject> all = new ArrayList<>();
    try (PemReader reader = new PemReader(new StringReader(text))) {
      for (PemObject block; (block = reader.readPemObject()) != null; ) {
        all.add(block);
      }
    } catch (IOException | RuntimeException e) {
      throw damaged(e);
    }
    if (all.size() < END.matcher(text).results().count()) { // The reader has skipped a block.
      throw new IOException(path + " has a damaged block: its BEGIN line is missing or malformed");
    }
    return all.stream()
        .filter(block -> types.contains(block.getType()))
        .map(PemObject::getContent)
        .toList();
  }

  /**
   * Returns the first private key.
   *
   * @param password null when there is none
   */
  PrivateKey key(@Nullable String password) throws IOException {
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      for (Object block; (block = next(parser)) != null; ) {
        PrivateKeyInfo key = keyIn(block, password);
        if (key != null) {
          return new JcaPEMKeyConverter().getPrivateKey(key);
        }
      }
    } catch (PEMException unknown) {
      throw new IOException(
          path + " has a key that TLS cannot use here: " + unknown.getMessage(), unknown);
    }
    throw missing("private key", "PRIVATE KEY");
  }

  private @Nullable Object next(PEMParser parser) throws IOException {
    try {
      return parser.readObject();
    } catch (IOException | RuntimeException e) {
      throw damaged(e);
    }
  }

  private @Nullable PrivateKeyInfo keyIn(Object block, @Nullable String password)
      throws IOException {
    return switch (block) {
      case PrivateKeyInfo plain -> plain;
      case PEMKeyPair pair -> pair.getPrivateKeyInfo();
      case PKCS8EncryptedPrivateKeyInfo sealed -> opened(sealed, secret(password));
      case PEMEncryptedKeyPair sealed -> opened(sealed, secret(password));
      default -> null;
    };
  }

  private char[] secret(@Nullable String password) throws IOException {
    if (password == null || password.isEmpty()) {
      throw new IOException(
          path
              + " is encrypted and no password is configured: set key-password, or"
              + " decrypt it with 'openssl pkey -in "
              + path
              + " -out key.pem'");
    }
    return password.toCharArray();
  }

  private PrivateKeyInfo opened(PKCS8EncryptedPrivateKeyInfo sealed, char[] password)
      throws IOException {
    try {
      return sealed.decryptPrivateKeyInfo(
          new JceOpenSSLPKCS8DecryptorProviderBuilder()
              .setProvider(new BouncyCastleProvider())
              .build(password));
    } catch (PKCSException | OperatorCreationException | RuntimeException wrong) {
      throw wrongPassword(wrong);
    }
  }

  private PrivateKeyInfo opened(PEMEncryptedKeyPair sealed, char[] password) throws IOException {
    try {
      return sealed
          .decryptKeyPair(
              new JcePEMDecryptorProviderBuilder()
                  .setProvider(new BouncyCastleProvider())
                  .build(password))
          .getPrivateKeyInfo();
    } catch (IOException | RuntimeException wrong) {
      throw wrongPassword(wrong);
    }
  }

  private IOException wrongPassword(Exception cause) {
    return new IOException(path + " cannot be decrypted: the password is wrong", cause);
  }

  private IOException damaged(Exception cause) {
    return new IOException(path + " has a damaged block: " + cause.getMessage(), cause);
  }

  private IOException missing(String what, String type) {
    return new IOException(
        path
            + " has no "
            + what
            + " in PEM format (-----BEGIN "
            + type
            + "-----); convert DER, PKCS#7 or PKCS#12 with openssl");
  }
}
