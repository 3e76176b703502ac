package io.starling.security.authentication;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.starling.security.oauth.Fetcher;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** An issuer of tokens, with its web pages in memory. */
final class TestIssuer implements Fetcher {

  private static final String KEYS = "/keys";

  /** RSA keys are slow to generate, so all tests share them by id. */
  private static final Map<String, RSAKey> GENERATED = new ConcurrentHashMap<>();

  private final Map<String, String> pages = new ConcurrentHashMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile CountDownLatch gate = new CountDownLatch(0);
  private final List<RSAKey> keys = new ArrayList<>();

  /** Makes an issuer with one key, that is up. */
  TestIssuer() {
    rotate("first");
  }

  /** Its name, which is an address too. */
  String name() {
    return "https://127.0.0.1:8443";
  }

  /** Where its keys are. */
  String keysAddress() {
    return name() + KEYS;
  }

  /** How many pages were asked for. */
  int requests() {
    return requests.get();
  }

  /** The key that was made last. */
  RSAKey key() {
    return keys.getLast();
  }

  /** Signs with a new key of an id from now on, and publishes it beside the others. */
  void rotate(String id) {
    keys.add(GENERATED.computeIfAbsent(id, TestIssuer::generate));
    publish(new JWKSet(new ArrayList<>(keys)).toString());
  }

  private static RSAKey generate(String id) {
    try {
      return new RSAKeyGenerator(2048).keyID(id).generate();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  /** Publishes a text in the place of the keys; an empty one makes an error of it. */
  void publish(String text) {
    page(KEYS, text);
  }

  /** Publishes a page. */
  void page(String path, String text) {
    pages.put(path, text);
  }

  /** Lets whoever asks for a page wait until the latch is open. */
  void answerBehind(CountDownLatch latch) {
    gate = latch;
  }

  /** Claims of a token that is good for a minute. */
  JWTClaimsSet.Builder claims(Instant now) {
    return new JWTClaimsSet.Builder()
        .issuer(name())
        .audience("starling")
        .subject("ann")
        .issueTime(Date.from(now))
        .expirationTime(Date.from(now.plusSeconds(60)));
  }

  /** Signs a token with the key that was made last. */
  String sign(JWTClaimsSet claims) {
    try {
      return sign(JWSAlgorithm.RS256, new RSASSASigner(key()), key().getKeyID(), claims);
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  /** Signs a token. */
  static String sign(JWSAlgorithm algorithm, JWSSigner signer, String keyId, JWTClaimsSet claims) {
    try {
      SignedJWT token =
          new SignedJWT(
              new JWSHeader.Builder(algorithm).keyID(keyId).type(JOSEObjectType.JWT).build(),
              claims);
      token.sign(signer);
      return token.serialize();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public String fetch(URI address) throws IOException {
    requests.incrementAndGet();
    try {
      gate.await();
    } catch (InterruptedException stopped) {
      throw new InterruptedIOException();
    }
    String page = pages.getOrDefault(address.getPath(), "");
    if (page.isEmpty()) {
      throw new Busy(503, Duration.ZERO);
    }
    return page;
  }
}
