package io.starling.bridge;

import io.starling.administration.AdminProcedure;
import io.starling.administration.feature.Condition;
import io.starling.administration.feature.Feature;
import io.starling.administration.feature.FeatureContext;
import io.starling.administration.feature.FeatureException;
import io.starling.router.Router;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bridges to other clusters. */
public final class BridgeFeature implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(BridgeFeature.class);

  private final BridgeSettings settings;
  private final Bridges bridges;
  private final CompletableFuture<Router> started = new CompletableFuture<>();

  /** Makes it; it has the bridges that the node has kept. */
  public BridgeFeature(BridgeSettings settings, FeatureContext node) {
    this.settings = settings;
    this.bridges = new Bridges(settings, node);
  }

  /**
   * Checks a document without a node, whose realms may be any.
   *
   * @return warnings about what has no effect
   * @throws IllegalArgumentException with all faults
   */
  public static List<String> check(String text) {
    List<String> warnings = new ArrayList<>();
    Bridges.read(text, _ -> true, warnings);
    return warnings;
  }

  @Override
  public List<AdminProcedure> procedures() {
    return new BridgeProcedures(bridges, started::join).all();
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
        List<String> warnings = new ArrayList<>();
        bridges.load(Files.readString(file), warnings, false);
        for (String warning : warnings) {
          LOG.atWarn()
              .addKeyValue("file", file)
              .addKeyValue("warning", warning)
              .log("a file of bridges.files may not do what it seems to");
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
                Map<String, String> tags = Map.of("bridge", name, "realm", span.realm());
                all.add(new Measure("starling.bridge.up", tags, span.problem() == null ? 1 : 0));
                add(all, tags, "out", span.out());
                add(all, tags, "in", span.in());
              }
            });
    return all;
  }

  private static void add(
      List<Measure> all, Map<String, String> span, String direction, Traffic traffic) {
    Map<String, String> tags = new TreeMap<>(span);
    tags.put("direction", direction);
    all.add(new Measure("starling.bridge.events", tags, traffic.events()));
    all.add(new Measure("starling.bridge.events.lost", tags, traffic.lost()));
    all.add(new Measure("starling.bridge.calls", tags, traffic.calls()));
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("bridge_down", Condition.Severity.WARNING, this::down));
  }

  private Map<String, String> down() {
    Map<String, String> down = new TreeMap<>();
    bridges
        .spans()
        .forEach(
            (name, spans) -> {
              for (Span span : spans) {
                String problem = span.problem();
                if (span.isImpaired()) {
                  down.put(
                      name + " " + span.realm(),
                      "the bridge "
                          + name
                          + " shares less of the realm "
                          + span.realm()
                          + " than it should since "
                          + span.since()
                          + ": "
                          + (problem == null ? refusals(span) : problem));
                }
              }
            });
    return down;
  }

  private static String refusals(Span span) {
    return span.refused().entrySet().stream()
        .map(each -> each.getKey() + ": " + each.getValue())
        .collect(Collectors.joining("; "));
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
