package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.documents.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Signs the {@code requestState} that a procedure gets back with the user's answers. The state is
 * valid for an hour, for the same user and procedure, on all nodes.
 */
public final class StateSeal {

  private static final Duration LIFE = Duration.ofHours(1);

  private final UnaryOperator<byte[]> mac;
  private final InstantSource clock;

  /**
   * Creates a signer.
   *
   * @param mac computes a MAC with a key that all nodes share
   */
  public StateSeal(UnaryOperator<byte[]> mac, InstantSource clock) {
    this.mac = mac;
    this.clock = clock;
  }

  String seal(String state, Conversation agent, Offer of) {
    long ends = clock.millis() + LIFE.toMillis();
    byte[] sealed =
        Json.write(List.of(state, ends, whose(agent, of), agent.holder().text()))
            .getBytes(StandardCharsets.UTF_8);
    Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
    return encoder.encodeToString(sealed) + "." + encoder.encodeToString(mac.apply(sealed));
  }

  /**
   * Verifies a signed state, and returns its content.
   *
   * @throws RpcException if it is forged, expired, or for another user or procedure
   */
  String open(String text, Conversation agent, Offer of) {
    String[] parts = text.split("\\.", -1);
    try {
      byte[] sealed = Base64.getUrlDecoder().decode(parts[0]);
      if (parts.length == 2
          && MessageDigest.isEqual(mac.apply(sealed), Base64.getUrlDecoder().decode(parts[1]))
          && Json.read(new String(sealed, StandardCharsets.UTF_8)) instanceof List<?> values
          && (Long) values.get(1) > clock.millis()
          && whose(agent, of).equals(values.get(2))
          && agent.holder().text().equals(values.get(3))) {
        return String.valueOf(values.getFirst());
      }
    } catch (IllegalArgumentException malformed) {
      // Treated like a forged state.
    }
    throw RpcException.invalid("requestState: expired, or not issued for this request");
  }

  private static String whose(Conversation agent, Offer of) {
    return agent.realm() + " " + agent.session().user() + " " + of.uri;
  }
}
