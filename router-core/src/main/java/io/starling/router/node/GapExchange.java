package io.starling.router.node;

import io.starling.router.broker.Outages;
import io.starling.router.broker.Outages.Gap;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.Dropped;
import io.starling.router.protocol.NodeRequest.Gaps;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Realm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks a node that has linked again which events this node's subscribers missed during the {@link
 * Outages outage}. The question waits until that node has this node's routes again, because events
 * are missed until then.
 *
 * <p>Threads: belongs to one loop.
 */
final class GapExchange {

  private static final int GAPS_PER_REPLY = 500;

  /** The other node reports each gap only once, so a late reply must still be accepted. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** How long counts are kept for a node that does not return. */
  private static final Duration KEPT = Duration.ofHours(1);

  private record Absence(UUID process, long since) {}

  private final Loop loop;
  private final NodeRequests requests;
  private final OtherNodes nodes;
  private final Function<Uri, @Nullable LocalRealm> realms;

  /** By node name. */
  private final Map<String, Absence> absences = new HashMap<>();

  GapExchange(
      Loop loop,
      NodeRequests requests,
      OtherNodes nodes,
      Function<Uri, @Nullable LocalRealm> realms) {
    this.loop = loop;
    this.requests = requests.waiting(PATIENCE);
    this.nodes = nodes;
    this.realms = realms;
  }

  void lost(RemoteNode node) {
    Absence before = absences.put(node.name(), new Absence(node.process(), loop.now()));
    if (before != null && !before.process.equals(node.process())) {
      discard(before.process);
    }
  }

  /** The cluster repeats this call every few seconds, so it also expires old counts. */
  void linked(RemoteNode node) {
    Absence before = absences.remove(node.name());
    if (before != null && before.process.equals(node.process())) {
      loop.nodes().whenInstalled(() -> Loop.postFromOutside(loop, () -> returned(node), 0));
    } else if (before != null) {
      discard(before.process); // A restarted node has none of its old subscribers.
    }
    for (Iterator<Absence> each = absences.values().iterator(); each.hasNext(); ) {
      Absence absence = each.next();
      if (loop.now() - absence.since > KEPT.toNanos()) {
        each.remove();
        discard(absence.process);
      }
    }
  }

  /** Discards the counts for a process that will not ask for them. */
  void discard(UUID process) {
    nodes.realms().forEach(realm -> realm.outages().discard(process));
  }

  private void returned(RemoteNode node) {
    nodes.realms().forEach(Realm::reportOutage);
    ask(node);
  }

  private void ask(RemoteNode node) {
    requests.ask(
        List.of(node),
        new Gaps(),
        replies -> {
          for (Gaps.Page page : Reply.results(replies)) {
            page.gaps().forEach(gap -> report(node, gap));
            if (page.gaps().size() == GAPS_PER_REPLY) {
              ask(node);
            }
          }
        });
  }

  private void report(RemoteNode from, Gaps.Missed missed) {
    LocalRealm realm = realms.apply(missed.realm());
    if (realm != null) {
      MatchPolicy match = MatchPolicy.valueOf(missed.match());
      realm.broker().missed(from, new Gap(match, missed.uri(), missed.events()));
    }
  }

  /** Removes and returns some of the gaps of another node. */
  Gaps.Page take(RemoteNode from) {
    List<Gaps.Missed> rows = new ArrayList<>();
    for (Realm realm : nodes.realms()) {
      for (Gap gap : realm.outages().take(from.process(), GAPS_PER_REPLY - rows.size())) {
        rows.add(new Gaps.Missed(realm.clusterName(), gap.match().name(), gap.uri(), gap.events()));
      }
    }
    return new Gaps.Page(rows);
  }

  void dropped(Dropped report, Sender from) {
    LocalRealm realm = realms.apply(from.realm());
    if (realm != null) {
      realm.broker().dropped(MatchPolicy.valueOf(report.match()), report.uri());
    }
  }
}
