package io.starling.bridge;

import io.starling.documents.Findings;
import io.starling.kit.FeatureContext;
import io.starling.router.Router;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates and replaces bridges. It refuses an edit that would discard waiting durable events,
 * unless the edit is forced.
 *
 * <p>Threads: safe for all; blocks while it reads a backlog.
 */
final class BridgeLoader {

  /** The answer to a load. */
  record Loaded(String name, List<String> warnings) {}

  /** Waiting events of one entry that an edit would discard. */
  private record Discard(SpanId span, DurableEntry entry, Backlog.Found found) {

    @Override
    public String toString() {
      String where = " of " + entry.source() + " (realm " + span.realm() + ")";
      if (found.events() == 0) {
        return "any waiting events" + where + ", which cannot be counted now";
      }
      String count = (found.isComplete() ? "" : "at least ") + found.events();
      return count + " waiting events" + where + ", the oldest from " + found.oldest();
    }
  }

  private static final Backlog.Found NONE = new Backlog.Found(0, null, true);
  private static final Backlog.Found UNKNOWN = new Backlog.Found(0, null, false);

  private final Bridges bridges;
  private final FeatureContext node;
  private final Supplier<Router> router;

  /** Why files of the configuration were not applied, by the name of their bridge. */
  private final Map<String, String> unapplied = new ConcurrentHashMap<>();

  BridgeLoader(Bridges bridges, FeatureContext node, Supplier<Router> router) {
    this.bridges = bridges;
    this.node = node;
    this.router = router;
  }

  /**
   * Loads a document of an administrator.
   *
   * @param document as values or as text
   * @param isStrict whether warnings about the document itself are errors
   * @throws IllegalArgumentException with all errors
   */
  synchronized Loaded load(@Nullable Object document, boolean isStrict, boolean isForced) {
    List<String> warnings = new ArrayList<>();
    BridgeDocument bridge = BridgeReader.read(document, this::hasRealm, new Findings(), warnings);
    if (isStrict && !warnings.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", warnings));
    }
    Map<Uri, SpanEdit> edits = edits(bridge);
    List<Discard> discards = discards(bridge.name(), edits);
    if (!discards.isEmpty() && !isForced) {
      throw new IllegalArgumentException(refusal(discards));
    }
    store(bridge, edits);
    for (Discard discard : discards) {
      warnings.add("discarded " + discard);
      count(discard);
    }
    unapplied.remove(bridge.name());
    warnings.addAll(BridgeAdvice.about(bridge, node.directory()));
    return new Loaded(bridge.name(), warnings);
  }

  /**
   * Loads a file of the configuration. If it would discard events, the stored bridge stays and an
   * alarm is raised.
   *
   * @throws IllegalArgumentException with all errors that prevent the bridge from running
   */
  synchronized Loaded loadFile(String text) {
    List<String> warnings = new ArrayList<>();
    BridgeDocument bridge = BridgeReader.read(text, this::hasRealm, Findings.ofFile(), warnings);
    Map<Uri, SpanEdit> edits = edits(bridge);
    List<Discard> discards = discards(bridge.name(), edits);
    if (discards.isEmpty()) {
      store(bridge, edits);
    } else {
      unapplied.put(bridge.name(), "its file in bridges.files is ignored: " + refusal(discards));
    }
    warnings.addAll(BridgeAdvice.about(bridge, node.directory()));
    return new Loaded(bridge.name(), warnings);
  }

  /** Returns why files of the configuration were not applied, by the name of their bridge. */
  Map<String, String> unapplied() {
    unapplied.keySet().retainAll(bridges.all().keySet());
    return Map.copyOf(unapplied);
  }

  private boolean hasRealm(Uri realm) {
    return node.directory().realm(realm) != null;
  }

  private static String refusal(List<Discard> discards) {
    return discards.stream()
        .map(Discard::toString)
        .collect(
            Collectors.joining(
                "; ",
                "this edit would discard ",
                ". Wait until they have crossed, or use 'starling bridge load --force'"));
  }

  /** Returns the edit of each realm that the bridge has before or after. */
  private Map<Uri, SpanEdit> edits(BridgeDocument bridge) {
    Map<Uri, SpanEdit> edits = new TreeMap<>();
    for (SpanDocument realm : bridge.realms()) {
      edits.put(realm.realm(), new SpanEdit(List.of(), Map.of(), DurableEntry.allOf(realm)));
    }
    StoredBridge present = bridges.all().get(bridge.name());
    if (present != null) {
      for (SpanDocument realm : present.bridge().realms()) {
        SpanEdit added = edits.get(realm.realm());
        edits.put(
            realm.realm(),
            new SpanEdit(
                DurableEntry.allOf(realm),
                bridges.positions(present, realm.realm()),
                added == null ? List.of() : added.after()));
      }
    }
    return edits;
  }

  private List<Discard> discards(String name, Map<Uri, SpanEdit> edits) {
    List<Discard> discards = new ArrayList<>();
    edits.forEach(
        (realm, edit) -> {
          SpanId span = new SpanId(name, realm.text());
          for (DurableEntry entry : edit.dropped()) {
            Backlog.Found found = waiting(span, edit, entry);
            if (!found.isEmpty()) {
              discards.add(new Discard(span, entry, found));
            }
          }
        });
    return discards;
  }

  private Backlog.Found waiting(SpanId id, SpanEdit edit, DurableEntry entry) {
    if (entry.direction() == Direction.IN) {
      // The remote backlog cannot be read from here. An open bridge is receiving it.
      Span span = bridges.span(id);
      return span != null && span.state().kind() == SpanState.Kind.OPEN ? NONE : UNKNOWN;
    }
    String position = edit.positions().get(entry.key());
    if (position == null) {
      return NONE;
    }
    Predicate<Uri> discarded = topic -> entry.matches(topic) && edit.discards(entry, topic);
    return Backlog.ifStored(
            router.get(), node.directory().realm(Uri.of(id.realm())), entry, position)
        .map(backlog -> backlog.count(discarded, Backlog.PATIENCE).join())
        .orElse(NONE);
  }

  private void count(Discard discard) {
    if (discard.found().events() > 0) {
      bridges
          .ledger(discard.span())
          .out()
          .lostDurable(
              LossCause.DISCARDED,
              discard.entry().uri(),
              discard.found().events(),
              "discarded by a forced edit");
    }
  }

  private void store(BridgeDocument bridge, Map<Uri, SpanEdit> edits) {
    StoredBridge present = bridges.all().get(bridge.name());
    boolean wasPausedByHand = present != null && present.isPaused() && present.bridge().isEnabled();
    boolean isPaused = !bridge.isEnabled() || wasPausedByHand;
    if (present != null && present.bridge().document().equals(bridge.document())) {
      bridges.setPaused(bridge.name(), isPaused);
      return;
    }
    Map<String, Map<String, String>> starts = new TreeMap<>();
    edits.forEach(
        (realm, edit) -> starts.put(realm.text(), edit.starts(entry -> end(realm, entry))));
    starts.values().removeIf(Map::isEmpty);
    bridges.put(new StoredBridge(bridge, isPaused, starts));
  }

  /**
   * Returns where a new outgoing entry starts. A position is independent of the nodes' clocks; the
   * time is used only if the history is missing or does not answer.
   */
  private String end(Uri realm, DurableEntry entry) {
    String now = Instant.now().toString();
    return LocalHistories.isDurable(node.directory().realm(realm), entry.match(), entry.uri())
        ? Backlog.end(router.get(), realm, entry).join().orElse(now)
        : now;
  }
}
