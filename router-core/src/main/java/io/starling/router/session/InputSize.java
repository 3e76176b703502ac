package io.starling.router.session;

import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Yield;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The size of a client's message for {@code payload_size} and the byte rates: its payload, plus its
 * options beyond a small allowance. Options are relayed and stored like the payload, so they must
 * not be a way around the limits. The options of REGISTER are limited by {@code description_size}.
 */
final class InputSize {

  /** Ordinary options, such as a deduplication id and a trace context, cost nothing. */
  static final int FREE_OPTION_BYTES = 1 << 10;

  private static final int NUMBER_BYTES = 8;

  private InputSize() {}

  /** Returns the size in bytes. The size of the options approximates their encoded size. */
  static long of(Message message) {
    return message.payload().size() + Math.max(0, options(message) - FREE_OPTION_BYTES);
  }

  private static long options(Message message) {
    return switch (message) {
      case Publish publish ->
          attributes(publish.options().attributes())
              + receivers(publish.options().receivers())
              + passthru(publish.options().passthru());
      case Call call ->
          attributes(call.options().attributes())
              + text(call.options().routingKey())
              + passthru(call.options().passthru());
      case Subscribe subscribe -> attributes(subscribe.options().attributes());
      case Yield yield -> passthru(yield.options().passthru());
      case Error error -> passthru(error.details().passthru());
      default -> 0;
    };
  }

  private static long attributes(Map<String, Object> attributes) {
    return attributes.isEmpty() ? 0 : value(attributes);
  }

  private static long receivers(Receivers receivers) {
    return receivers.equals(Receivers.ALL)
        ? 0
        : value(receivers.exclude())
            + value(receivers.excludeAuthid())
            + value(receivers.excludeAuthrole())
            + value(receivers.eligible())
            + value(receivers.eligibleAuthid())
            + value(receivers.eligibleAuthrole());
  }

  private static long passthru(@Nullable Passthru passthru) {
    return passthru == null
        ? 0
        : text(passthru.scheme())
            + text(passthru.serializer())
            + text(passthru.cipher())
            + text(passthru.keyId());
  }

  private static long text(@Nullable String text) {
    return text == null ? 0 : text.length();
  }

  /** Every value counts at least one byte, so a list of empty values is not free. */
  private static long value(@Nullable Object value) {
    long size = 1;
    switch (value) {
      case String text -> size += text.length();
      case byte[] bytes -> size += bytes.length;
      case Number _ -> size = NUMBER_BYTES;
      case Collection<?> list -> {
        for (Object element : list) {
          size += value(element);
        }
      }
      case Map<?, ?> dict -> {
        for (Map.Entry<?, ?> pair : dict.entrySet()) {
          size += value(pair.getKey()) + value(pair.getValue());
        }
      }
      case null, default -> {}
    }
    return size;
  }
}
