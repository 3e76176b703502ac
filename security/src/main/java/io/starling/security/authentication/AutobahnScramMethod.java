package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.auth.SaslPrep;
import io.starling.wamp.auth.Scram;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code scram} as in Autobahn and Crossbar.io. It differs from {@code wamp-scram} in the signed
 * message, the field names, the record ({@link PasswordRecord.AutobahnScram}) and the nonce, which
 * is the Base64 of both sides' bytes and is not echoed by the client.
 */
final class AutobahnScramMethod implements Method {

  @Override
  public boolean fits(Claim claim) {
    return whatIsWrong(claim) == null;
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    String wrong = whatIsWrong(claim);
    if (wrong != null) {
      next.accept(claim.disproven(wrong));
      return;
    }
    PasswordRecord.AutobahnScram password = claim.password(PasswordRecord.AutobahnScram.class);
    String clientNonce = String.valueOf(claim.attempt().hello().authExtra().get("nonce"));
    String nonce = nonce(clientNonce);
    String signed = authMessage(claim.authid(), clientNonce, nonce, password);
    next.accept(
        new Challenge(
            claim.method().wireName(),
            extra(password, nonce),
            (proof, _, then) -> then.accept(judge(claim, password, signed, proof))));
  }

  private static @Nullable String whatIsWrong(Claim claim) {
    Map<String, Object> hello = claim.attempt().hello().authExtra();
    if (!(hello.get("nonce") instanceof String nonce) || !ScramMethod.isNonce(nonce)) {
      return "HELLO needs authextra.nonce, with at least 16 bytes in Base64";
    }
    if (hello.get("channel_binding") != null) {
      return "scram does not support channel binding";
    }
    try {
      // The signed message has no escaping.
      return SaslPrep.prepare(claim.authid()).matches("[^,=]*")
          ? null
          : "the authid has a character that scram does not support";
    } catch (IllegalArgumentException e) {
      return "the authid " + e.getMessage();
    }
  }

  private String nonce(String clientNonce) {
    byte[] client = Base64.getDecoder().decode(clientNonce);
    byte[] own = RandomBytes.of(ScramMethod.NONCE_BYTES);
    byte[] both = ByteBuffer.allocate(client.length + own.length).put(client).put(own).array();
    return Base64.getEncoder().encodeToString(both);
  }

  private static String authMessage(
      String authid, String clientNonce, String nonce, PasswordRecord.AutobahnScram password) {
    return "n="
        + SaslPrep.prepare(authid)
        + ",r="
        + clientNonce
        + ",r="
        + nonce
        + ",s="
        + password.salt()
        + ",i="
        + password.kdf().iterations()
        + ",c=,r="
        + nonce;
  }

  /** Autobahn refuses a challenge with any other key. */
  private static Map<String, Object> extra(PasswordRecord.AutobahnScram password, String nonce) {
    Map<String, Object> extra = new LinkedHashMap<>();
    extra.put("nonce", nonce);
    extra.put("salt", password.salt());
    extra.put("kdf", PasswordRecord.AutobahnScram.KDF);
    extra.put("iterations", password.kdf().iterations());
    extra.put("memory", password.kdf().memory());
    return extra;
  }

  private static Step judge(
      Claim claim, PasswordRecord.AutobahnScram password, String signed, String proof) {
    Base64.Decoder base64 = Base64.getDecoder();
    byte[] candidate;
    try {
      candidate = base64.decode(proof);
    } catch (IllegalArgumentException _) {
      return claim.disproven("the proof is not Base64");
    }
    if (!Scram.isProof(candidate, base64.decode(password.storedKey()), signed)) {
      return claim.disproven(PasswordRecord.AutobahnScram.class, "wrong password");
    }
    byte[] signature = Scram.serverSignature(base64.decode(password.serverKey()), signed);
    return claim.proven(
        Map.of("scram_server_signature", Base64.getEncoder().encodeToString(signature)));
  }
}
