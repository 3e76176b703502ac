package io.starling.openid;

import io.starling.kit.ClusterNodes;
import io.starling.kit.MemberVersions;
import io.starling.kit.RealmStore;
import io.starling.kit.member.ConfirmedMembers;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.router.port.Capability;
import io.starling.wamp.text.FailureText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps logins away from nodes that predate them, which pass the cookie on to any tenant's API.
 *
 * <p>Logins work only while every member is confirmed. A member is confirmed by answering {@link
 * #confirmation}, which also sets its {@link DowngradeLock}. The store remembers that for the time
 * when the member is down.
 *
 * <p>A link to an older node ends all logins, because browsers are about to send it their cookies.
 * They are invalid here from that moment, and are then removed from the store, together with that
 * node's confirmation.
 *
 * <p>Threads: safe for all.
 */
final class OlderNodes {

  private static final Logger LOG = LoggerFactory.getLogger(OlderNodes.class);

  private final ClusterNodes cluster;
  private final ClusterReport confirmation;
  private final LoginTable table;
  private final ConfirmedMembers confirmed;

  /** The older nodes that the store does not reflect yet, each with the number of its change. */
  private final Map<String, Long> met = new ConcurrentHashMap<>();

  /** Held during a check, so that requests share its result. */
  private final Object checking = new Object();

  private final AtomicBoolean isCheckQueued = new AtomicBoolean();

  /** Counts the events that make earlier answers outdated. Guarded by this. */
  private long changes;

  /** The members that the last check could not confirm. */
  private volatile Set<String> unconfirmed = Set.of();

  private volatile boolean areRuledOut;

  OlderNodes(
      ClusterNodes cluster, ClusterReport confirmation, RealmStore realms, LoginTable table) {
    this.cluster = cluster;
    this.confirmation = confirmation;
    this.table = table;
    this.confirmed = new ConfirmedMembers(realms.secrets(), realms.masterRealm(), "login_node");
  }

  /** Reads the stored confirmations, and follows their changes and the node's links. */
  void open(LoginTable.Listener sessions) {
    // Another node may have met an older member that this one has missed.
    confirmed.open(this::invalidate);
    MemberVersions versions = cluster.versions();
    versions.onLink(
        name -> {
          if (versions.lacks(name, Capability.PRIVATE_LOGIN_COOKIES)) {
            meet(name);
            table.realms().forEach(sessions::loginsEnded);
            inBackground(this::recordMeetings);
          }
        });
  }

  /** Returns whether every member is confirmed. It does not block. */
  boolean areRuledOut() {
    return areRuledOut;
  }

  /** Returns whether the last check has failed to confirm a member. It does not block. */
  boolean areSuspected() {
    return !unconfirmed.isEmpty();
  }

  /** Returns whether a transaction can store a login that has passed {@link #ruleOut} before. */
  boolean allowLogins() {
    return !haveEndedLogins() && !areSuspected();
  }

  /** Returns whether all logins have ended, although the store still has them. */
  boolean haveEndedLogins() {
    return !met.isEmpty();
  }

  /** Returns whether the cluster has ever confirmed a member. */
  boolean wereEverChecked() {
    return !confirmed.isEmpty();
  }

  /** Takes the names of the nodes that are up. */
  void liveNodesChanged(Set<String> live) {
    if (!live.stream().allMatch(confirmed::contains)) {
      invalidate();
    }
  }

  private synchronized void invalidate() {
    changes++;
    areRuledOut = false;
  }

  private synchronized void meet(String older) {
    invalidate();
    met.put(older, changes);
  }

  private void recordMeetings() {
    Map<String, Long> older = Map.copyOf(met);
    endLogins(older.keySet());
    older.forEach(met::remove);
  }

  /** Removes all logins and the confirmations of some older nodes, unless there are none. */
  private void endLogins(Collection<String> older) {
    if (older.isEmpty()) {
      return;
    }
    boolean hadLogins = table.all().findAny().isPresent();
    table.change(
        writing -> {
          older.forEach(name -> confirmed.remove(writing, name));
          table.all().forEach(login -> table.remove(writing, login));
        });
    if (hadLogins) {
      LOG.atWarn()
          .addKeyValue("nodes", older)
          .log("all browser logins have ended, because these nodes run an older version");
    }
  }

  /** Asks the members unless all are confirmed, and returns whether they are now. It may block. */
  boolean ruleOut() {
    while (!areRuledOut) {
      synchronized (checking) {
        if (areRuledOut || check()) {
          break;
        }
      }
    }
    return areRuledOut;
  }

  /** Starts {@link #ruleOut} on another thread, unless one is waiting for its turn already. */
  void ruleOutSoon() {
    if (!areRuledOut && isCheckQueued.compareAndSet(false, true)) {
      inBackground(
          () -> {
            synchronized (checking) {
              isCheckQueued.set(false);
              boolean _ = ruleOut();
            }
          });
    }
  }

  private static void inBackground(Runnable work) {
    Thread.startVirtualThread(
        () -> {
          try {
            work.run();
          } catch (RuntimeException failure) {
            LOG.atWarn()
                .addKeyValue("error", FailureText.of(failure))
                .log(
                    "cannot check the other nodes' versions, so browser logins are unavailable;"
                        + " retrying");
          }
        });
  }

  /** Asks the members once. Returns false if their answers are outdated already. */
  private boolean check() {
    long changesBefore = changes();
    recordMeetings();
    NodeAnswers answers = confirmation.ask();
    endLogins(answers.outdated()); // Logins can arrive after the link, when a partition heals.
    confirm(answers.byNode().keySet(), changesBefore);
    return settle(answers, changesBefore);
  }

  private void confirm(Set<String> answered, long changesBefore) {
    List<String> added = answered.stream().filter(name -> !confirmed.contains(name)).toList();
    if (added.isEmpty()) {
      return;
    }
    table.change(
        writing -> {
          // A member that has answered may have returned with an older version since.
          if (changes() == changesBefore) {
            added.forEach(name -> confirmed.add(writing, name));
          }
        });
  }

  private synchronized long changes() {
    return changes;
  }

  private synchronized boolean settle(NodeAnswers answers, long changesBefore) {
    if (changes != changesBefore) {
      return false;
    }
    Set<String> now = new TreeSet<>(answers.outdated());
    Stream.concat(answers.silent().stream(), answers.offline().stream())
        .filter(name -> !confirmed.contains(name))
        .forEach(now::add);
    if (!unconfirmed.containsAll(now)) {
      LOG.atWarn()
          .addKeyValue("nodes", now)
          .log(
              "browser logins are unavailable until these nodes run the current version or are"
                  + " removed from the cluster");
    }
    unconfirmed = now;
    areRuledOut = now.isEmpty();
    return true;
  }
}
