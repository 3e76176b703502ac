package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A receiver for a feature that carries calls over HTTP. It keeps calling {@link #NEXT}, which
 * returns the topic's next message as {@code {"value": ...}}.
 */
abstract class Poller extends Client {

  static final String NEXT = "feed.next";

  private final Map<Object, BlockingQueue<Object>> feeds;

  Poller(Tenant tenant, Inbox inbox) {
    super(tenant, inbox);
    this.feeds = tenant.once(NEXT, () -> serveFeeds(tenant));
  }

  /** Returns the request that calls {@link #NEXT} with the name of a feed. */
  abstract HttpMessage request(String feed);

  /** Returns the procedure's result, or null if the response is an error. */
  abstract Map<?, ?> result(HttpMessage response);

  private static Map<Object, BlockingQueue<Object>> serveFeeds(Tenant tenant) {
    Map<Object, BlockingQueue<Object>> feeds = new ConcurrentHashMap<>();
    Testbed.get(tenant.service().register(NEXT, call -> feeds.get(call.args().getFirst()).take()));
    tenant.onMessage(
        value -> feeds.values().forEach(it -> it.add(Collections.singletonMap("value", value))));
    return feeds;
  }

  @Override
  Wire connect() throws IOException {
    String feed = UUID.randomUUID().toString();
    feeds.put(feed, new LinkedBlockingQueue<>());
    HttpMessage request = Http.as(inbox.user(), request(feed));
    Wire wire = Wire.connect(tenant.node().address("http"));
    request.write(wire);
    inbox.readFrom(
        wire,
        () -> {
          Map<?, ?> result = result(HttpMessage.read(wire));
          if (result == null) {
            inbox.miss(1);
          } else {
            inbox.accept(0, result.get("value"));
          }
          request.write(wire);
        },
        () -> inbox.miss(1)); // The client sees that its request has failed.
    return wire;
  }
}
