package io.starling.cluster.link;

import io.netty.channel.EventLoop;
import io.starling.cluster.link.Handshake.Outcome;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.port.ClusterStatus;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.ControlMessage.Peer;
import io.starling.transport.IoBackend;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about other nodes: their addresses, identities and connection problems.
 *
 * <p>Threads: confined to the cluster's event loop, except for {@link #close}.
 */
final class Neighbours {

  private final EventLoop eventLoop;
  private final LocalNode localNode;
  private final Counts counts;
  private final LinkProblems linkProblems;
  private final AddressBook book;
  private final Names names;
  private final Discovery discovery;
  private final KnownNodes known;
  private final Overview overview;

  /**
   * Starts without known nodes.
   *
   * @param cluster the cluster's name
   * @param counts this node's total counters
   * @param loops the number of the router's loops
   * @param dial dials an address
   */
  Neighbours(
      String cluster,
      LocalNode localNode,
      Counts counts,
      int loops,
      IdSource ids,
      EventLoop eventLoop,
      IoBackend io,
      Consumer<InetSocketAddress> dial) {
    this.eventLoop = eventLoop;
    this.localNode = localNode;
    this.counts = counts;
    this.linkProblems = new LinkProblems(counts);
    SecureRandom random = new SecureRandom();
    this.book = new AddressBook(localNode.self().node().id(), random);
    this.names = new Names(eventLoop, io, null);
    this.discovery = new Discovery(book, names::lookUp, eventLoop, dial, random);
    this.known =
        new KnownNodes(() -> new Counts(loops, counts), gone -> discovery.forget(gone, now()));
    this.overview = new Overview(cluster, known, linkProblems, discovery, ids);
  }

  private static long now() {
    return System.nanoTime();
  }

  /** Adds an address to discovery. */
  void seek(String address, @Nullable UUID node) {
    discovery.add(address, node, now());
  }

  /** Resolves the names and dials the addresses that are due. */
  void search() {
    discovery.tick(now());
  }

  /** Returns whether all known names and addresses were tried. */
  boolean isSearched() {
    return discovery.isSettled();
  }

  /** See {@link AddressBook#hasOnlyOthers}. */
  boolean areAllElsewhere() {
    return book.hasOnlyOthers();
  }

  /**
   * Returns what some entries of {@code join} lack: each address, or the name if it is unknown. The
   * advertised address is this node's own, even if the node cannot reach it.
   *
   * @param hasDelivered whether a linked node counts as having answered
   */
  List<String> unanswered(List<String> join, Predicate<UUID> hasDelivered) {
    Endpoint own = localNode.self().advertised();
    return join.stream()
        .filter(entry -> ClusterSettings.isService(entry) || !Endpoint.parse(entry).equals(own))
        .flatMap(
            entry ->
                discovery.isKnown(entry)
                    ? book.unanswered(entry, hasDelivered).stream().map(it -> describe(entry, it))
                    : Stream.of(entry))
        .toList();
  }

  private static String describe(String entry, InetSocketAddress address) {
    Endpoint resolved = Endpoint.of(address);
    return entry.startsWith(resolved.host()) ? resolved.toString() : entry + " at " + resolved;
  }

  /** Returns whether there may be other nodes at all. */
  boolean mayExist() {
    return discovery.hasOthers();
  }

  /** Finds a linked node's address. There is no callback if its name does not resolve. */
  void whereIs(NodeLink link, Consumer<InetSocketAddress> then) {
    if (link.terms().side() == Side.DIALER) {
      then.accept(link.shortcut().way().address());
    } else {
      whereIs(link.address().toString(), then);
    }
  }

  /** Resolves an address. There is no callback if that fails. */
  void whereIs(String address, Consumer<InetSocketAddress> then) {
    CompletableFuture<?> _ =
        names
            .lookUp(address)
            .thenAcceptAsync(addresses -> then.accept(addresses.getFirst()), eventLoop);
  }

  /** Adds a node that another has reported. */
  void heardOf(Peer peer) {
    if (peer.id().equals(localNode.self().node().id()) || peer.addresses().isEmpty()) {
      return;
    }
    Endpoint first = Endpoint.parse(peer.addresses().getFirst());
    if (known.told(peer, first, System.currentTimeMillis()) != null) {
      peer.addresses().forEach(address -> seek(address, peer.id()));
    }
  }

  /** Called when a dialled node has introduced itself. */
  void answered(InetSocketAddress remote, Hello peer) {
    if (peer.isSameProcess(localNode.self())) {
      book.isOwn(remote);
    } else {
      book.answered(remote, peer.node().id());
    }
  }

  /** Called when a pending connection has produced no link. */
  void refused(PendingConnection guest, Outcome.Ended how) {
    if (guest.side() == Side.DIALER) {
      book.failed(guest.remote(), now());
    }
    boolean isDown = how.refusal().reason() == Reason.SILENT && isWhereANodeIs(guest);
    linkProblems.refused(
        guest.host(), guest.where(how.peer()), isDown ? Refusal.later() : how.refusal(), now());
  }

  /**
   * Returns whether the peer is at a known node's address. Silence there means a hung or stopped
   * node, not a stranger.
   */
  boolean isWhereANodeIs(PendingConnection guest) {
    return guest.side() == Side.DIALER
        ? book.hasAnswered(guest.remote()) || known.isAt(Endpoint.of(guest.remote()))
        : known.isOn(guest.host());
  }

  @Nullable KnownNode get(UUID node) {
    return known.get(node);
  }

  /** Returns the record of an authenticated node. */
  KnownNode introduced(Hello peer, Endpoint address) {
    return known.introduced(peer, address);
  }

  /** Called when both nodes have agreed to a link. */
  void agreed(UUID node) {
    book.linked(node);
    discovery.retryUnknown(now());
  }

  /** Called when a link is up. */
  void up(NodeLink link) {
    counts.add(ClusterCounter.LINKS_OPENED, 1);
    linkProblems.settled(link.address());
  }

  void ended(NodeLink link) {
    UUID id = link.peer().node().id();
    book.unlinked(id, now());
    KnownNode node = known.get(id);
    if (node != null) {
      node.unlinked(link, System.currentTimeMillis());
    }
    if (link.wasUp()) {
      counts.add(ClusterCounter.LINKS_CLOSED, 1);
    }
  }

  /** Returns the linked nodes, to be sent to other nodes. */
  List<Peer> linked() {
    return known.linked();
  }

  void forget(UUID node) {
    known.forget(node);
  }

  void expire() {
    known.expire(System.currentTimeMillis());
  }

  /**
   * Returns the cluster status.
   *
   * @param cutOff the names of members that are up and that this node cannot reach
   */
  ClusterStatus picture(long sessions, Collection<NodeLink> links, List<String> cutOff) {
    return overview.draw(localNode.picture(sessions), links, cutOff);
  }

  void close() {
    names.close();
  }
}
