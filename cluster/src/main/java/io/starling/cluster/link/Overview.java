package io.starling.cluster.link;

import io.starling.cluster.port.ClusterStatus;
import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.ClusterStatus.Problem;
import io.starling.cluster.port.ClusterStatus.Problem.Kind;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.ClusterStatus.Traffic;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.ControlMessage.Ids;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the cluster status: the nodes, their states and their problems.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class Overview {

  private final String cluster;
  private final KnownNodes known;
  private final LinkProblems linkProblems;
  private final Discovery discovery;
  private final IdSource ids;

  Overview(
      String cluster,
      KnownNodes known,
      LinkProblems linkProblems,
      Discovery discovery,
      IdSource ids) {
    this.cluster = cluster;
    this.known = known;
    this.linkProblems = linkProblems;
    this.discovery = discovery;
    this.ids = ids;
  }

  /** Returns this node's own entry. */
  static Member self(
      Hello self, Endpoint address, State state, @Nullable String refused, long sessions) {
    return new Member(
        self.node().name(),
        self.node().id(),
        state,
        address.toString(),
        self.node().version(),
        self.node().zone(),
        true,
        self.startedMillis(),
        System.currentTimeMillis(),
        sessions,
        0,
        0,
        refused,
        Traffic.NONE);
  }

  ClusterStatus draw(Member self, Collection<NodeLink> links, List<String> cutOff) {
    long now = System.nanoTime();
    Map<Endpoint, String> wrong = linkProblems.shown(now);
    List<Member> members = new ArrayList<>();
    members.add(self);
    members.addAll(known.pictures(wrong, System.currentTimeMillis(), now));
    wrong.entrySet().stream()
        .map(each -> stranger(each.getKey().toString(), State.REFUSED, each.getValue()))
        .sorted(Comparator.comparing(Member::name))
        .forEach(members::add);
    discovery.leadNowhere().forEach(name -> members.add(stranger(name, State.DOWN, null)));
    List<Problem> problems = problems(links);
    for (String name : cutOff) {
      problems.add(
          new Problem(
              Kind.LINK_DOWN,
              name,
              name
                  + " is up, but this node cannot reach it, so calls between the two nodes fail and"
                  + " events are lost; allow connections between their cluster listeners"));
    }
    return new ClusterStatus(cluster, members, problems);
  }

  /** Returns an entry for a peer of which only the address is known. */
  private static Member stranger(String address, State state, @Nullable String refused) {
    return new Member(
        address, null, state, address, "", "", false, 0, 0, 0, 0, 0, refused, Traffic.NONE);
  }

  private List<Problem> problems(Collection<NodeLink> links) {
    List<Problem> problems = new ArrayList<>();
    for (NodeLink link : links) {
      String name = link.peer().node().name();
      String clock = link.heartbeats().timing().clockWarning();
      if (clock != null) {
        problems.add(new Problem(Kind.CLOCKS_DIFFER, name, "the clock of " + name + clock));
      }
      if (link.isUp() && link.carrier() != null) {
        problems.add(
            new Problem(
                Kind.LINK_CARRIED,
                name,
                name
                    + " and this node cannot connect to each other, so "
                    + link.carrier()
                    + " relays their link; allow connections between their cluster listeners"));
      }
      Ids theirs = link.ids();
      if (theirs != null && ids.isAtOddsWith(theirs)) {
        problems.add(
            new Problem(
                Kind.IDS_DIFFER,
                name,
                "registrations and subscriptions have different ids on "
                    + name
                    + ", because both nodes accepted clients before they first connected to each"
                    + " other; restart one of the two nodes"));
      }
    }
    for (String name : discovery.unknown()) {
      problems.add(
          new Problem(
              Kind.ADDRESS_UNKNOWN,
              name,
              "cannot resolve \""
                  + name
                  + "\" in cluster.join; check the name and its DNS record"));
    }
    return problems;
  }
}
