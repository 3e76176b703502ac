package io.starling.kafka.call;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.rule.CallRule;
import io.starling.kit.job.StopSteps;
import io.starling.kit.report.Evidence;
import io.starling.router.port.Services;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures that call rules forward to Kafka. Each node forwards its own clients' calls.
 *
 * <p>Threads: safe for all; {@link #follow} and {@link #close} may block, and must not run
 * concurrently.
 */
public final class Calls implements Services, AutoCloseable {

  private final String node;
  private final Map<String, Connection> connections;
  private final Function<String, Traffic> traffic;
  private final BiPredicate<String, Uri> serves;
  private final Map<CallRule, Exchange> exchanges = new ConcurrentHashMap<>();
  private volatile Map<Uri, PatternTable<Exchange>> byRealm = Map.of();

  /**
   * Starts without rules.
   *
   * @param node this node's name, which rules can refer to
   * @param connections the connections by name
   * @param traffic the counters by document id
   * @param serves whether a document still serves a realm
   */
  public Calls(
      String node,
      Map<String, Connection> connections,
      Function<String, Traffic> traffic,
      BiPredicate<String, Uri> serves) {
    this.node = node;
    this.connections = connections;
    this.traffic = traffic;
    this.serves = serves;
  }

  /**
   * Replaces the rules. If two have the same pattern, the first wins. A rule whose connection this
   * node lacks is skipped.
   */
  public void follow(Collection<CallRule> rules) {
    Map<Uri, PatternTable<Exchange>> found = new HashMap<>();
    Set<CallRule> wanted = new HashSet<>();
    for (CallRule rule : rules) {
      Connection connection = connections.get(rule.client());
      PatternTable<Exchange> present = found.getOrDefault(rule.realm(), PatternTable.empty());
      if (connection != null && present.get(rule.match(), rule.pattern()) == null) {
        wanted.add(rule);
        Exchange exchange =
            exchanges.computeIfAbsent(
                rule, _ -> new Exchange(rule, connection, traffic.apply(rule.document()), node));
        found.put(rule.realm(), present.put(rule.match(), rule.pattern(), exchange));
      }
    }
    byRealm = found;
    for (CallRule rule : Set.copyOf(exchanges.keySet())) {
      Exchange gone = wanted.contains(rule) ? null : exchanges.remove(rule);
      if (gone != null) {
        gone.close();
      }
    }
  }

  @Override
  public @Nullable Service find(Uri realm, Uri procedure) {
    PatternTable<Exchange> rules = byRealm.get(realm);
    Exchange found = rules == null ? null : rules.matchBest(procedure);
    return found != null && serves.test(found.document(), realm) ? found : null;
  }

  /** Returns how many of a document's calls are waiting for a reply. */
  public long open(String document) {
    return exchangesOf(document).mapToLong(Exchange::open).sum();
  }

  /** Reports a document's open calls, and whether their replies can be read. */
  public void addTo(Evidence evidence, String document) {
    exchangesOf(document).forEach(exchange -> exchange.addTo(evidence));
  }

  private Stream<Exchange> exchangesOf(String document) {
    return exchanges.values().stream().filter(exchange -> exchange.document().equals(document));
  }

  @Override
  public void close() {
    byRealm = Map.of();
    StopSteps.start(exchanges.values(), Exchange::close).await();
  }
}
