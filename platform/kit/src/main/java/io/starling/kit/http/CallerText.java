package io.starling.kit.http;

import io.netty.handler.codec.DecoderException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Describes a failed request to a client, who must not learn the service's address. The exception's
 * own message can name hosts, ports and certificates, and belongs in a status.
 */
public final class CallerText {

  private CallerText() {}

  /** Returns the kind of a failure. */
  public static String of(@Nullable Throwable failure) {
    return switch (failure) {
      case Unreachable unsent ->
          (unsent.isBreakerOpen() ? "the circuit breaker is open: " : "") + of(unsent.getCause());
      case NoAnswer broken -> String.valueOf(broken.getMessage());
      case TimeoutException _ -> "no response came in time";
      case Dialer.PrivateAddress _ -> "the address is not in outbound.allow";
      case UnknownHostException _ -> "the host name cannot be resolved";
      case SSLException _ -> "TLS failed";
      case DecoderException wrapped when wrapped.getCause() instanceof SSLException -> "TLS failed";
      case null, default -> "the connection failed";
    };
  }
}
