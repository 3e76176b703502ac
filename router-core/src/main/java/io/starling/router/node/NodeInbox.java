package io.starling.router.node;

import io.starling.router.broker.IngressBatch;
import io.starling.router.dealer.CallsToNodes;
import io.starling.router.dealer.Participant;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.loop.SessionIds;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.meta.NodeRequests;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.RequestTable;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Failed;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Rejected;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.NodeMessage.Released;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.router.protocol.NodeRequest.CopyEvents;
import io.starling.router.protocol.NodeRequest.Done;
import io.starling.router.protocol.NodeRequest.Dropped;
import io.starling.router.protocol.NodeRequest.EndPushes;
import io.starling.router.protocol.NodeRequest.Epochs;
import io.starling.router.protocol.NodeRequest.Fence;
import io.starling.router.protocol.NodeRequest.Flush;
import io.starling.router.protocol.NodeRequest.Gaps;
import io.starling.router.protocol.NodeRequest.Guard;
import io.starling.router.protocol.NodeRequest.KeepUp;
import io.starling.router.protocol.NodeRequest.MissingRetained;
import io.starling.router.protocol.NodeRequest.Ping;
import io.starling.router.protocol.NodeRequest.PushEvents;
import io.starling.router.protocol.NodeRequest.RequestPushes;
import io.starling.router.protocol.NodeRequest.RetainedSums;
import io.starling.router.protocol.NodeRequest.Revive;
import io.starling.router.protocol.NodeRequest.Stranded;
import io.starling.router.protocol.RecordCodec;
import io.starling.router.protocol.RequestType;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.NodeRelays;
import io.starling.router.session.RemoteCalls;
import io.starling.router.session.Session;
import io.starling.router.session.Sessions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches the messages from other nodes: events to brokers, calls to callees, and answers to
 * callers. A message for another loop is forwarded by mail, which preserves the order between any
 * two sessions.
 *
 * <p>Threads: belongs to one loop.
 */
public final class NodeInbox {

  private static final Uri STRANDED = RequestType.of(Stranded.class).name();
  private static final Payload NO_ROOM =
      Payload.of("another node has no memory left to queue its part of the response");

  private final RequestTable<Sender> served = new RequestTable<>();
  private final OtherNodes nodes;
  private final Loop loop;
  private final Sessions sessions;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final Map<Uri, LocalRealm> byClusterName = new HashMap<>();
  private final RemoteCalls calls;
  private final NodeIngress intakes;
  final MemoryExchange exchange;
  final GuardedSessions guarded;
  final OrphanedSessions orphanedSessions;
  final HistoryCopies copies;
  private final HistoryPushes pushes;
  final SessionServices sessionServices;
  final GapExchange gaps;
  final NodeChannels channels;
  final EventFences fences;

  /**
   * Creates the inbox of a loop.
   *
   * @param realms finds a realm's part on this loop; null if there is no such realm
   */
  NodeInbox(
      OtherNodes nodes, Loop loop, Sessions sessions, Function<Uri, @Nullable LocalRealm> realms) {
    this.nodes = nodes;
    this.loop = loop;
    this.sessions = sessions;
    this.realms = realms;
    this.calls = new RemoteCalls(loop);
    var requests = new NodeRequests(calls.questions(), NodeRequests.NO_REALM, Duration.ZERO);
    this.intakes = new NodeIngress(loop, requests);
    this.exchange = new MemoryExchange(loop, requests, realms, nodes);
    this.fences = new EventFences(loop, requests, nodes);
    this.guarded = new GuardedSessions(loop, sessions, requests, fences);
    this.orphanedSessions = new OrphanedSessions(loop, nodes, requests, realms);
    this.copies = new HistoryCopies(loop, requests, realms, nodes::histories);
    this.pushes = new HistoryPushes(loop, requests, this::realm);
    this.gaps = new GapExchange(loop, requests, nodes, this::realm);
    this.sessionServices = new SessionServices(loop, fences, realms);
    this.channels = new NodeChannels(loop, requests);
    sessions.observe(guarded::changed);
    serveRequests();
  }

