package io.starling.transport.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.util.io.pem.PemObjectGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files with certificates and keys as people have them. */
@FullTier
class CredentialsTest {

  private static KeyPair rsa;

  @TempDir private Path directory;
  private SelfSigned own;
  private SelfSigned issuer;
  private Path certificate;
  private Path key;

  @BeforeAll
  static void generateRsaKey() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    rsa = generator.generateKeyPair();
  }

  @BeforeEach
  void make() throws Exception {
    own = SelfSigned.make("CN=own", Duration.ofDays(1), List.of("localhost"));
    issuer = SelfSigned.make("CN=issuer", Duration.ofDays(1), List.of());
    certificate = file("own.crt", pem(own.certificate()));
    key = file("own.key", pem(pkcs8(own.key())));
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private static String pem(Object object) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(object);
    }
    return text.toString();
  }

  private static PemObjectGenerator pkcs8(PrivateKey key) throws IOException {
    return new JcaPKCS8Generator(key, null);
  }

  /** As OpenSSL makes it, which names the curve in the key. */
  private static PrivateKey opensslKey() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
    generator.initialize(new ECGenParameterSpec("secp384r1"));
    return generator.generateKeyPair().getPrivate();
  }

  private AbstractThrowableAssert<?, ?> refusal(
      Path certificates, Path keys, @Nullable String password) {
    return assertThatThrownBy(() -> Credentials.read(certificates, keys, password))
        .isInstanceOf(IOException.class);
  }

  @Test
  void chainIsReadAlsoWhereALineEndIsMissing() throws Exception {
    String joined = pem(own.certificate()).strip() + pem(issuer.certificate()).strip();

    assertThat(Credentials.read(file("chain.crt", joined), key, null).chain())
        .containsExactly(own.certificate(), issuer.certificate());
    assertThat(
            Credentials.read(file("all.pem", pem(pkcs8(own.key())).strip() + joined), key, null)
                .key())
        .matches(read -> isSame(read, own.key()));
    Path all = file("all.pem", joined + pem(pkcs8(own.key())));
    assertThat(Credentials.read(all, all, null).key()).matches(read -> isSame(read, own.key()));
  }

  @Test
  void noBlockIsLostInFilesAsPeopleSaveThem() throws Exception {
    String first = pem(own.certificate());
    String rest = pem(issuer.certificate()) + pem(pkcs8(own.key()));
    String parameters = "-----BEGIN DH PARAMETERS-----\nMAA=\n-----END DH PARAMETERS-----\n";
    List<Path> files =
        List.of(
            file("marked.pem", "\uFEFF" + first + "\uFEFF" + rest),
            file("crlf.pem", (first + rest).replace("\n", "\r\n")),
            file("indented.pem", (first + rest).indent(4)),
            file("one-line.pem", (first + rest).replace('\n', ' ')),
            file("annotated.pem", "subject: Zoë\n" + first + "\nBag Attributes\n" + rest),
            file("haproxy.pem", first + rest + parameters),
            Files.writeString(directory.resolve("utf16.pem"), first + rest, UTF_16));

    for (Path file : files) {
      assertThat(Credentials.read(file, file, null).chain())
          .as("%s", file)
          .containsExactly(own.certificate(), issuer.certificate());
    }
  }

  @Test
  void commentedOutBlocksAreIgnored() throws Exception {
    String retired = pem(issuer.certificate()) + pem(pkcs8(issuer.key()));
    String current = pem(own.certificate()) + pem(pkcs8(own.key()));

    for (String comment :
        List.of(
            retired.replaceAll("(?m)^", "# "),
            retired.replaceAll("(?m)^-", "#-"),
            "\uFEFF# Åsa: paste the key with its line -----BEGIN PRIVATE KEY-----\r\n")) {
      Path file = file("commented.pem", comment + current + comment);

      assertThat(Credentials.read(file, file, null).chain()).containsExactly(own.certificate());
    }
  }

  @Test
  void aDamagedBlockIsNotSkipped() throws Exception {
    String whole = pem(issuer.certificate());
    for (String damaged :
        List.of(whole.substring(0, 200), whole.substring(1), whole.replaceFirst("-\n", "\n"))) {
      Path chain = file("chain.crt", pem(own.certificate()) + damaged);

      refusal(chain, key, null).hasMessageStartingWith(chain + " has a damaged block");
    }
  }

  @Test
  void keysOfAllKindsAreRead() throws Exception {
    for (String kind : List.of("RSA", "Ed25519", "EC")) {
      PrivateKey made =
          switch (kind) {
            case "RSA" -> rsa.getPrivate();
            case "EC" -> opensslKey();
            default -> KeyPairGenerator.getInstance(kind).generateKeyPair().getPrivate();
          };

      assertThat(PemFile.read(file("any.key", pem(pkcs8(made)))).key(null))
          .satisfies(read -> assertThat(isSame(read, made)).isTrue());
      if (!kind.equals("Ed25519")) {
        assertThat(PemFile.read(file("old.key", pem(made))).key(null))
            .satisfies(read -> assertThat(isSame(read, made)).isTrue());
      }
    }
  }

  /** Some providers encode an EC key with its public point, so its encodings can differ. */
  private static boolean isSame(PrivateKey one, PrivateKey other) {
    return one instanceof ECPrivateKey read && other instanceof ECPrivateKey made
        ? read.getS().equals(made.getS())
        : one.equals(other);
  }

  @Test
  void encryptedKeysNeedTheirPassword() throws Exception {
    Path sealed =
        file(
            "sealed.key",
            pem(
                new JcaPKCS8Generator(
                    own.key(),
                    new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
                        .setProvider(new BouncyCastleProvider())
                        .setPassword("open sesame".toCharArray())
                        .build())));
    Path old =
        file(
            "old.key",
            pem(
                new JcaMiscPEMGenerator(
                    rsa.getPrivate(),
                    new JcePEMEncryptorBuilder("AES-128-CBC")
                        .setProvider(new BouncyCastleProvider())
                        .build("open sesame".toCharArray()))));

    for (Path file : List.of(sealed, old)) {
      PrivateKey written = file.equals(sealed) ? own.key() : rsa.getPrivate();
      assertThat(PemFile.read(file).key("open sesame")).matches(read -> isSame(read, written));
      refusal(certificate, file, null).hasMessageContainingAll("is encrypted", "key-password");
      refusal(certificate, file, "sesame").hasMessageContaining("the password is wrong");
    }
  }

  @Test
  void keyHasToFitTheFirstCertificate() throws Exception {
    Path other = file("issuer.key", pem(pkcs8(issuer.key())));
    Path wrongOrder = file("chain.crt", pem(issuer.certificate()) + pem(own.certificate()));

    refusal(certificate, other, null)
        .hasMessageContainingAll("issuer.key does not match", "own.crt (CN=own)", "openssl");
    refusal(wrongOrder, key, null)
        .hasMessageContainingAll("is at position 2 in", "move it to the top of the file");
  }

  @Test
  void otherFormatsAreRefused() throws Exception {
    Path der = Files.write(directory.resolve("own.der"), own.certificate().getEncoded());
    Path keyDer = Files.write(directory.resolve("key.der"), own.key().getEncoded());
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", own.key(), new char[0], new Certificate[] {own.certificate()});
    Path pkcs12 = directory.resolve("own.p12");
    try (OutputStream out = Files.newOutputStream(pkcs12)) {
      store.store(out, new char[0]);
    }

    for (Path other : List.of(der, pkcs12, key)) {
      refusal(other, key, null).hasMessageStartingWith(other + " has no certificate in PEM format");
    }
    for (Path other : List.of(keyDer, pkcs12, certificate)) {
      refusal(certificate, other, null)
          .hasMessageStartingWith(other + " has no private key in PEM format");
    }
    refusal(file("empty", ""), key, null).hasMessageContaining("it is empty");
    refusal(directory.resolve("nocert.pem"), key, null)
        .hasMessage(directory.resolve("nocert.pem") + " cannot be read: no such file");
  }
}
