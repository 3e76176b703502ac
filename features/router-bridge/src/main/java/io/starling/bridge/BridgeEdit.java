package io.starling.bridge;

import io.starling.bridge.document.BridgeAdvice;
import io.starling.bridge.document.BridgeDocument;
import io.starling.bridge.document.Direction;
import io.starling.bridge.document.DurableEntry;
import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.SpanEdit;
import io.starling.bridge.document.SpanId;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.document.Document;
import io.starling.kit.document.Edit;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.Pending;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The effect of an edit on a bridge's durable entries: where they start afterwards, and which
 * waiting events it discards.
 */
record BridgeEdit(Bridges bridges, SecurityDirectory directory, Edit<StoredBridge> edit) {

  /** Completes the edit; blocks while it reads backlogs. */
  void prepare() {
    Document<StoredBridge> document = edit.document();
    StoredBridge stored = document.content();
    switch (edit.action()) {
      case PAUSE -> {}
      case RESUME ->
          edit.store(document.with(new StoredBridge(stored.bridge().enabled(), stored.starts())));
      case DELETE -> findDiscards();
      case LOAD -> {
        StoredBridge loaded = load(stored.bridge());
        edit.store(document.with(loaded).withPaused(isPausedAfterLoad()));
        BridgeAdvice.about(loaded.bridge(), directory).forEach(edit::warn);
      }
    }
  }

  /** Returns the spans whose saved state is of no use after the edit. */
  List<SpanId> endedSpans() {
    return before().stream()
        .filter(old -> successor(old).isEmpty())
        .map(edit.document().content()::id)
        .toList();
  }

  private Ledger ledger(SpanDocument shared) {
    return bridges.ledger(edit.document().content().id(shared));
  }

  private List<SpanDocument> before() {
    return edit.before() == null ? List.of() : edit.before().content().bridge().realms();
  }

  /** Returns the span that joins the same two realms after the edit. */
  private Optional<SpanDocument> successor(SpanDocument old) {
    return edit.document().content().bridge().realms().stream()
        .filter(_ -> edit.action() != Edit.Action.DELETE)
        .filter(next -> next.realm().equals(old.realm()) && next.continues(old.remoteRealm()))
        .findAny();
  }

  private SpanEdit editOf(SpanDocument old) {
    return new SpanEdit(
        DurableEntry.allOf(old),
        edit.before() == null ? Map.of() : bridges.positions(edit.before(), old),
        successor(old).map(DurableEntry::allOf).orElse(List.of()));
  }

  /** A pause by {@code enabled: false} ends with that key. A pause by command does not. */
  private boolean isPausedAfterLoad() {
    boolean wasEnabled = edit.before() == null || edit.before().content().bridge().isEnabled();
    return !edit.document().content().bridge().isEnabled()
        || (wasEnabled && edit.document().isPaused());
  }

  /** Decides which topics are durable, and where they start. An unchanged document keeps both. */
  private StoredBridge load(BridgeDocument bridge) {
    StoredBridge before = edit.before() == null ? null : edit.before().content();
    if (before != null && before.bridge().document().equals(bridge.document())) {
      return before;
    }
    BridgeDocument present =
        before == null ? bridge : StoredBridge.of(bridge, before.starts()).bridge();
    BridgeDocument decided = BridgeDefaults.decided(present, bridges.defaults().ofLoad(edit));
    edit.store(
        edit.document().with(new StoredBridge(decided, Map.of()))); // The next steps read it.
    findDiscards();
    return withStarts(decided);
  }

  private StoredBridge withStarts(BridgeDocument bridge) {
    Map<String, Map<String, String>> starts = new TreeMap<>();
    for (SpanDocument shared : bridge.realms()) {
      Realm realm = directory.realm(shared.realm());
      SpanEdit span =
          before().stream()
              .filter(old -> successor(old).equals(Optional.of(shared)))
              .map(this::editOf)
              .findAny()
              .orElse(new SpanEdit(List.of(), Map.of(), DurableEntry.allOf(shared)));
      starts.put(shared.realm().text(), span.starts(entry -> startOf(entry, realm)));
    }
    starts.values().removeIf(Map::isEmpty);
    return new StoredBridge(bridge, starts);
  }

  private String startOf(DurableEntry entry, @Nullable Realm realm) {
    return edit.call() == null
        ? Backlog.declaredStart(bridges.router(), realm, entry.match(), entry.source())
        : Backlog.end(bridges.router(), realm, entry.match(), entry.source());
  }

  private void findDiscards() {
    for (SpanDocument old : before()) {
      SpanEdit span = editOf(old);
      for (DurableEntry entry : span.dropped()) {
        Pending pending = discarded(old, span, entry);
        if (!pending.isEmpty()) {
          Ledger ledger = ledger(old);
          edit.discards(
              pending.describe(entry.source() + " (realm " + old.realm() + ")") + hint(old),
              () -> ledger.discarded(entry.uri(), pending.events(), "discarded"));
        }
      }
    }
  }

  private Pending discarded(SpanDocument old, SpanEdit span, DurableEntry entry) {
    if (entry.direction() == Direction.IN) {
      // The remote backlog cannot be read from here. An open bridge is receiving it.
      SpanId id = edit.document().content().id(old);
      return new BridgeStatus(bridges).isOpen(id) ? Pending.NONE : Pending.UNKNOWN;
    }
    Backlog backlog = bridges.backlogs(old, span.positions()).get(entry);
    return backlog == null
        ? Pending.NONE
        : backlog
            .count(topic -> entry.matches(topic) && span.discards(entry, topic), Backlog.PATIENCE)
            .join();
  }

  private String hint(SpanDocument old) {
    boolean isRedirected =
        edit.document().content().bridge().realms().stream()
            .anyMatch(
                next -> next.realm().equals(old.realm()) && !next.continues(old.remoteRealm()));
    return isRedirected ? " (to keep them, set former_remote_uri: " + old.remoteRealm() + ")" : "";
  }
}
