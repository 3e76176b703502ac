package io.starling.transport.tls;

import io.starling.wamp.text.FailureText;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.Objects;
import java.util.Set;
import javax.crypto.KeyAgreement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Native RSA, ECDSA and ECDH for Java's TLS engine, from the Amazon Corretto Crypto Provider. The
 * engine has no setting for its provider, so the whole JVM uses them.
 *
 * <p>The library lacks X25519. Ciphers, hashes and random numbers stay in Java. An open connection
 * therefore makes no native calls for its records.
 */
public final class NativeCrypto extends Provider {

  private static final long serialVersionUID = 1;
  private static final Logger log = LoggerFactory.getLogger(NativeCrypto.class);

  /** Loaded by name, because programs that embed a router do not have the library. */
  private static final String LIBRARY =
      "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

  /** Without the key factories, each handshake would convert and check the private key again. */
  private static final Set<String> SERVICES =
      Set.of(
          "KeyAgreement.ECDH",
          "KeyFactory.EC",
          "KeyFactory.RSA",
          "KeyPairGenerator.EC",
          "Signature.RSASSA-PSS",
          "Signature.SHA256withECDSA",
          "Signature.SHA256withRSA",
          "Signature.SHA384withECDSA",
          "Signature.SHA384withRSA",
          "Signature.SHA512withECDSA",
          "Signature.SHA512withRSA");

  private static boolean isAttempted;

  private NativeCrypto(Provider library) {
    super("StarlingNative", library.getVersionStr(), "Public-key operations of " + library);
    for (Service service : library.getServices()) {
      if (SERVICES.contains(service.getType() + "." + service.getAlgorithm())) {
        putService(new Forwarded(this, service));
      }
    }
  }

  /** Makes this the JVM's preferred provider, if the library loads and passes its self-tests. */
  public static synchronized void install() {
    if (isAttempted || "false".equals(System.getProperty("starling.native-crypto"))) {
      return;
    }
    isAttempted = true;
    try {
      Class<?> type = Class.forName(LIBRARY);
      Provider library = (Provider) type.getField("INSTANCE").get(null);
      type.getMethod("assertHealthy").invoke(library);
      Security.insertProviderAt(new NativeCrypto(library), 1);
    } catch (ReflectiveOperationException | LinkageError failed) {
      Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
      log.atInfo()
          .addKeyValue("reason", FailureText.of(cause))
          .log("native cryptography is unavailable, so TLS handshakes need more CPU time");
    }
  }

  private static final class Forwarded extends Service {
    private final Service original;

    Forwarded(Provider owner, Service original) {
      super(
          owner, original.getType(), original.getAlgorithm(), original.getClassName(), null, null);
      this.original = original;
    }

    @Override
    public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
      return getType().equals("KeyAgreement")
          ? new GenericSecrets(KeyAgreement.getInstance(getAlgorithm(), original.getProvider()))
          : original.newInstance(parameter);
    }
  }
}
