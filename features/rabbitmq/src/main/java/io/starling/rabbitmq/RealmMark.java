package io.starling.rabbitmq;

import io.starling.security.authentication.LoginSecret;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prevents loops. A message or event that crosses between a realm and RabbitMQ gets the realm's
 * mark, and does not cross there again. Marks travel in a header, and in the option {@code x_via}.
 */
record RealmMark(String text) {

  static final String OPTION = "x_via";

  private static final String PREFIX = "amqp:";
  private static final int HASH_BYTES = 6;
  private static final int MARKS_MAX = 8;
  private static final int LENGTH = PREFIX.length() + 2 * HASH_BYTES;

  /** Returns a mark that is the same on all nodes of a cluster, and differs between clusters. */
  static RealmMark of(LoginSecret loginSecret, Uri realm) {
    byte[] hash = loginSecret.hmac("rabbitmq " + realm);
    return new RealmMark(PREFIX + HexFormat.of().formatHex(hash, 0, HASH_BYTES));
  }

  boolean isIn(@Nullable Object route) {
    return route instanceof List<?> marks && marks.contains(text);
  }

  /**
   * Returns whether a message carries one of the realm's own events back, unchanged. A dead letter
   * is news, and so is a reply that has copied the headers. Older releases send no checksum.
   */
  boolean isEcho(AmqpMessage message) {
    Map<String, @Nullable Object> headers = message.headers();
    Object checksum = headers.get(AmqpMessage.CHECKSUM);
    return isIn(headers.get(AmqpMessage.VIA))
        && !headers.containsKey(AmqpMessage.DEATH)
        && (checksum == null
            || checksum.equals(
                AmqpMessage.checksum(message.exchange(), message.routingKey(), message.body())));
  }

  /** Returns the first marks of a route, followed by this one. */
  List<Object> after(@Nullable Object route) {
    if (!(route instanceof List<?> elements)) {
      return List.of(text);
    }
    List<Object> marks = new ArrayList<>();
    for (Object element : elements) {
      boolean isMark =
          element instanceof String it && it.length() == LENGTH && it.startsWith(PREFIX);
      if (isMark && marks.size() < MARKS_MAX) {
        marks.add(element);
      }
    }
    marks.add(text);
    return marks;
  }
}
