package io.starling.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import javax.crypto.KeyAgreement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The native key exchange, with Java's own implementation at the other end. */
@ParameterizedClass
@ValueSource(strings = {"secp256r1", "secp384r1", "secp521r1"})
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class NativeCryptoTest {

  private static final String JAVA = "SunEC";

  private final KeyPair own;
  private final KeyPair peer;
  private final KeyAgreement agreement;

  NativeCryptoTest(String curve) throws GeneralSecurityException {
    NativeCrypto.install();
    own = generate(KeyPairGenerator.getInstance("EC"), curve);
    peer = generate(KeyPairGenerator.getInstance("EC", JAVA), curve);
    agreement = KeyAgreement.getInstance("ECDH");
    agreement.init(own.getPrivate());
  }

  @ParameterizedTest
  @ValueSource(strings = {"TlsPremasterSecret", "Generic"})
  void bothEndsGetTheSameSecret(String algorithm) throws GeneralSecurityException {
    KeyAgreement ofPeer = KeyAgreement.getInstance("ECDH", JAVA);
    ofPeer.init(peer.getPrivate());
    ofPeer.doPhase(own.getPublic(), true);

    agreement.doPhase(peer.getPublic(), true);

    assertThat(agreement.getProvider()).isInstanceOf(NativeCrypto.class);
    assertThat(agreement.generateSecret(algorithm)).isEqualTo(ofPeer.generateSecret(algorithm));
  }

  @Test
  void aPointThatIsNotOnTheCurveIsRefused() throws GeneralSecurityException {
    ECPublicKey valid = (ECPublicKey) peer.getPublic();
    ECPoint point = new ECPoint(valid.getW().getAffineX(), BigInteger.TWO);
    PublicKey invalid =
        KeyFactory.getInstance("EC", JAVA)
            .generatePublic(new ECPublicKeySpec(point, valid.getParams()));

    assertThatThrownBy(() -> agreement.doPhase(invalid, true))
        .isInstanceOf(InvalidKeyException.class);
  }

  private static KeyPair generate(KeyPairGenerator generator, String curve)
      throws GeneralSecurityException {
    generator.initialize(new ECGenParameterSpec(curve));
    return generator.generateKeyPair();
  }
}
