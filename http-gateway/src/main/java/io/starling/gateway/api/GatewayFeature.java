package io.starling.gateway.api;

import io.starling.administration.AdminProcedure;
import io.starling.gateway.oauth.OAuthTokenSettings;
import io.starling.gateway.oauth.TokenIssuer;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureException;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.files.FileDirectory;
import io.starling.kit.files.FilesSettings;
import io.starling.kit.session.Door;
import io.starling.router.Router;
import io.starling.router.port.Tracer;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The HTTP API gateway and its static files. */
public final class GatewayFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.gateway");

  private static final Metric REQUESTS =
      METRICS.counter(
          "requests", "Requests to a gateway API path.", "realm", "api", "path", "status");
  private static final Metric SECONDS =
      METRICS.counter(
          "seconds", "Total time spent on requests to the path.", "realm", "api", "path");
  private static final Metric LATENCY =
      METRICS.histogram(
          "request.seconds",
          "Time until the response to a request begins.",
          "realm",
          "api",
          "path");
  private static final Metric ANSWERS_TOO_LONG =
      METRICS.counter(
          "answers.too.long",
          "Upstream responses that had to be buffered but exceeded"
              + " gateway.forward.answer-size.");

  private final GatewaySettings settings;
  private final Door door;
  private final List<Path> privateFiles;
  private final TokenIssuer tokens;
  private final HttpGateway gateway;

  /**
   * Creates the feature.
   *
   * @param taken path prefixes that the listeners serve themselves
   * @param tracer traces requests
   */
  public GatewayFeature(
      GatewaySettings settings, FeatureContext node, Collection<String> taken, Tracer tracer) {
    List<String> served = new ArrayList<>(taken);
    List<String> shared = taken.stream().filter(it -> it.length() > 1 && it.endsWith("/")).toList();
    served.removeAll(shared);
    settings.files().stream().filter(it -> !it.isRoot()).forEach(it -> served.add(it.path()));
    this.settings = settings;
    this.privateFiles = node.endpoints().privateFiles();
    this.door = node.endpoints().newDoor();
    this.tokens = tokens(settings.oauth2(), node);
    Supplier<GatewaySettings> current = node.credentials().current().follow(settings);
    this.gateway =
        new HttpGateway(
            new HttpGateway.Surroundings(
                node.realms().directory(),
                path ->
                    served.stream().anyMatch(own -> path.equals(own) || path.startsWith(own + "/")),
                path -> shared.stream().anyMatch(path::startsWith),
                node.messaging().outbound().allowing(() -> current.get().forward().allow()),
                node.endpoints()::description,
                node.realms().documents(),
                node.realms().documents()::secretsOf,
                tokens,
                door,
                settings.bodySize().toIntBytes(),
                settings.answerSize().toIntBytes(),
                tracer,
                node.realms().losses()));
  }

  private static TokenIssuer tokens(OAuthTokenSettings settings, FeatureContext node) {
    return new TokenIssuer(
        node.realms().directory(),
        node.credentials().tickets().keys(),
        node.credentials().tickets().verifier(),
        node.credentials().revokedTokens(),
        node.realms().secrets(),
        settings,
        Clock.systemUTC());
  }

  @Override
  public List<AdminProcedure> procedures() {
    return Stream.concat(
            gateway.specifications().procedures().stream(), tokens.procedures().stream())
        .toList();
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(gateway.specifications().documents());
  }

  @Override
  public void addTo(HttpRoutes routes) {
    FileDirectory root = null;
    for (FilesSettings files : settings.files()) {
      if (!routes.belongTo(files.listeners())) {
        continue;
      }
      if (!files.isRoot()) {
        directory(files).addTo(routes);
      } else if (root == null) {
        root = directory(files);
      } else {
        throw new FeatureException(
            "gateway.files: two directories have the path / on the same listener; change the path"
                + " of one");
      }
    }
    gateway.addTo(routes, root);
  }

  private FileDirectory directory(FilesSettings files) {
    try {
      return new FileDirectory(files, privateFiles);
    } catch (IOException e) {
      throw new FeatureException("gateway.files: " + files.directory() + " cannot be read", e);
    }
  }

  /**
   * Loads the configured specification files.
   *
   * @throws FeatureException if a file is unreadable or invalid
   */
  @Override
  public void start(Router router) {
    settings.specificationFiles().loadInto(gateway.specifications().documents());
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    all.add(ANSWERS_TOO_LONG.of(gateway.answersTooLong()));
    for (Traffic.Row row : gateway.traffic().rows()) {
      all.add(SECONDS.of(row.times().seconds(), row.realm(), row.api(), row.path()));
      all.add(LATENCY.ofHistogram(row.times(), row.realm(), row.api(), row.path()));
      for (int status = 2; status < row.byClass().size(); status++) {
        all.add(
            REQUESTS.of(
                row.byClass().get(status), row.realm(), row.api(), row.path(), status + "xx"));
      }
    }
    return all;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("service_away", Condition.Severity.CRITICAL, this::away));
  }

  private Map<String, String> away() {
    Map<String, String> away = new TreeMap<>();
    gateway
        .lostServices()
        .forEach(
            (service, cause) ->
                away.put(
                    service,
                    "the service at "
                        + service
                        + " is unreachable, so requests forwarded to it fail: "
                        + cause));
    return away;
  }

  @Override
  public void credentialsChanged(String authid) {
    door.sessions().forget(authid);
  }

  @Override
  public void realmRemoved(Uri realm) {
    gateway.realmRemoved(realm);
  }

  @Override
  public void close() {
    gateway.close();
  }
}
