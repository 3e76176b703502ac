package io.starling.router.session;

import io.starling.router.loop.LongMap;
import io.starling.router.meta.LinkNumbers;
import io.starling.router.port.CloseCause;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.RelayStep;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One loop's relays: local transports of remote sessions, and remote transports of local sessions.
 *
 * <p>Threads: belongs to one loop.
 */
public final class NodeRelays {

  private record Transport(RemoteNode node, long number) {}

  private record Queue(RemoteNode node, Uri realm) {}

  private final Sessions sessions;
  private final LongMap<NodeRelay> away = new LongMap<>();
  private final Map<Transport, RelayedLink> here = new HashMap<>();
  private final Map<Queue, RelayBacklog> backlogs = new HashMap<>();
  private final LinkNumbers numbers = new LinkNumbers(number -> away.get(number) != null);

  NodeRelays(Sessions sessions) {
    this.sessions = sessions;
  }

  /** Returns the number of the loop that a relay's transport belongs to. */
  public static int loopOf(long number) {
    return LinkOrder.loopOf(number);
  }

  /** Creates a relay from a transport to its session's node. */
  NodeRelay to(RemoteNode node, Connection connection, LocalRealm realm) {
    long number = numbers.next(realm.clusterName(), loopIndex());
    NodeRelay relay = new NodeRelay(this, number, connection, realm, node);
    away.put(number, relay);
    return relay;
  }

  void remove(long number) {
    away.remove(number);
  }

  int loopIndex() {
    return sessions.loop().index();
  }

  boolean hasBacklog(RemoteNode node, Uri realm) {
    return !backlogs.isEmpty() && backlogs.containsKey(new Queue(node, realm));
  }

  /** Returns the backlog of a realm's queue, and starts one if there is none. */
  RelayBacklog backlog(RemoteNode node, Uri realm) {
    return backlogs.computeIfAbsent(
        new Queue(node, realm),
        queue -> new RelayBacklog(sessions.loop(), realm, () -> backlogs.remove(queue)));
  }

  /**
   * Handles a relay message from another node. If that fails, the connection is closed, because the
   * session's state is then unknown. The client reconnects.
   */
  public void take(RemoteNode from, Relayed message) {
    if (message.toClient()) {
      NodeRelay relay = away.get(message.relay());
      if (relay != null && !relay.isClosed()) {
        attempt(
            () -> relay.take(message.step(), arguments(message)),
            () -> relay.close(CloseCause.HANG_UP));
      }
      return;
    }
    Transport transport = new Transport(from, message.relay());
    if (message.step() == RelayStep.OPENED) {
      attempt(
          () ->
              here.put(
                  transport, new RelayedLink(from, message.relay(), sessions, arguments(message))),
          () -> hangUp(from, message.relay()));
      return;
    }
    RelayedLink link =
        message.step() == RelayStep.LOST ? here.remove(transport) : here.get(transport);
    if (link != null) {
      attempt(() -> link.take(message.step(), arguments(message)), link::fail);
    }
  }

  private void hangUp(RemoteNode node, long relay) {
    Payload cause = Payload.of(CloseCause.HANG_UP.name());
    node.sendPaced(loopIndex(), new Relayed(relay, true, RelayStep.LOST, cause));
  }

  private static void attempt(Runnable work, Runnable otherwise) {
    try {
      work.run();
    } catch (RuntimeException e) {
      otherwise.run();
      throw e;
    }
  }

  @SuppressWarnings("NullAway") // Decoded values can be null, despite their type.
  private List<@Nullable Object> arguments(Relayed message) {
    return sessions.loop().nodeArguments(message.payload());
  }

  /** Closes the relays to and from an unreachable node. */
  public void forget(RemoteNode node) {
    List<NodeRelay> cut = new ArrayList<>();
    away.forEach(
        (number, relay) -> {
          if (relay.node.equals(node)) {
            cut.add(relay);
          }
        });
    cut.forEach(relay -> relay.close(CloseCause.HANG_UP));
    List<Transport> lost =
        here.keySet().stream().filter(transport -> transport.node.equals(node)).toList();
    for (Transport transport : lost) {
      RelayedLink link = here.remove(transport);
      if (link != null) {
        link.lose();
      }
    }
  }
}
