package io.starling.node.features;

import io.starling.documents.json.Json;
import io.starling.kit.Feature;
import io.starling.kit.Periodic;
import io.starling.kit.data.Damage;
import io.starling.kit.data.Holding;
import io.starling.kit.data.Span;
import io.starling.kit.log.Ranges;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.LostRange;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Subject;
import io.starling.node.cluster.ClusterStage;
import io.starling.node.cluster.DataSurvey;
import io.starling.node.cluster.DownMembers;
import io.starling.node.cluster.NodeReports;
import io.starling.node.storage.LocalData;
import io.starling.node.storage.StorageStage;
import io.starling.router.Router;
import io.starling.security.token.SecretStore;
import io.starling.store.StoreException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Counts the {@link Damage} to this node's files as a loss, unless another node has the items. It
 * waits for the members that may have them. Each verdict is saved in the store together with its
 * count, so a crash neither hides nor repeats a loss.
 *
 * <p>Threads: safe for all.
 */
final class DamageReports implements Feature {

  private static final String REPORT = "data.damaged";
  private static final String KIND = SecretStore.UNARCHIVED + "damage";
  private static final Duration PAUSE = Duration.ofSeconds(3);

  /** A reader never passes the lost end of a sequence, so that would explain all its later gaps. */
  private static final Duration BLAME_TIME = Duration.ofDays(1);

  /** The items of one {@link Damage} that no node had at a Unix time. */
  private record Verdict(String subject, long millis, List<LostRange> lost) {
    String toJson() {
      return Json.write(List.of(subject, millis, lost.stream().map(LostRange::text).toList()));
    }

    static Verdict fromJson(String json) {
      List<?> fields = (List<?>) Objects.requireNonNull(Json.read(json));
      return new Verdict(
          (String) fields.get(0),
          (Long) fields.get(1),
          ((List<?>) fields.get(2)).stream().map(it -> LostRange.of((String) it)).toList());
    }
  }

  private final LocalData data;
  private final DataSurvey survey;
  private final NodeReports reports;
  private final SecretStore store;
  private final Losses losses;
  private final Periodic checks = new Periodic();

  /** The verdicts of all nodes, by {@link Damage#id}. */
  private final Map<String, Verdict> verdicts = new ConcurrentHashMap<>();

  DamageReports(StorageStage storage, ClusterStage cluster) {
    this.data = storage.data();
    this.survey = cluster.survey();
    this.reports = cluster.reports();
    this.store = storage.administration().secrets();
    this.losses = storage.losses();
    store.follow(KIND, changes -> changes.forEach(this::apply));
    reports.addQuery(REPORT, _ -> undecided().map(it -> it.subject().toString()).toList());
    losses.setInDamagedFiles(this::gapsIn);
  }

  private void apply(SecretStore.Kept change) {
    SecretStore.Entry after = change.after();
    if (after == null) {
      verdicts.remove(Objects.requireNonNull(change.before()).id());
    } else {
      verdicts.put(after.id(), Verdict.fromJson(after.value()));
    }
  }

  private Stream<Damage> undecided() {
    return data.damage().stream().filter(it -> !verdicts.containsKey(it.id()));
  }

  /** Includes the undecided damage, because a reader can reach it before the next check. */
  private List<LostRange> gapsIn(Subject subject) {
    long since = System.currentTimeMillis() - BLAME_TIME.toMillis();
    return Stream.concat(
            undecided().filter(it -> it.subject().equals(subject)).map(Damage::items),
            verdicts.values().stream()
                .filter(it -> it.millis > since && it.subject.equals(subject.toString()))
                .flatMap(it -> it.lost.stream()))
        .distinct()
        .toList();
  }

  @Override
  public void start(Router router) {
    checks.start("starling-damage", PAUSE, this::check);
  }

  private void check() {
    List<Damage> undecided = data.isStarted() ? undecided().toList() : List.of();
    if (undecided.isEmpty()) {
      return;
    }
    Map<String, List<Holding>> holdings = survey.holdings();
    NodeAnswers answers = reports.ask(REPORT);
    Map<String, Object> damaged = new HashMap<>(answers.byNode());
    damaged.keySet().retainAll(holdings.keySet()); // The others may not have opened their files.
    boolean isComplete = includesAllHolders(damaged.keySet());
    for (Damage damage : undecided) {
      List<LostRange> missing =
          switch (damage.replicas()) {
            case LISTED -> unlisted(damage, holdings.values());
            case EVERYWHERE ->
                isIntactOnAny(damage.subject(), damaged.values())
                    ? List.of()
                    : List.of(damage.items());
            case NONE -> List.of(damage.items());
          };
      if (missing.isEmpty() || isComplete || damage.replicas() == Damage.Replicas.NONE) {
        decide(damage, missing);
      }
    }
  }

  private boolean includesAllHolders(Set<String> nodes) {
    DownMembers members = survey.members();
    return !nodes.isEmpty()
        && members.all().stream()
            .filter(it -> it.up() || !(it.replaced() || members.hasHandedOver(it)))
            .allMatch(it -> nodes.contains(it.name()));
  }

  private static boolean isIntactOnAny(Subject subject, Collection<Object> damagedSubjects) {
    return damagedSubjects.stream().anyMatch(it -> !((List<?>) it).contains(subject.toString()));
  }

  /** Returns the items that no node stores or has removed on purpose. */
  private static List<LostRange> unlisted(Damage damage, Collection<List<Holding>> holdings) {
    long sequence = damage.items().sequence();
    Ranges left = new Ranges();
    left.add(damage.items().first(), damage.items().last());
    holdings.stream()
        .flatMap(List::stream)
        .filter(holding -> holding.subject().equals(damage.subject()))
        .flatMap(holding -> holding.spans().stream())
        .filter(span -> span.sequence() == sequence && span.state() != Span.State.KNOWN)
        .forEach(span -> left.remove(span.first(), Math.min(span.last(), damage.items().last())));
    return left.list().stream().map(it -> new LostRange(sequence, it.first(), it.last())).toList();
  }

  private void decide(Damage damage, List<LostRange> lost) {
    Subject subject = damage.subject();
    String verdict = new Verdict(subject.toString(), System.currentTimeMillis(), lost).toJson();
    long items = lost.stream().mapToLong(range -> range.itemsAfter(0)).sum();
    try {
      store.change(
          writing -> {
            writing.putUnmetered(
                new SecretStore.Entry(subject.realm(), KIND, damage.id(), verdict, null));
            losses.countAtCommit(subject, LossCause.DAMAGED, items, null);
            return true;
          });
    } catch (StoreException _) {
      // The store's alarms report the failure, and the next check retries.
    }
  }

  @Override
  public void close() {
    checks.close();
  }
}
