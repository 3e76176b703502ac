package io.starling.cluster.wire;

import io.netty.buffer.Unpooled;
import io.starling.router.port.IngressWait;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Failed;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Rejected;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.NodeMessage.Released;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Rejection;
import io.starling.router.port.RelayStep;
import io.starling.router.port.Retained;
import io.starling.router.port.Told;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Makes calls and events of all forms. */
final class RandomMessages {

  /** The kinds that {@link #next(int)} makes. */
  static final int KINDS = 11;

  private final RandomGenerator random;

  RandomMessages(RandomGenerator random) {
    this.random = random;
  }

  NodeMessage next() {
    return next(random.nextInt(KINDS));
  }

  NodeMessage next(int kind) {
    return switch (kind) {
      case 0 ->
          new Published(
              uri(),
              id(),
              uri(),
              receivers(),
              told(),
              maybe(() -> new Retained(number(), number(), id(), random.nextBoolean())),
              maybe(() -> new IngressWait(number(), number())),
              random.nextBoolean(),
              payload());
      case 1 ->
          new Offered(
              number(),
              uri(),
              id(),
              id(),
              maybe(this::uri),
              told(),
              random.nextBoolean(),
              random.nextBoolean(),
              random.nextBoolean() ? 0 : number(),
              payload());
      case 2 -> new Continued(number(), id(), random.nextBoolean(), payload());
      case 3 -> new Released(number(), id(), maybe(() -> one(CancelMode.values())));
      case 4 -> new Accepted(number());
      case 5 -> new Rejected(number(), one(Rejection.values()), payload());
      case 6 ->
          new Yielded(
              number(), YieldOptions.of(random.nextBoolean(), maybe(this::passthru)), payload());
      case 7 -> new Failed(number(), ErrorDetails.of(maybe(this::passthru)), uri(), payload());
      case 8 -> new Asked(number(), uri(), uri(), payload());
      case 9 -> new Relayed(number(), random.nextBoolean(), one(RelayStep.values()), payload());
      default -> new Replied(number(), maybe(this::uri), payload());
    };
  }

  private long id() {
    return random.nextLong(1, (1L << 53) + 1);
  }

  private long number() {
    return random.nextLong() >>> random.nextInt(1, 64);
  }

  private Uri uri() {
    return Uri.of(text());
  }

  /** A few that come often, many that do not, some that are long. */
  private String text() {
    return switch (random.nextInt(12)) {
      case 0 -> "";
      case 1 -> "straße.\uD83D\uDE80." + random.nextInt(100);
      case 2 -> "long.".repeat(random.nextInt(120)) + "x";
      case 3 -> "many." + random.nextInt(100_000);
      default -> "few." + random.nextInt(20);
    };
  }

  private Told told() {
    return random.nextInt(3) == 0
        ? Told.NOTHING
        : Told.of(
            maybe(() -> new Discloser(id(), maybe(this::text), maybe(this::text))),
            random.nextInt(-1, 200),
            maybe(this::passthru),
            random.nextInt(4) == 0 ? attributes() : Map.of());
  }

  private Map<String, Object> attributes() {
    return Map.of("x_" + text(), List.of(number(), text()), "_trace", Map.of("a", true));
  }

  private Passthru passthru() {
    return new Passthru(text(), maybe(this::text), maybe(this::text), maybe(this::text));
  }

  private Receivers receivers() {
    return random.nextBoolean()
        ? Receivers.ALL
        : new Receivers(
            maybe(() -> set(this::id)),
            maybe(() -> set(this::text)),
            maybe(() -> set(this::text)),
            maybe(() -> set(this::id)),
            maybe(() -> set(this::text)),
            maybe(() -> set(this::text)));
  }

  /** Arguments as a client may have sent them; a lane does not look at them. */
  private Payload payload() {
    if (random.nextInt(5) == 0) {
      return Payload.EMPTY;
    }
    byte[] bytes = new byte[random.nextInt(400)];
    random.nextBytes(bytes);
    int start = random.nextInt(bytes.length + 1);
    int args = random.nextInt(bytes.length - start + 1);
    int gap = random.nextInt(bytes.length - start - args + 1);
    int kwargs = random.nextInt(bytes.length - start - args - gap + 1);
    return new EncodedPayload(
        one(SerializerFormat.values()),
        Unpooled.wrappedBuffer(bytes),
        start,
        args,
        start + args + gap,
        kwargs);
  }

  private <E> E one(E[] values) {
    return values[random.nextInt(values.length)];
  }

  private <T> @Nullable T maybe(Supplier<T> value) {
    return random.nextBoolean() ? value.get() : null;
  }

  private <T> Set<T> set(Supplier<T> value) {
    Set<T> set = new HashSet<>();
    for (int size = random.nextInt(5); size > 0; size--) {
      set.add(value.get());
    }
    return set;
  }
}
