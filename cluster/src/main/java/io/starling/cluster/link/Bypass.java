package io.starling.cluster.link;

import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.members.Detours;
import io.starling.cluster.members.Detours.Detour;
import io.starling.cluster.members.Member;
import io.starling.cluster.members.MemberTable;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Opens relayed links to members that this node cannot connect to, and replaces them with direct
 * ones when possible.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class Bypass {

  private final MemberLinks members;
  private final Links links;
  private final Neighbours neighbours;
  private final PendingConnections pendingConnections;
  private final Detours detours;

  Bypass(
      UUID self,
      MemberLinks members,
      Links links,
      Neighbours neighbours,
      PendingConnections pendingConnections) {
    this.members = members;
    this.links = links;
    this.neighbours = neighbours;
    this.pendingConnections = pendingConnections;
    this.detours = new Detours(self);
  }

  /** Dials unreachable members through other nodes, and retries the direct paths. */
  void search(long now) {
    Set<UUID> carriers =
        links.all().stream()
            .filter(link -> link.isUp() && link.state() == State.UP && link.carrier() == null)
            .map(link -> link.peer().node().id())
            .collect(Collectors.toSet());
    detours.due(members.table(), carriers, opening(), now).forEach(this::take);
    links.all().stream()
        .filter(link -> link.isUp() && link.shortcut().isDue(now))
        .forEach(this::straighten);
  }

  /** Includes links that are up, because the member table shows them only after its next round. */
  private Set<UUID> opening() {
    return Stream.concat(pendingConnections.peers(), links.all().stream().map(NodeLink::peer))
        .map(peer -> peer.node().id())
        .collect(Collectors.toSet());
  }

  private void straighten(NodeLink link) {
    Member member = members.table().get(link.peer().node().id());
    if (member != null) {
      neighbours.whereIs(
          member.address(),
          address -> {
            if (link.isUp() && link.shortcut().isDue(System.nanoTime())) {
              link.shortcut().dial(NodePath.straightTo(address), System.nanoTime());
            }
          });
    }
  }

  private void take(Detour detour) {
    NodeLink carrier = links.straightTo(detour.by());
    Member member = members.table().get(detour.to());
    if (carrier != null && member != null) {
      neighbours.whereIs(carrier, address -> dial(member, carrier, address));
    }
  }

  private void dial(Member member, NodeLink carrier, InetSocketAddress address) {
    Endpoint there = Endpoint.parse(member.address());
    pendingConnections.dial(
        InetSocketAddress.createUnresolved(there.host(), there.port()),
        new NodePath(
            address,
            carrier.peer().node().name(),
            new TunnelWanted(carrier.terms().pass(), member.id())));
  }

  /** Returns the names of members that are up and out of reach. */
  List<String> cutOff(long now) {
    MemberTable table = members.table();
    return detours
        .cutOff(now)
        .map(table::get)
        .filter(Objects::nonNull)
        .map(Member::name)
        .sorted()
        .toList();
  }
}