  /** Adds the handlers that belong to the node. Each realm's are in its {@code MetaProcedures}. */
  private void serveRequests() {
    served.add(Guard.class, orphanedSessions::guard);
    served.add(Revive.class, orphanedSessions::revive);
    served.add(Epochs.class, orphanedSessions::epochs);
    served.add(RetainedSums.class, (_, _, reply) -> reply.accept(exchange.summaries()));
    served.add(
        MissingRetained.class,
        (request, from, reply) -> reply.accept(exchange.sendMissing(request, from)));
    served.add(CopyEvents.class, copies::keep);
    served.add(
        RequestPushes.class,
        (request, from, _) ->
            nodes.inboxOfHistory(request.uri()).post(home -> home.pushes.serve(request, from)));
    served.add(PushEvents.class, (push, from, _) -> pushes.receive(push, from));
    served.add(EndPushes.class, (end, from, _) -> pushes.ended(end, from));
    served.add(KeepUp.class, intakes::keepUp);
    served.add(Gaps.class, (_, from, reply) -> reply.accept(gaps.take(from.node())));
    served.add(Dropped.class, (report, from, _) -> gaps.dropped(report, from));
    served.add(Stranded.class, (offer, _, _) -> calls.outgoing().stranded(offer.call()));
    served.add(
        Flush.class, (_, _, reply) -> nodes.afterMail(() -> post(_ -> reply.accept(new Done()))));
    served.add(Fence.class, (_, from, reply) -> fences.serve(from, reply));
    served.add(Ping.class, (_, _, reply) -> post(_ -> reply.accept(new Done())));
  }

  /** Returns the loop's open calls and requests with other nodes. */
  public RemoteCalls calls() {
    return calls;
  }

  /** Posts work to the loop; from any thread. */
  void post(Consumer<NodeInbox> work) {
    Loop.postFromOutside(loop, () -> work.accept(this), 0);
  }

  /**
   * Ends a batch, all of whose events were routed.
   *
   * @param then is called when the subscribers of all nodes keep up
   */
  public void end(Uri realm, IngressBatch ingressBatch, Runnable then) {
    intakes.end(realm, ingressBatch, then);
  }

  /** See {@link io.starling.router.RouterLoop#afterDelivery}. */
  public void afterDelivery(Uri realm, Runnable then) {
    fences.afterDelivery(realm, then);
  }

  /** Handles a message, whose payload is borrowed. */
  public void receive(RemoteNode from, NodeMessage message) {
    NodeInbox home = nodes.inbox(homeOf(message));
    if (home == null || home == this) {
      handle(from, message);
    } else {
      message.payload().retain();
      loop.post(home.loop, new Forwarded(home, from, message), message.payload().size());
    }
  }

  /** See {@link io.starling.router.RouterLoop#shed}. */
  public void shed(RemoteNode from, NodeMessage message, Predicate<NodeMessage> queue) {
    if (message instanceof Offered offered) {
      calls.incoming().shed(from, offered);
    } else if (message instanceof Published event) {
      LocalRealm realm = realm(event.realm());
      if (realm != null) {
        realm.broker().shed(event, queue);
      }
    }
  }

  private int homeOf(NodeMessage message) {
    return switch (message) {
      case Asked asked when asked.procedure().equals(STRANDED) ->
          CallsToNodes.loopOf(strandedCall(asked));
      case Published _, Asked _ -> loop.index();
      case Relayed relayed ->
          relayed.toClient() ? NodeRelays.loopOf(relayed.relay()) : loop.index();
      case Offered offered -> SessionIds.loopOf(offered.session());
      case Continued continued -> SessionIds.loopOf(continued.session());
      case Released released -> SessionIds.loopOf(released.session());
      case Accepted accepted -> CallsToNodes.loopOf(accepted.call());
      case Rejected rejected -> CallsToNodes.loopOf(rejected.call());
      case Yielded yielded -> CallsToNodes.loopOf(yielded.call());
      case Failed failed -> CallsToNodes.loopOf(failed.call());
      case Replied replied -> NodeQuestions.loopOf(replied.question());
    };
  }

