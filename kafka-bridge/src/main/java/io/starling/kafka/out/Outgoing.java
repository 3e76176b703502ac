package io.starling.kafka.out;

import io.starling.kafka.link.Traffic;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.kafka.rule.RuleDocument;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.Outlet;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules for each publication of this node, and hands it to the writer of each rule's
 * connection.
 *
 * <p>Threads: safe for all; never waits.
 */
public final class Outgoing implements Outlet {

  /** The size of a realm's cache of rules by topic. A full cache is cleared. */
  private static final int KNOWN_MAX = 10_000;

  private record Table(
      Map<Uri, PatternTable<List<OutgoingRule>>> byRealm,
      Map<Uri, ConcurrentHashMap<Uri, List<OutgoingRule>>> known,
      Map<Uri, Integer> incarnations) {}

  private final Writers writers;
  private final MemoryBudget budget;
  private final Function<String, Traffic> traffic;
  private final ToIntFunction<Uri> incarnation;
  private volatile Table table = new Table(Map.of(), Map.of(), Map.of());

  /**
   * Starts without rules.
   *
   * @param writers receive the events
   * @param budget is charged with the events until the writers have passed them on
   * @param traffic the counters of each document
   * @param incarnation returns how often a realm of a name was deleted
   */
  public Outgoing(
      Writers writers,
      MemoryBudget budget,
      Function<String, Traffic> traffic,
      ToIntFunction<Uri> incarnation) {
    this.incarnation = incarnation;
    this.budget = budget;
    this.traffic = traffic;
    this.writers = writers;
  }

  /** Replaces the rules with those in these documents. */
  public void follow(Collection<RuleDocument> documents) {
    Map<Uri, PatternTable<List<OutgoingRule>>> byRealm = new HashMap<>();
    Map<Uri, ConcurrentHashMap<Uri, List<OutgoingRule>>> known = new HashMap<>();
    Map<Uri, Integer> incarnations = new HashMap<>();
    documents.forEach(document -> document.outgoing().forEach(writers::open));
    for (RuleDocument document : documents) {
      for (OutgoingRule rule : document.outgoing()) {
        PatternTable<List<OutgoingRule>> present =
            byRealm.getOrDefault(rule.realm(), PatternTable.empty());
        List<OutgoingRule> same = present.get(rule.match(), rule.pattern());
        List<OutgoingRule> more = new ArrayList<>(same == null ? List.of() : same);
        more.add(rule);
        byRealm.put(rule.realm(), present.put(rule.match(), rule.pattern(), List.copyOf(more)));
        known.computeIfAbsent(rule.realm(), _ -> new ConcurrentHashMap<>());
        incarnations.computeIfAbsent(rule.realm(), incarnation::applyAsInt);
      }
    }
    table = new Table(byRealm, known, incarnations);
  }

  private static List<OutgoingRule> rules(Table table, Uri realm, Uri topic) {
    ConcurrentHashMap<Uri, List<OutgoingRule>> known = table.known.get(realm);
    if (known == null) {
      return List.of();
    }
    List<OutgoingRule> found = known.get(topic);
    if (found == null) {
      found = search(table.byRealm.getOrDefault(realm, PatternTable.empty()), topic);
      if (known.size() >= KNOWN_MAX) {
        known.clear();
      }
      known.put(topic, found);
    }
    return found;
  }

  private static List<OutgoingRule> search(PatternTable<List<OutgoingRule>> rules, Uri topic) {
    Matches<List<OutgoingRule>> matches = new Matches<>();
    rules.matchAll(topic, matches);
    List<OutgoingRule> found = new ArrayList<>();
    for (int i = 0; i < matches.size(); i++) {
      found.addAll(matches.get(i));
    }
    return List.copyOf(found);
  }

  /** Returns the rules for the events of a topic. */
  public List<OutgoingRule> rules(Uri realm, Uri topic) {
    return rules(table, realm, topic);
  }

  @Override
  public boolean wants(Uri realm, Uri topic) {
    return !rules(table, realm, topic).isEmpty();
  }

  /** Relayed events are only counted. Writing them could make a loop between two systems. */
  @Override
  public boolean wantsRelayed(Uri realm, Uri topic) {
    return wants(realm, topic);
  }

  /** Returns the rules that write an event, and counts it as skipped for the others. */
  private List<OutgoingRule> rulesThatWrite(Outlet.Outgoing event) {
    List<OutgoingRule> matching = rules(table, event.realm(), event.topic());
    if (event.source() == Source.CLIENT && event.receivers().equals(Receivers.ALL)) {
      return matching;
    }
    List<OutgoingRule> writing = new ArrayList<>();
    for (OutgoingRule rule : matching) {
      switch (event.source()) {
        case CLIENT -> {
          if (rule.isAmong(event.receivers())) {
            writing.add(rule);
          } else {
            traffic.apply(rule.document()).add(Traffic.Count.SKIPPED_ADDRESSED, 1);
          }
        }
        case BRIDGE -> traffic.apply(rule.document()).add(Traffic.Count.SKIPPED_RELAYED, 1);
      }
    }
    return writing;
  }

  @Override
  public Taken take(Outlet.Outgoing event, Consumer<@Nullable Failure> then) {
    List<OutgoingRule> rules = rulesThatWrite(event);
    if (rules.isEmpty()) {
      return Taken.AT_ONCE;
    }
    if (event.incarnation() < table.incarnations.getOrDefault(event.realm(), 0)) {
      return Taken.REFUSED; // The event's realm is deleted, and these are its successor's rules.
    }
    boolean hasRoom = true;
    long queued = 0;
    for (OutgoingRule rule : rules) {
      Writer writer = writers.of(rule);
      hasRoom &= writer.admits(rule);
      queued = Math.max(queued, writer.waitingBytes());
    }
    if (!hasRoom) {
      return Taken.REFUSED;
    }
    EventMemory memory = EventMemory.reserve(budget, event, rules.size(), queued);
    if (memory == null) {
      rules.forEach(rule -> traffic.apply(rule.document()).add(Traffic.Count.REFUSED, 1));
      return Taken.REFUSED;
    }
    Outlet.Outgoing kept =
        new Outlet.Outgoing(
            event.realm(),
            event.topic(),
            event.id(),
            event.session(),
            event.payload().onHeap(),
            event.told(),
            event.isAcknowledged());
    long time = System.currentTimeMillis();
    List<KafkaReceipt> receipts =
        event.isAcknowledged() ? new ArrayList<>(rules.size()) : List.of();
    for (OutgoingRule rule : rules) {
      KafkaReceipt receipt = event.isAcknowledged() ? new KafkaReceipt(rule, event) : null;
      if (receipt != null) {
        receipts.add(receipt);
      }
      writers.of(rule).add(new Waiting(rule, kept, memory, time, receipt));
    }
    return receipts.isEmpty() ? Taken.AT_ONCE : await(receipts, then);
  }

  /** Responds when all rules have an outcome. A retryable error overrides a permanent one. */
  private static Taken await(List<KafkaReceipt> receipts, Consumer<@Nullable Failure> then) {
    CompletableFuture<@Nullable Failure> all = receipts.getFirst().outcome();
    for (KafkaReceipt next : receipts.subList(1, receipts.size())) {
      all =
          all.<@Nullable Failure, @Nullable Failure>thenCombine(
              next.outcome(),
              (one, other) -> one == null || (other != null && other.isRetryable()) ? other : one);
    }
    CompletableFuture<Void> _ = all.thenAccept(then);
    return receipts.stream().anyMatch(KafkaReceipt::needsKafka) ? Taken.LATER : Taken.SOON;
  }
}
