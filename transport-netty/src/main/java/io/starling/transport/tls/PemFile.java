package io.starling.transport.tls;

import io.starling.settings.FileTrouble;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.jspecify.annotations.Nullable;

/**
 * A file with certificates, revocation lists or a key in PEM format. Where it is something else,
 * the error tells what it is and the command that makes PEM of it.
 */
final class PemFile {

  private static final Pattern CERTIFICATE =
      Pattern.compile(
          "-----BEGIN ((?:X509 |TRUSTED )?CERTIFICATE)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  private static final Pattern REVOCATION_LIST =
      Pattern.compile("-----BEGIN X509 CRL-----([^-]*)(-----END X509 CRL-----)?");

  private static final int PKCS_12_VERSION = 3;

  private final Path path;
  private final byte[] bytes;
  private final String text;

  private PemFile(Path path, byte[] bytes) {
    this.path = path;
    this.bytes = bytes;
    // Joined files often lack the end of a line between two blocks.
    this.text =
        new String(bytes, StandardCharsets.ISO_8859_1)
            .replace("----------BEGIN", "-----\n-----BEGIN");
  }

  static PemFile read(Path path) throws IOException {
    try {
      return new PemFile(path, Files.readAllBytes(path));
    } catch (IOException e) {
      throw new IOException(path + " cannot be read: " + FileTrouble.reason(e), e);
    }
  }

  /** Wraps PEM that is not in a file. Errors call it by a name. */
  static PemFile of(Path name, String text) {
    return new PemFile(name, text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Returns all certificates, in the order of the file: at least one. */
  List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> found = new ArrayList<>();
    Matcher blocks = CERTIFICATE.matcher(text);
    while (blocks.find()) {
      try {
        byte[] der = Base64.getMimeDecoder().decode(blocks.group(2));
        found.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(der)));
      } catch (CertificateException | IllegalArgumentException damaged) {
        throw new IOException(
            path + ": certificate " + (found.size() + 1) + " of the file is damaged", damaged);
      }
    }
    if (found.isEmpty()) {
      throw new IOException(path + " has no certificate in PEM format: " + instead("certificate"));
    }
    return found;
  }

  /** Returns all revocation lists of a PEM file, or the one of a DER file: at least one. */
  List<X509CRL> revocationLists() throws IOException {
    List<X509CRL> found = new ArrayList<>();
    Matcher blocks = REVOCATION_LIST.matcher(text);
    try {
      while (blocks.find()) {
        if (blocks.group(2) == null) {
          throw new CRLException("the block has no end");
        }
        found.add(revocationList(Base64.getMimeDecoder().decode(blocks.group(1))));
      }
    } catch (GeneralSecurityException | IllegalArgumentException damaged) {
      throw new IOException(
          path + ": revocation list " + (found.size() + 1) + " of the file is damaged", damaged);
    }
    try {
      return found.isEmpty() ? List.of(revocationList(bytes)) : found;
    } catch (GeneralSecurityException notDer) {
      throw new IOException(
          path + " has no revocation list in PEM or DER format: " + instead("list"), notDer);
    }
  }

  private static X509CRL revocationList(byte[] der) throws GeneralSecurityException {
    return (X509CRL)
        CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
  }

  /**
   * Returns the first private key.
   *
   * @param password null when there is none
   */
  PrivateKey key(@Nullable String password) throws IOException {
    PrivateKeyInfo found = null;
    try (PEMParser blocks = new PEMParser(new StringReader(text))) {
      for (Object block = blocks.readObject();
          block != null && found == null;
          block = blocks.readObject()) {
        found = keyIn(block, password);
      }
    } catch (IOException | RuntimeException damaged) {
      if (found == null) {
        throw damaged instanceof Refusal refusal
            ? refusal
            : new IOException(path + " has a damaged block: " + damaged.getMessage(), damaged);
      }
    }
    if (found == null) {
      throw new IOException(path + " has no private key in PEM format: " + instead("key"));
    }
    try {
      return KeyFactory.getInstance(found.getPrivateKeyAlgorithm().getAlgorithm().getId())
          .generatePrivate(new PKCS8EncodedKeySpec(withoutCurve(found).getEncoded()));
    } catch (GeneralSecurityException unknown) {
      throw new IOException(
          path + " has a key that TLS cannot use here: " + unknown.getMessage(), unknown);
    }
  }

