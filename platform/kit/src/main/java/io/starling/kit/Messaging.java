package io.starling.kit;

import io.netty.channel.EventLoop;
import io.starling.kit.http.OutboundPolicy;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.OperatorEvents;
import io.starling.router.port.Origin;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueMemory;
import io.starling.transport.LocalClient;

/** The connections, memory and tracer with which a feature carries messages. */
public interface Messaging {

  /** Connects a client to the router, once the node has started. */
  LocalClient connect(Origin origin, LocalClient.Receiver receiver);

  /** Returns the origin of internal clients, which need no credentials. */
  Origin origin();

  /** Returns an event loop for connections to other servers, once the node has started. */
  EventLoop loop();

  /** Returns the allow-list, proxy and trust store for outbound connections. */
  OutboundPolicy outbound();

  /** Returns the memory for request and response values. */
  ValueMemory values();

  /** Returns the node's budget for events, pages and parsed payloads that a feature holds. */
  default MemoryBudget budget() {
    return values().budget();
  }

  /** Returns the maximum message size, in bytes. */
  int messageSize();

  /** Returns the tracer that records spans. It records nothing if trace export is off. */
  Tracer tracer();

  /** Returns where features publish events for operators. */
  OperatorEvents operatorEvents();
}
