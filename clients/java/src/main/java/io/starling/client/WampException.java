package io.starling.client;

import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A WAMP error, either received from a router or callee, or thrown by a procedure to fail its call.
 *
 * <p>Immutable, except for the values in its arguments, which belong to the receiver.
 *
 * {@snippet :
 * client.register("com.shop.price", invocation -> {
 *   throw new WampException("com.shop.error.no_such_article", List.of("no article 7"), Map.of());
 * });
 * }
 */
public class WampException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String uri;
  private final transient List<Object> args;
  private final transient Map<String, Object> kwargs;
  private final transient @Nullable Passthru passthru;
  private final boolean isOfRequest;

  /** Creates an error whose only argument is a human-readable message. */
  public WampException(String uri, String text) {
    this(uri, List.of(text), Map.of());
  }

  /**
   * Creates an error.
   *
   * @param uri the error URI; use your application's prefix, never {@code wamp.}
   */
  public WampException(String uri, List<Object> args, Map<String, Object> kwargs) {
    super(text(uri, args));
    this.uri = uri;
    this.args = Collections.unmodifiableList(args);
    this.kwargs = Collections.unmodifiableMap(kwargs);
    this.passthru = null;
    this.isOfRequest = false;
  }

  /** Creates an error whose arguments the application has serialized itself. */
  public WampException(String uri, PassthruPayload payload) {
    super(uri);
    this.uri = uri;
    this.args = List.of(payload.packed());
    this.kwargs = Map.of();
    this.passthru = payload.attributes();
    this.isOfRequest = false;
  }

  /** Creates a peer's error, without a stack trace, which would show only the event loop. */
  WampException(Caused caused) {
    super(
        caused.passthru() == null ? text(caused.uri(), caused.args()) : caused.uri(),
        null,
        false,
        false);
    this.uri = caused.uri();
    this.args = Collections.unmodifiableList(caused.args());
    this.kwargs = Collections.unmodifiableMap(caused.kwargs());
    this.passthru = caused.passthru();
    this.isOfRequest = true;
  }

  /** Makes a copy that has a stack trace. */
  WampException(WampException original) {
    super(original.getMessage());
    this.uri = original.uri;
    this.args = original.args;
    this.kwargs = original.kwargs;
    this.passthru = original.passthru;
    this.isOfRequest = original.isOfRequest;
  }

  /** Returns whether a request has failed with an error that no application has defined. */
  boolean isReservedErrorOfRequest() {
    return isOfRequest && (uri.startsWith("wamp.") || uri.startsWith("starling."));
  }

  /** The router's {@code dispatched: no} says nothing about an attempt in an earlier session. */
  WampException afterLostAttempt() {
    Map<String, Object> corrected = new HashMap<>(kwargs);
    corrected.replace("dispatched", "no", "unknown");
    return new WampException(new Caused(uri, args, corrected, passthru));
  }

  /** An error that a peer sent, or that stands for what a peer did. */
  record Caused(
      String uri, List<Object> args, Map<String, Object> kwargs, @Nullable Passthru passthru) {

    static Caused of(String uri, String text) {
      return new Caused(uri, text.isEmpty() ? List.of() : List.of(text), Map.of(), null);
    }
  }

  private static String text(String uri, List<Object> args) {
    return args.isEmpty() || args.getFirst() instanceof Payload
        ? uri
        : uri + ": " + args.getFirst();
  }

  /** Returns the error URI. */
  public final String uri() {
    return uri;
  }

  /** Returns the positional arguments. The first is often a human-readable message. */
  public final List<Object> args() {
    return args;
  }

  /** Returns the passthru attributes, if the application must decode the only argument itself. */
  public final Optional<Passthru> passthru() {
    return Optional.ofNullable(passthru);
  }

  /** Returns the keyword arguments. */
  public final Map<String, Object> kwargs() {
    return kwargs;
  }
}
