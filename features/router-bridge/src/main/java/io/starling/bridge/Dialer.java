package io.starling.bridge;

import io.netty.handler.ssl.SslContext;
import io.starling.bridge.document.BridgeDocument;
import io.starling.bridge.document.SpanDocument;
import io.starling.client.ClientConfig;
import io.starling.client.ClientLimits;
import io.starling.client.ClientLoops;
import io.starling.client.ReconnectPolicy;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.http.OutboundPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Connects the bridges of a node to their other sides. They share its threads, so that an attempt
 * costs little, however many try again and again.
 *
 * <p>Threads: safe for all.
 */
final class Dialer implements AutoCloseable {

  private final BridgeSettings settings;
  private final OutboundPolicy outbound;
  private final ClientLimits limits;

  /** Most nodes have no bridge, and never make them. */
  private @Nullable ClientLoops loops;

  Dialer(BridgeSettings settings, OutboundPolicy outbound) {
    this.settings = settings;
    this.outbound = outbound;
    this.limits = ClientLimits.DEFAULT.withEventBytesWaiting(settings.backlog().bytes());
  }

  /** Returns the bounds of either end of a bridge. */
  ClientLimits limits() {
    return limits;
  }

  /** Joins a realm of the other side; the client ends with its connection. */
  CompletableFuture<WampClient> join(
      BridgeDocument bridge, SpanDocument shared, SessionListener sessions) {
    outbound.requireOpen(IllegalStateException::new);
    ClientConfig.Builder config =
        ClientConfig.builder(bridge.urls(), shared.remoteRealm())
            .authentication(shared.logins().toArray(Authentication[]::new))
            .agent("starling-bridge")
            .pingInterval(settings.pingInterval(), settings.pingTimeout())
            .reconnect(ReconnectPolicy.never())
            .limits(limits)
            .loops(loops())
            .listener(sessions);
    bridge.proxy().ifPresent(config::proxy);
    if (bridge.isCompressed()) {
      config.compression();
    }
    return WampClient.relay(config.build(), bridge.messageSize(), () -> tlsContext(bridge));
  }

  private SslContext tlsContext(BridgeDocument bridge) {
    try {
      return outbound.certificates(bridge.tls()).nettyContext();
    } catch (IOException unusable) {
      throw new UncheckedIOException(unusable.getMessage(), unusable);
    }
  }

  private synchronized ClientLoops loops() {
    if (loops == null) {
      loops = ClientLoops.create(Runtime.getRuntime().availableProcessors());
    }
    return loops;
  }

  @Override
  public synchronized void close() {
    if (loops != null) {
      loops.close();
      loops = null;
    }
  }
}
