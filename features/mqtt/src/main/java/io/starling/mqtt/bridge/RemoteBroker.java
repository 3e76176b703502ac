package io.starling.mqtt.bridge;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.starling.kit.http.Dialer;
import io.starling.kit.http.OutboundPolicy;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One of the configuration's connections. Each new connection gets the latest credentials.
 *
 * <p>Threads: safe for all.
 */
final class RemoteBroker {

  private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(10);

  private final Supplier<RemoteBrokerSettings> current;
  private final Dialer dialer;

  RemoteBroker(Supplier<RemoteBrokerSettings> current, OutboundPolicy outbound) {
    this.current = current;
    this.dialer = new Dialer(outbound.using(() -> current.get().tlsFiles()));
  }

  /** Returns the URL for an attempt. Each failed attempt continues with the next one. */
  String url(int failures) {
    List<String> urls = current.get().urls();
    return urls.get(Math.floorMod(failures, urls.size()));
  }

  boolean usesTls() {
    return current.get().urls().stream().anyMatch(url -> url.startsWith("mqtts:"));
  }

  /** Returns the messages that each rule may send in a second; null for no limit. */
  @Nullable Integer rate() {
    return current.get().rate();
  }

  RemoteBrokerSettings.@Nullable BrokerLogin login() {
    return current.get().login();
  }

  /** Opens a connection, including TLS. Cancelling the result closes it. */
  Future<Channel> dial(EventLoop loop, String url) {
    return dialer.dial(loop, RemoteBrokerSettings.addressOf(url), DIAL_TIMEOUT);
  }
}
