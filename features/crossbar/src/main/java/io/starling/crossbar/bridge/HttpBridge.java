package io.starling.crossbar.bridge;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Serves the configured endpoints on their listeners.
 *
 * <p>Threads: safe for all.
 */
public final class HttpBridge implements Feature {

  /** The metrics of the bridge. */
  public static final Metrics METRICS = new Metrics("starling.http.bridge");

  private static final Metric REQUESTS =
      METRICS.counter("requests", "Requests to an HTTP bridge endpoint.", "path", "outcome");

  private record Endpoint(EndpointSettings settings, RoleSession session) {}

  private record Series(String path, Reply.Outcome outcome) {}

  private final FeatureContext node;

  /** Longest path first. */
  private final List<Endpoint> endpoints;

  private final Map<Series, LongAdder> requests = new ConcurrentHashMap<>();

  /** Creates the bridge. An endpoint's session opens with its first request. */
  public HttpBridge(HttpBridgeSettings settings, FeatureContext node) {
    this.node = node;
    this.endpoints =
        settings.endpoints().stream()
            .sorted(Comparator.comparingInt(it -> -it.path().length()))
            .map(
                it ->
                    new Endpoint(
                        it, new RoleSession(node.realms().directory(), node.messaging(), it)))
            .toList();
  }

  @Override
  public void addTo(HttpRoutes routes) {
    List<Endpoint> served =
        endpoints.stream().filter(it -> routes.belongTo(it.settings.listeners())).toList();
    if (!served.isEmpty()) {
      routes.addDynamic(path -> handler(served, path));
    }
  }

  private HttpRoutes.@Nullable Handler handler(List<Endpoint> served, String path) {
    for (Endpoint endpoint : served) {
      if (endpoint.settings.serves(path)) {
        Uri realm = Uri.of(endpoint.settings.realm());
        return exchange ->
            new BridgeRequest(endpoint.settings, exchange, node.messaging().values().open(realm))
                .serve(
                    endpoint.session,
                    outcome -> count(new Series(endpoint.settings.path(), outcome)));
      }
    }
    return null;
  }

  private void count(Series series) {
    requests.computeIfAbsent(series, _ -> new LongAdder()).increment();
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    requests.forEach(
        (series, count) ->
            all.add(
                REQUESTS.of(
                    count.sum(), series.path, series.outcome.name().toLowerCase(Locale.ROOT))));
    return all;
  }

  @Override
  public void close() {
    endpoints.forEach(endpoint -> endpoint.session.close());
  }
}
