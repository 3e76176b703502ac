package io.starling.events;

import io.starling.administration.EvictionForecast;
import io.starling.events.EventStorage.Name;
import io.starling.kit.ClusterReports;
import io.starling.kit.log.LocalLog;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Asks each node what other limits would evict from its logs of a history, including its replicas.
 *
 * <p>Threads: safe for all; waits for the disk and for other nodes.
 */
final class LogEvictions implements EvictionForecast {

  private final StoredLogs logs;
  private final ClusterReport report;

  LogEvictions(StoredLogs logs, ClusterReports reports) {
    this.logs = logs;
    this.report = reports.add("history.evictions", this::onThisNode);
  }

  @Override
  public Optional<Place> evictedBy(Uri realm, HistorySettings limits) {
    long expired =
        limits.expiresUnread() ? System.currentTimeMillis() - limits.ageMax().toMillis() : 0;
    NodeAnswers answers =
        report.ask(
            Map.of(
                "realm", realm.text(),
                "match", limits.match().wireName(),
                "uri", limits.uri().text(),
                "events", limits.events(),
                "bytes", limits.bytes(),
                "expired", expired));
    if (!answers.silent().isEmpty() || !answers.outdated().isEmpty()) {
      return Optional.empty();
    }
    return answers.byNode().values().stream()
        .map(text -> Objects.requireNonNull(Place.of((String) text)))
        .reduce(Place::merged);
  }

  private String onThisNode(Map<?, ?> query) {
    Name history =
        new Name(
            Uri.of(String.valueOf(query.get("realm"))),
            Objects.requireNonNull(MatchPolicy.of(String.valueOf(query.get("match")))),
            Uri.of(String.valueOf(query.get("uri"))));
    long events = number(query, "events");
    Place evicted = Place.START;
    try {
      for (LocalLog log : logs.open(history)) {
        long kept =
            Math.max(
                events == 0 ? 0 : log.latest() - events + 1,
                Math.max(
                    log.firstWithin(number(query, "bytes")),
                    log.firstSince(number(query, "expired"))));
        if (kept > log.first()) {
          evicted = evicted.merged(Place.START.with(log.sequence(), kept - 1));
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return evicted.text();
  }

  private static long number(Map<?, ?> query, String key) {
    return ((Number) Objects.requireNonNull(query.get(key))).longValue();
  }
}
