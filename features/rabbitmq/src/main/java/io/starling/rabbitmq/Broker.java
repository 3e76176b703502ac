package io.starling.rabbitmq;

import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.TlsMaterial;
import io.starling.kit.secret.SecretMask;
import io.starling.wamp.retry.CircuitBreaker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One of the configuration's connections. All entries that use it share a circuit breaker, so only
 * one of them probes an unreachable broker.
 *
 * <p>Threads: safe for all.
 */
final class Broker {

  private static final int FAILURES_TO_OPEN = 3;
  private static final Duration OPEN_TIME = Duration.ofSeconds(1);

  private final AmqpClient client;
  private final Supplier<ConnectionSettings> current;
  private final OutboundPolicy outbound;
  private final CircuitBreaker breaker = new CircuitBreaker(FAILURES_TO_OPEN, OPEN_TIME);
  private volatile String lastError = "";

  Broker(AmqpClient client, Supplier<ConnectionSettings> current, OutboundPolicy outbound) {
    this.client = client;
    this.current = current;
    this.outbound = outbound;
  }

  boolean usesTls() {
    return current.get().urls().stream().anyMatch(url -> url.startsWith("amqps:"));
  }

  /** Removes the password from something that the broker has said. */
  String withoutSecrets(String text) {
    ConnectionSettings settings = current.get();
    ConnectionSettings.Login login = settings.login();
    return login == null
        ? text
        : SecretMask.of(List.of(login.password()))
            .sparing(login.username(), settings.urls().toString())
            .hide(text);
  }

  /** Connects to any of the URLs; see {@link AmqpClient#open}. */
  AmqpChannel open(String name, long bodyMax, Consumer<AmqpEvent> events) throws AmqpException {
    outbound.requireOpen(reason -> new AmqpException(reason, false));
    if (breaker.admit(System.nanoTime())) {
      ConnectionSettings settings = current.get();
      List<String> urls = new ArrayList<>(settings.urls());
      Collections.shuffle(urls);
      List<String> errors = new ArrayList<>();
      for (String url : urls) {
        try {
          AmqpChannel channel =
              client.open(
                  new AmqpClient.Target(settings, certificates(settings), url, name, bodyMax),
                  events);
          breaker.succeeded();
          return channel;
        } catch (AmqpException e) {
          errors.add("cannot connect to " + url + ": " + e.reason());
        }
      }
      Collections.sort(errors);
      lastError = String.join("; ", errors);
      breaker.failed(System.nanoTime());
    }
    throw new AmqpException(lastError, false);
  }

  private TlsMaterial certificates(ConnectionSettings settings) throws AmqpException {
    try {
      return outbound.certificates(settings.tlsFiles());
    } catch (IOException unusable) {
      throw new AmqpException(String.valueOf(unusable.getMessage()), false);
    }
  }
}
