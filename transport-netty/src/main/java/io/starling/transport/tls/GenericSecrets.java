package io.starling.transport.tls;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.KeyAgreement;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Lets a key agreement return its secret as a {@code Generic} key. A JDK with hybrid key exchange
 * (JEP 527) asks for that in TLS handshakes, and version 2.5 of the Corretto provider refuses it.
 */
final class GenericSecrets extends KeyAgreementSpi {

  private final KeyAgreement agreement;

  GenericSecrets(KeyAgreement agreement) {
    this.agreement = agreement;
  }

  @Override
  protected SecretKey engineGenerateSecret(String algorithm)
      throws NoSuchAlgorithmException, InvalidKeyException {
    return "Generic".equalsIgnoreCase(algorithm)
        ? new SecretKeySpec(agreement.generateSecret(), algorithm)
        : agreement.generateSecret(algorithm);
  }

  @Override
  protected byte[] engineGenerateSecret() {
    return agreement.generateSecret();
  }

  @Override
  protected int engineGenerateSecret(byte[] secret, int offset) throws ShortBufferException {
    return agreement.generateSecret(secret, offset);
  }

  @Override
  protected void engineInit(Key key, SecureRandom random) throws InvalidKeyException {
    agreement.init(key, random);
  }

  @Override
  protected void engineInit(Key key, AlgorithmParameterSpec parameters, SecureRandom random)
      throws InvalidKeyException, InvalidAlgorithmParameterException {
    agreement.init(key, parameters, random);
  }

  @Override
  protected @Nullable Key engineDoPhase(Key key, boolean isLast) throws InvalidKeyException {
    return agreement.doPhase(key, isLast);
  }
}