  private long strandedCall(Asked asked) {
    List<?> args = loop.nodeArguments(asked.payload());
    return ((Stranded) RecordCodec.decode(Stranded.class, args, Map.of())).call();
  }

  private void handle(RemoteNode from, NodeMessage message) {
    switch (message) {
      case Published published -> {
        LocalRealm realm = realm(published.realm());
        if (realm != null) {
          realm.broker().receive(published, intakes.of(from, published));
        }
      }
      case Offered offered -> calls.incoming().offered(from, offered, callee(offered));
      case Continued continued -> calls.incoming().continued(from, continued);
      case Released released ->
          calls.incoming().released(from, released.call(), released.interrupt());
      case Accepted accepted -> calls.outgoing().accepted(accepted);
      case Rejected rejected -> calls.outgoing().rejected(rejected);
      case Yielded yielded -> calls.outgoing().yielded(yielded);
      case Failed failed -> calls.outgoing().failed(failed);
      case Asked asked -> answer(from, asked);
      case Replied replied -> calls.questions().replied(from, replied);
      case Relayed relayed -> sessions.relays().take(from, relayed);
    }
  }

  /** Resolves a cluster name; null if this node lacks the realm or has another incarnation. */
  private @Nullable LocalRealm realm(Uri name) {
    LocalRealm known = byClusterName.get(name);
    if (known != null) {
      return known;
    }
    LocalRealm local = realms.apply(ClusterNames.realm(name));
    if (local == null || !name.equals(local.clusterName())) {
      return null;
    }
    byClusterName.put(local.clusterName(), local);
    return local;
  }

  /** Called when a realm was deleted. */
  public void closed(LocalRealm realm) {
    byClusterName.remove(realm.clusterName());
  }

  private void answer(RemoteNode from, Asked asked) {
    if (nodes.offerToChannel(loop, from, asked)) {
      return;
    }
    MetaCall.Answers answers =
        new MetaCall.Answers() {
          @Override
          public void result(Payload payload) {
            reply(from, new Replied(asked.question(), null, payload));
          }

          @Override
          public void error(Uri error, Payload payload) {
            reply(from, new Replied(asked.question(), error, payload));
          }
        };
    Sender sender = new Sender(from, asked.realm());
    RequestTable.Entry<Sender> entry = served.find(asked.procedure());
    try {
      if (entry != null) {
        entry.handle(loop.nodeArguments(asked.payload()), Map.of(), sender, answers::result);
        return;
      }
      LocalRealm realm = realm(asked.realm());
      if (realm == null) {
        throw sender.noSuchRealm();
      }
      realm.answer(asked.procedure(), asked.payload(), answers);
    } catch (Refusal refusal) {
      answers.error(refusal.error(), refusal.payload());
    }
  }

  private void reply(RemoteNode to, Replied reply) {
    if (!LinkOrder.isIgnored(reply) && !to.send(loop.index(), reply, WhenFull.FAIL_LAST)) {
      to.sendPaced(loop.index(), new Replied(reply.question(), WampUris.UNAVAILABLE, NO_ROOM));
    }
  }

  private @Nullable Participant callee(Offered offered) {
    Session session = sessions.find(offered.session());
    return session != null && session.realm().settings().uri().equals(offered.realm())
        ? session.participant()
        : null;
  }

  /** Fails an offered call whose handling hit an internal error. */
  public void failed(RemoteNode from, NodeMessage message) {
    if (message instanceof Offered offered) {
      calls.incoming().failed(from, offered);
    }
  }

  /** Cleans up after a node has become unreachable. */
  void forget(RemoteNode node) {
    calls.forget(node);
    intakes.forget(node);
    guarded.forget(node);
    sessions.relays().forget(node);
    if (loop.index() == 0) {
      nodes.realms().forEach(realm -> realm.holdTombstones(loop.nodes(), loop.now()));
    }
  }

  private record Forwarded(NodeInbox home, RemoteNode from, NodeMessage message) implements Mail {

    @Override
    public void deliver() {
      home.handle(from, message);
    }

    @Override
    public void failed() {
      home.failed(from, message);
    }

    @Override
    public void discard() {
      message.payload().release();
    }
  }
}
