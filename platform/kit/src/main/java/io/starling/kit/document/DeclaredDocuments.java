package io.starling.kit.document;

import io.starling.administration.AdminException;
import io.starling.documents.json.Json;
import io.starling.kit.document.DocumentEditor.Plan;
import io.starling.kit.document.Edit.Action;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.store.StoreException;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The documents of one kind that this node's configuration declares, in files and in realms. A
 * document that an edit takes out of the configuration is paused, or deleted if its kind cannot
 * pause. Each node remembers its own documents, so a node that never had one changes nothing.
 *
 * <p>Threads: safe for all; blocks.
 */
public final class DeclaredDocuments<T> {

  private static final Logger LOG = LoggerFactory.getLogger(DeclaredDocuments.class);

  /**
   * A document in the definition of a realm.
   *
   * @param origin its key in the configuration
   */
  public record InRealm(Map<String, Object> document, Uri realm, String origin) {}

  private final DocumentStore<T> store;
  private final DocumentKind<T> kind;
  private final DocumentContext context;

  /** The files are loaded once, at the start. */
  private final Loads files = new Loads();

  DeclaredDocuments(DocumentStore<T> store, DocumentContext context) {
    this.store = store;
    this.kind = store.kind();
    this.context = context;
  }

  /**
   * Runs {@link DocumentEditor#loadFile}, on an empty node only once it has joined its cluster.
   * Otherwise the file would create a second version of a stored document, without its pause state
   * and positions.
   */
  public void loadFileWhenJoined(String text, String origin) {
    context.whenJoined().execute(() -> loadFile(text, origin));
  }

  private synchronized void loadFile(String text, String origin) {
    files.add(text, context.masterRealm(), () -> store.editor().loadFile(text, origin));
  }

  /**
   * Loads the documents of the configuration's realms, and removes those that neither they nor the
   * files declare any more. Call it after the files are loaded, and at each reload.
   *
   * @return why documents were refused, by their origin
   */
  public synchronized Map<String, String> loadAndRemoveOthers(List<InRealm> documents) {
    Map<String, String> refusals = new TreeMap<>();
    Loads realms = new Loads();
    for (InRealm each : documents) {
      realms.add(each.document, each.realm, () -> load(each, refusals));
    }
    Set<DocumentId> declared = new TreeSet<>(DocumentId.ORDER);
    declared.addAll(files.ids);
    declared.addAll(realms.ids);
    boolean hasRemoved = false;
    for (DocumentId key : remembered().filter(it -> !declared.contains(it)).toList()) {
      if (!files.hasUnreadable && !realms.hasUnreadable && remove(key)) {
        hasRemoved = true;
      } else {
        declared.add(key); // The next start or reload tries again.
      }
    }
    remember(declared);
    if (hasRemoved) { // A renamed document can have conflicted with its predecessor.
      Stream.concat(files.retries.stream(), realms.retries.stream()).forEach(Runnable::run);
    }
    files.retries.clear();
    return refusals;
  }

  private Plan<T> load(InRealm declared, Map<String, String> refusals) {
    String origin = declared.origin;
    refusals.remove(origin);
    return store
        .editor()
        .loadOrReport(declared.document, declared.realm, origin, why -> refusals.put(origin, why));
  }

  /** Returns false if the removal is refused. */
  private boolean remove(DocumentId key) {
    if (store.find(key.realm(), key.id()) == null || store.removals().isNoted(key)) {
      return true;
    }
    Action action = kind.isPausable() ? Action.PAUSE : Action.DELETE;
    try {
      store.editor().remove(key, action);
    } catch (IllegalArgumentException | AdminException | StoreException refused) {
      store.report(key, "it was removed from the configuration, but runs: " + refused.getMessage());
      return false;
    }
    LOG.atWarn()
        .addKeyValue("kind", kind.name())
        .addKeyValue("realm", key.realm())
        .addKeyValue("document", key.id())
        .addKeyValue("state", action == Action.PAUSE ? "paused" : "unloaded")
        .log("a document was removed from the configuration; to run it again, load it");
    return true;
  }

  private @Nullable Entry ownNote() {
    return context.store().find(context.masterRealm(), SecretStore.UNSHARED, noteId());
  }

  private String noteId() {
    return "declared " + kind.storeType();
  }

  /** Returns the documents that the configuration had at the last start or reload. */
  private Stream<DocumentId> remembered() {
    Entry note = ownNote();
    List<?> pairs = note == null ? List.of() : (List<?>) Json.read(note.value());
    return Objects.requireNonNull(pairs).stream()
        .map(pair -> (List<?>) pair)
        .map(pair -> new DocumentId(Uri.of((String) pair.get(0)), (String) pair.get(1)));
  }

  private void remember(Set<DocumentId> declared) {
    if (remembered().toList().equals(List.copyOf(declared))) {
      return;
    }
    String pairs =
        Json.write(declared.stream().map(it -> List.of(it.realm().text(), it.id())).toList());
    Entry note = new Entry(context.masterRealm(), SecretStore.UNSHARED, noteId(), pairs, null);
    try {
      store.write(Map.of(), writing -> writing.putUnmetered(note));
    } catch (StoreException failure) {
      LOG.atError()
          .addKeyValue("kind", kind.name())
          .addKeyValue("error", failure.getMessage())
          .log("the list of the configuration's documents cannot be saved");
    }
  }

  /** What a part of the configuration declares. */
  private final class Loads {
    final List<DocumentId> ids = new ArrayList<>();
    final List<Runnable> retries = new ArrayList<>();

    /** An input that cannot be parsed may be any of the remembered documents. */
    boolean hasUnreadable;

    void add(Object input, Uri realm, Supplier<Plan<T>> load) {
      Plan<T> plan = load.get();
      if (plan.inputWarnings().isEmpty()) {
        plan.documents().forEach(document -> ids.add(DocumentId.of(document)));
        return;
      }
      // A plan omits each refused document, and has a warning instead.
      retries.add(
          () -> {
            var _ = load.get();
          });
      try {
        ids.addAll(store.editor().idsIn(input, realm));
      } catch (IllegalArgumentException | AdminException _) {
        hasUnreadable = true;
      }
    }
  }
}
