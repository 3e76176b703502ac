package io.starling.transport.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A TLS certificate chain and its private key.
 *
 * @param chain the leaf certificate, followed by its issuers
 * @param key the leaf certificate's private key
 */
public record Credentials(List<X509Certificate> chain, PrivateKey key) {

  public Credentials {
    chain = List.copyOf(chain);
  }

  /**
   * Reads the chain and the key from PEM files.
   *
   * @param password the key's password, or null if it is not encrypted
   * @throws IOException if they cannot be read or do not match; the message suggests a fix
   */
  public static Credentials read(Path certificate, Path key, @Nullable String password)
      throws IOException {
    return pair(authorities(certificate), PemFile.read(key).key(password), certificate, key);
  }

  /**
   * Parses a certificate chain and its unencrypted key, both in PEM format.
   *
   * @throws IOException if they are malformed, or are not a pair
   */
  public static Credentials parse(String chain, String key) throws IOException {
    Path chainName = Path.of("CERTIFICATE");
    Path keyName = Path.of("KEY");
    return pair(
        PemFile.of(chainName, chain).certificates(),
        PemFile.of(keyName, key).key(null),
        chainName,
        keyName);
  }

  /**
   * Parses an unencrypted private key in PEM format.
   *
   * @throws IOException if it is malformed
   */
  public static PrivateKey parseKey(String key) throws IOException {
    return PemFile.of(Path.of("KEY"), key).key(null);
  }

  private static Credentials pair(
      List<X509Certificate> chain, PrivateKey secret, Path certificate, Path key)
      throws IOException {
    for (int i = 0; i < chain.size(); i++) {
      if (isPair(chain.get(i).getPublicKey(), secret)) {
        if (i > 0) {
          throw new IOException(
              "the certificate that matches the key "
                  + key
                  + " is at position "
                  + (i + 1)
                  + " in "
                  + certificate
                  + "; move it to the top of the file, before the certificates of its issuers");
        }
        return new Credentials(chain, secret);
      }
    }
    throw new IOException(
        "the key "
            + key
            + " does not match the certificate "
            + certificate
            + " ("
            + chain.getFirst().getSubjectX500Principal()
            + "): for a matching pair, 'openssl pkey -pubout -in "
            + key
            + "' and 'openssl x509 -noout -pubkey -in "
            + certificate
            + "' print the same key");
  }

  /**
   * Reads CA certificates from a PEM file.
   *
   * @throws IOException if the file has none; the message suggests a fix
   */
  public static List<X509Certificate> authorities(Path file) throws IOException {
    return PemFile.read(file).certificates();
  }

  /**
   * Parses certificates in PEM format.
   *
   * @throws IOException if there is none, or one is malformed
   */
  public static List<X509Certificate> parseCertificates(String pem) throws IOException {
    return PemFile.of(Path.of("CERTIFICATE"), pem).certificates();
  }

  /** Returns a key store that trusts the given authorities. */
  public static KeyStore trustStore(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
    anchors.load(null, null);
    for (int i = 0; i < authorities.size(); i++) {
      anchors.setCertificateEntry(Integer.toString(i), authorities.get(i));
    }
    return anchors;
  }

  private static boolean isPair(PublicKey open, PrivateKey secret) {
    if (open instanceof RSAKey one && secret instanceof RSAKey other) {
      return one.getModulus().equals(other.getModulus());
    }
    String algorithm =
        switch (secret.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "DSA" -> "SHA256withDSA";
          default -> secret.getAlgorithm();
        };
    try {
      byte[] text = {1};
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(secret);
      signature.update(text);
      byte[] signed = signature.sign();
      signature.initVerify(open);
      signature.update(text);
      return signature.verify(signed);
    } catch (GeneralSecurityException unlike) {
      return false;
    }
  }

  /** Does not show the key. */
  @Override
  public String toString() {
    return "Credentials[" + chain.getFirst().getSubjectX500Principal() + "]";
  }
}
