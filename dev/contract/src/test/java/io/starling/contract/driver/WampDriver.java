package io.starling.contract.driver;

import static io.starling.contract.wire.RawSocket.ERROR;
import static io.starling.contract.wire.RawSocket.EVENT;
import static io.starling.contract.wire.RawSocket.PUBLISH;
import static io.starling.contract.wire.RawSocket.PUBLISHED;
import static io.starling.contract.wire.RawSocket.SUBSCRIBE;
import static io.starling.contract.wire.RawSocket.SUBSCRIBED;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.RawSocket;
import io.starling.contract.wire.Wire;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Ordinary WAMP subscribers. */
public class WampDriver implements Driver {

  /** Stands for the router itself, which is not a feature. */
  public static final String CORE = "core";

  private final SerializerFormat format;

  public WampDriver(SerializerFormat format) {
    this.format = format;
  }

  @Override
  public String name() {
    return "wamp_" + format.wireName();
  }

  @Override
  public String feature() {
    return CORE;
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    return new Subscriber(tenant, inbox).online();
  }

  @Override
  public Sender sender(Tenant tenant) throws IOException {
    RawSocket socket = join(tenant, Tenant.SERVICE, format);
    tenant.onEnd(socket.wire()::close);
    AtomicLong requests = new AtomicLong();
    return value -> {
      Map<String, ?> options = Map.of("acknowledge", true);
      socket.send(PUBLISH, requests.incrementAndGet(), options, Tenant.TOPIC, Arrays.asList(value));
      return socket.receive().getFirst().equals(PUBLISHED);
    };
  }

  static RawSocket join(Tenant tenant, String user, SerializerFormat format) throws IOException {
    return RawSocket.join(tenant.node().address("raw-tcp"), format, Tenant.REALM, user);
  }

  /** A session whose subscriptions are overlapping patterns. */
  class Subscriber extends Client {

    Subscriber(Tenant tenant, Inbox inbox) {
      super(tenant, inbox);
    }

    Map<String, ?> options(int subscription) {
      return Map.of(
          "match",
          inbox.pattern(subscription).equals(inbox.topic(subscription)) ? "exact" : "wildcard");
    }

    void received(int subscription, Map<?, ?> details) {}

    boolean isNotice(Map<?, ?> details) {
      return false;
    }

    @Override
    Wire connect() throws IOException {
      RawSocket socket = join(tenant, inbox.user(), format);
      Map<Object, Integer> subscriptions = new HashMap<>();
      CompletableFuture<?> answered = new CompletableFuture<>();
      inbox.readFrom(
          socket.wire(),
          () -> {
            List<?> message = socket.receive();
            if (message.getFirst().equals(EVENT) && !isNotice((Map<?, ?>) message.get(3))) {
              int subscription = subscriptions.get(message.get(1));
              received(subscription, (Map<?, ?>) message.get(3));
              inbox.accept(subscription, ((List<?>) message.get(4)).getFirst());
            } else if (message.getFirst().equals(SUBSCRIBED)) {
              subscriptions.put(message.get(2), ((Long) message.get(1)).intValue() - 1);
            }
            if (subscriptions.size() == inbox.subscriptions() || message.getFirst().equals(ERROR)) {
              answered.complete(null);
            }
          });
      for (int i = 0; i < inbox.subscriptions(); i++) {
        socket.send(SUBSCRIBE, i + 1L, options(i), inbox.pattern(i));
      }
      inbox.awaitConfirmation(answered);
      return socket.wire();
    }
  }
}
