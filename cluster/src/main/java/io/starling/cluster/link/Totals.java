package io.starling.cluster.link;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterCounters;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.Correspondent;
import io.starling.cluster.port.Counts;

/** This node's cluster metrics. Threads: any. */
final class Totals implements ClusterCounters {

  private final Counts counts;
  private final Links links;
  private final MemberLinks members;
  private final Correspondent durable;

  Totals(Counts counts, Links links, MemberLinks members, Correspondent durable) {
    this.counts = counts;
    this.links = links;
    this.members = members;
    this.durable = durable;
  }

  @Override
  public long get(ClusterCounter counter) {
    return counts.get(counter) + durable.count(counter);
  }

  @Override
  public int links() {
    return links.nodes().size();
  }

  @Override
  public int connectedLinks() {
    return (int) links.nodes().stream().filter(LinkedNode::isConnected).count();
  }

  @Override
  public int tunnels() {
    return links.carried();
  }

  @Override
  public int membersUp() {
    return (int) members.members().stream().filter(ClusterMember::up).count();
  }

  @Override
  public int membersDown() {
    return members.members().size() - membersUp();
  }

  @Override
  public long behind() {
    return members.members().stream()
        .mapToLong(member -> Math.max(0, durable.behind(member.id())))
        .max()
        .orElse(0);
  }

  @Override
  public long queuedBytes() {
    return links.nodes().stream().mapToLong(LinkedNode::queuedBytes).sum();
  }
}
