package io.starling.bridge;

import io.starling.bridge.crossing.OutgoingBacklog;
import io.starling.bridge.crossing.Traffic;
import io.starling.client.ClientConfig;
import io.starling.client.ClientLimits;
import io.starling.client.ClientLoops;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.transport.Connector;
import io.starling.client.transport.OpaquePayloads;
import io.starling.client.transport.PayloadReader;
import io.starling.client.transport.Transport;
import io.starling.client.transport.TransportListener;
import io.starling.kit.Messaging;
import io.starling.kit.delivery.BacklogWindow;
import io.starling.router.port.PageGate;
import io.starling.transport.LocalClient;
import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * An in-process connection from the Java client to this node's router.
 *
 * <p>Threads: confined to the loop of its {@link LocalClient}, which the Java client also uses.
 */
final class InnerConnection implements Connector, Transport, LocalClient.Receiver {

  private static final String URL = "inner:router";

  /** Parses small errors, in any format. */
  private final io.starling.wamp.serializer.PayloadReader parser =
      new io.starling.wamp.serializer.PayloadReader(Serializers.NESTING_LIMIT);

  private final PayloadReader reader = new OpaquePayloads(this);

  private final BacklogWindow window;
  private final OutgoingBacklog backlog;
  private final Traffic outgoing;

  private @Nullable LocalClient router;
  private @Nullable TransportListener listener;

  InnerConnection(BacklogWindow window, Traffic outgoing) {
    this.outgoing = outgoing;
    this.window = window;
    this.backlog = new OutgoingBacklog(window, this::onLoop);
  }

  /** Joins a realm of this node; may be called once. */
  CompletableFuture<WampClient> join(
      Messaging messaging,
      Uri realm,
      LocalLogin login,
      ClientLimits limits,
      SessionListener sessions) {
    LocalClient connected = messaging.connect(messaging.origin(), this);
    router = connected;
    return WampClient.connect(
        ClientConfig.builder(URL, realm.text())
            .authentication(login)
            .agent("starling")
            .limits(limits)
            .listener(sessions)
            .loops(ClientLoops.on(connected.eventLoop()))
            .build(),
        this);
  }

  /** Returns the durable events that the connection holds. From any thread. */
  OutgoingBacklog backlog() {
    return backlog;
  }

  @Override
  public long queuedBytes() {
    return backlog.waitingBytes();
  }

  @Override
  public PageGate pageGate() {
    return window;
  }

  private void onLoop(Runnable task) {
    try {
      router().execute(task);
    } catch (RejectedExecutionException _) {
      // The node has stopped.
    }
  }

  private LocalClient router() {
    if (router == null) {
      throw new IllegalStateException("not connected yet");
    }
    return router;
  }

  // ------------------------------------------------------------------------ called by the client

  @Override
  public void connect(TransportListener client) {
    listener = client;
    router().execute(() -> client.opened(this));
  }

  @Override
  public IOException unanswered(Duration limit) {
    return new IOException("the router does not answer");
  }

  @Override
  public void send(Message message) {
    router().send(message);
  }

  @Override
  public void flush() {}

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public void close() {
    router().disconnect();
  }

  @Override
  public SerializerFormat format() {
    return SerializerFormat.JSON;
  }

  @Override
  public EncodedMessage encode(Message message) {
    throw new UnsupportedOperationException("this connection does not support resumable sessions");
  }

  @Override
  public @Nullable ChannelBinding binding(String type) {
    return null;
  }

  @Override
  public PayloadReader reader() {
    return reader;
  }

  @Override
  public List<Object> args(Payload payload) {
    return Collections.unmodifiableList(parser.args(payload, new ValueBound()));
  }

  @Override
  public Map<String, Object> kwargs(Payload payload) {
    return Collections.unmodifiableMap(parser.kwargs(payload, new ValueBound()));
  }

  // ------------------------------------------------------------------------ called by the router

  @Override
  public boolean wantsReceiverLists() {
    return true;
  }

  @Override
  public void skippedEvent(Uri topic) {
    outgoing.skipped(topic.text());
  }

  @Override
  public void received(Message message) {
    if (listener != null) {
      listener.received(message);
      listener.burstEnded();
    }
  }

  @Override
  public void closed() {
    if (listener != null) {
      listener.closed(null);
    }
  }
}
