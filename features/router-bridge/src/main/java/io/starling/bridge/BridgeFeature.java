package io.starling.bridge;

import io.starling.administration.AdminProcedure;
import io.starling.administration.DurableLoss;
import io.starling.administration.HistoryReader;
import io.starling.documents.Findings;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureException;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.router.Router;
import io.starling.settings.ConfigException;
import io.starling.settings.FileTrouble;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bridges to other clusters. */
public final class BridgeFeature implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(BridgeFeature.class);

  static final Metrics METRICS = new Metrics("starling.bridge");

  private static final Metric UP =
      METRICS.gauge(
          "up", "1 if a bridge that this node owns is open, otherwise 0.", "bridge", "realm");
  private static final Metric EVENTS =
      METRICS.counterWithAlias(
          "events", "Events forwarded by the bridge.", "bridge", "realm", "direction");
  private static final Metric EVENTS_LOST =
      METRICS.counterWithAlias(
          "events.lost",
          "Events that did not cross, for any cause.",
          "bridge",
          "realm",
          "direction");
  private static final Metric LOSSES =
      METRICS.counter(
          "losses",
          "Events that did not cross, by cause.",
          "bridge",
          "realm",
          "direction",
          "cause");
  private static final Metric DEAD_LETTERS =
      METRICS.counter(
          "dead.letters",
          "Durable events that the bridge published to a dead-letter topic.",
          "bridge",
          "realm",
          "direction");
  private static final Metric CALLS =
      METRICS.counterWithAlias(
          "calls", "Calls forwarded by the bridge.", "bridge", "realm", "direction");

  private final BridgeSettings settings;
  private final FeatureContext node;
  private final Bridges bridges;
  private final BridgeLoader loader;
  private final CompletableFuture<Router> started = new CompletableFuture<>();

  /** Makes it; it has the bridges that the node has kept. */
  public BridgeFeature(BridgeSettings settings, FeatureContext node) {
    this.settings = settings;
    this.bridges = new Bridges(settings, node);
    this.node = node;
    this.loader = new BridgeLoader(bridges, node, started::join);
  }

  /**
   * Checks a document without a node, whose realms may be any.
   *
   * @return warnings about what has no effect
   * @throws IllegalArgumentException with all faults
   */
  public static List<String> check(String text) {
    List<String> warnings = new ArrayList<>();
    BridgeReader.read(text, _ -> true, new Findings(), warnings);
    return warnings;
  }

  /**
   * Checks the files that a configuration names, as {@link #check} does.
   *
   * @return warnings, each starting with its file
   * @throws ConfigException for the first file that cannot be read or has errors
   */
  public static List<String> checkFiles(BridgeSettings settings) {
    List<String> warnings = new ArrayList<>();
    for (Path file : settings.files()) {
      try {
        check(Files.readString(file)).forEach(warning -> warnings.add(file + ": " + warning));
      } catch (IOException | IllegalArgumentException e) {
        throw ConfigException.of("bridges.files", file + ": " + FileTrouble.reason(e));
      }
    }
    return warnings;
  }

  @Override
  public List<AdminProcedure> procedures() {
    return new BridgeProcedures(bridges, loader, node.directory(), started::join).all();
  }

  /**
   * Loads the files of the configuration, and begins.
   *
   * @throws FeatureException when one cannot be read or has faults
   */
  @Override
  public void start(Router router) {
    started.complete(router);
    for (Path file : settings.files()) {
      try {
        for (String warning : loader.loadFile(Files.readString(file)).warnings()) {
          LOG.atWarn()
              .addKeyValue("file", file)
              .addKeyValue("warning", warning)
              .log("a bridge file has a warning");
        }
      } catch (IOException | IllegalArgumentException e) {
        throw new FeatureException("bridges.files: " + file + ": " + FileTrouble.reason(e), e);
      }
    }
    bridges.start();
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    bridges
        .spans()
        .forEach(
            (name, spans) -> {
              for (Span span : spans) {
                boolean isOpen = span.state().kind() == SpanState.Kind.OPEN;
                all.add(UP.of(isOpen ? 1 : 0, name, span.realm()));
                add(all, span.ledger().out(), name, span.realm(), "out");
                add(all, span.ledger().in(), name, span.realm(), "in");
              }
            });
    return all;
  }

  private static void add(
      List<Measure> all, Traffic traffic, String bridge, String realm, String direction) {
    all.add(EVENTS.of(traffic.events(), bridge, realm, direction));
    all.add(EVENTS_LOST.of(traffic.lost(), bridge, realm, direction));
    all.add(CALLS.of(traffic.calls(), bridge, realm, direction));
    all.add(DEAD_LETTERS.of(traffic.deadLetters(), bridge, realm, direction));
    Map<String, Long> lost = traffic.lostByCause();
    for (LossCause cause : LossCause.values()) {
      long events = lost.getOrDefault(cause.label(), 0L);
      all.add(LOSSES.of(events, bridge, realm, direction, cause.label()));
    }
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    return EntryPosition.allIn(realm, bridges, started::join);
  }

  @Override
  public List<DurableLoss> durableLosses() {
    List<DurableLoss> all = new ArrayList<>();
    bridges
        .durableLosses()
        .forEach(
            (span, total) ->
                all.add(
                    new DurableLoss(
                        Uri.of(span.realm()),
                        null,
                        null,
                        "bridge " + span.bridge(),
                        "not_bridged",
                        "durable events did not cross; the last loss was " + total.last(),
                        "see the causes in starling bridge status",
                        total.at().toEpochMilli(),
                        total.events())));
    return all;
  }

  @Override
  public List<Condition> conditions() {
    return new BridgeAlarms(bridges, loader).conditions();
  }

  @Override
  public void stop() {
    bridges.stop();
  }

  @Override
  public void close() {
    bridges.stop();
  }
}