  /** OpenSSL names the curve of a key twice; Java does not read one that does. */
  private static PrivateKeyInfo withoutCurve(PrivateKeyInfo key) throws IOException {
    if (!key.getPrivateKeyAlgorithm().getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)) {
      return key;
    }
    BigInteger number = ECPrivateKey.getInstance(key.parsePrivateKey()).getKey();
    return new PrivateKeyInfo(
        key.getPrivateKeyAlgorithm(), new ECPrivateKey(number.bitLength(), number));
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

  private char[] secret(@Nullable String password) throws Refusal {
    if (password == null || password.isEmpty()) {
      throw new Refusal(
          path
              + " is encrypted and no password is configured: set key-password, or"
              + " decrypt it with 'openssl pkey -in "
              + path
              + " -out key.pem'",
          null);
    }
    return password.toCharArray();
  }

  private PrivateKeyInfo opened(PKCS8EncryptedPrivateKeyInfo sealed, char[] password)
      throws Refusal {
    try {
      return sealed.decryptPrivateKeyInfo(
          new JceOpenSSLPKCS8DecryptorProviderBuilder()
              .setProvider(new BouncyCastleProvider())
              .build(password));
    } catch (PKCSException | OperatorCreationException | RuntimeException wrong) {
      throw wrongPassword(wrong);
    }
  }

  private PrivateKeyInfo opened(PEMEncryptedKeyPair sealed, char[] password) throws Refusal {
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

  private Refusal wrongPassword(Exception cause) {
    return new Refusal(path + " cannot be decrypted: the password is wrong", cause);
  }

  /** Returns what the file has instead, and what helps. */
  private String instead(String wanted) {
    if (bytes.length == 0) {
      return "it is empty";
    }
    if (text.indexOf('\0') >= 0 && text.contains("-\0-")) {
      return "it is UTF-16; save it as ASCII or UTF-8";
    }
    if (text.contains("-----BEGIN PKCS7-----")) {
      return command("it is PKCS#7", "openssl pkcs7 -print_certs -in " + path, wanted);
    }
    if (text.contains("CERTIFICATE REQUEST-----")) {
      return "it is a certificate signing request; use the certificate that the authority"
          + " issued for it";
    }
    if (text.contains("PRIVATE KEY-----")) {
      return "it has a private key";
    }
    if (CERTIFICATE.matcher(text).find()) {
      return "it has certificates only";
    }
    if (text.lastIndexOf("-----BEGIN") > text.lastIndexOf("-----END")) {
      return "it is incomplete: its last PEM block has no END line";
    }
    return binary(wanted);
  }

  private String binary(String wanted) {
    ASN1Sequence content;
    try {
      content = ASN1Sequence.getInstance(bytes);
    } catch (RuntimeException none) {
      return "it does not begin with -----BEGIN or any other known header";
    }
    boolean isNumbered = content.size() > 1 && content.getObjectAt(0) instanceof ASN1Integer;
    if (isNumbered
        && ((ASN1Integer) content.getObjectAt(0)).hasValue(PKCS_12_VERSION)
        && content.getObjectAt(1) instanceof ASN1Sequence) {
      String part = wanted.equals("key") ? " -nocerts -nodes" : " -nokeys";
      return command("it is PKCS#12", "openssl pkcs12" + part + " -in " + path, wanted);
    }
    boolean isKey =
        isNumbered || (content.size() == 2 && content.getObjectAt(1) instanceof ASN1OctetString);
    return isKey
        ? command("it is a key in DER", "openssl pkey -inform der -in " + path, "key")
        : command(
            "it is a certificate in DER", "openssl x509 -inform der -in " + path, "certificate");
  }

  private static String command(String what, String command, String made) {
    return what + "; convert it with '" + command + " -out " + made + ".pem'";
  }

  /** Tells all that there is to tell. */
  private static final class Refusal extends IOException {
    private static final long serialVersionUID = 1L;

    Refusal(String message, @Nullable Exception cause) {
      super(message, cause);
    }
  }
}
