package io.starling.events.erasure;

import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A request to erase one publication, or the events that a topic had at some time.
 *
 * @param token a random number that identifies the request
 * @param publication 0 if a topic is erased
 * @param topic null if a publication is erased
 * @param untilMillis the time of the topic's last erased event, in milliseconds since 1970
 */
record Erasure(long token, long publication, @Nullable Uri topic, long untilMillis) {

  static final String KIND = SecretStore.ERASURE;

  private static final String PUBLICATION = "publication ";
  private static final String TOPIC = "topic ";

  static Erasure ofPublication(long publication) {
    return new Erasure(newToken(), publication, null, 0);
  }

  static Erasure ofTopic(Uri topic, long untilMillis) {
    return new Erasure(newToken(), 0, topic, untilMillis);
  }

  private static long newToken() {
    return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
  }

  /**
   * Parses a store entry.
   *
   * @throws IllegalArgumentException if a newer version has written another kind of erasure
   */
  static Erasure of(SecretStore.Entry entry) {
    String[] numbers = entry.value().split(" ", -1);
    long token = Long.parseLong(numbers[0]);
    String id = entry.id();
    if (id.startsWith(PUBLICATION)) {
      return new Erasure(token, Long.parseLong(id.substring(PUBLICATION.length())), null, 0);
    }
    if (id.startsWith(TOPIC) && numbers.length > 1) {
      return new Erasure(
          token, 0, Uri.of(id.substring(TOPIC.length())), Long.parseLong(numbers[1]));
    }
    throw new IllegalArgumentException("not an erasure: " + entry);
  }

  /** Names what is erased. A later erasure of the same subject replaces this one. */
  String subject() {
    return topic == null ? PUBLICATION + publication : TOPIC + topic;
  }

  SecretStore.Entry entry(Uri realm) {
    return new SecretStore.Entry(realm, KIND, subject(), token + " " + untilMillis, null);
  }
}
