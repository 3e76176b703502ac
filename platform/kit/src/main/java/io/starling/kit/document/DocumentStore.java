package io.starling.kit.document;

import io.starling.administration.AdminProcedure;
import io.starling.administration.RealmSection;
import io.starling.documents.Packed;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentHandler.Change;
import io.starling.kit.document.DocumentMemory.Measured;
import io.starling.kit.report.JobStatus;
import io.starling.security.directory.Change.UserChanged;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The documents of one kind in a cluster. Each is an entry of the replicated store.
 *
 * <pre>{@code
 * documents = new DocumentStore<>(new GreetingKind(), node.documents(), this::changed);
 * documents.open();
 * }</pre>
 *
 * <p>The feature returns it from {@code Feature.documents()}. Reads take no lock.
 */
public final class DocumentStore<T> {

  private static final Logger LOG = LoggerFactory.getLogger(DocumentStore.class);

  private final DocumentKind<T> kind;
  private final DocumentContext context;
  private final DocumentHandler<T> handler;
  private final DocumentMemory<T> memory;
  private final DocumentRemovals removals;
  private final PrototypeSecrets<T> prototypeSecrets;
  private final DeclaredDocuments<T> declared;
  private final ConcurrentNavigableMap<DocumentId, Document<T>> documents =
      new ConcurrentSkipListMap<>(DocumentId.ORDER);
  private final DocumentBasis<T> stored = new DocumentBasis<>(documents, null);
  private final Map<DocumentId, String> problems = new ConcurrentSkipListMap<>(DocumentId.ORDER);

  /** Stored documents that this node cannot run, with the memory that was free for each. */
  private final Map<DocumentId, Long> disabled = new ConcurrentHashMap<>();

  /** Stored documents that run, although a part of them has no effect. */
  private final Map<DocumentId, String> ineffective = new ConcurrentHashMap<>();

  /** Why running documents cannot use the present values of their secrets. */
  private final Map<DocumentId, String> rejectedSecrets = new ConcurrentHashMap<>();

  /** Documents that this node is writing, so that the store's thread need not parse them again. */
  private final Map<Entry, Measured<T>> parsed = new ConcurrentHashMap<>();

  /** Creates an empty store; {@link #open} fills it. */
  public DocumentStore(DocumentKind<T> kind, DocumentContext context, DocumentHandler<T> handler) {
    this.kind = kind;
    this.context = context;
    this.handler = handler;
    this.memory = new DocumentMemory<>(context.store().builtMemory(), handler);
    this.removals = new DocumentRemovals(context.store(), kind);
    this.prototypeSecrets = new PrototypeSecrets<>(kind, context);
    this.declared = new DeclaredDocuments<>(this, context);
  }

  /** Passes the stored documents to the handler before it returns, and later changes afterwards. */
  public void open() {
    context.store().follow(kind.storeType(), this::take);
    prototypeSecrets.follow(this::authorChanged);
    context
        .store()
        .alongWith(
            (change, writing) -> {
              if (change instanceof UserChanged user
                  && (user.before() == null || user.after() == null)) {
                handler
                    .detachedFrom(user.realm(), user.username())
                    .forEach(document -> writing.put(entry(document)));
              }
            });
  }

  /** Returns the declaration. */
  public DocumentKind<T> kind() {
    return kind;
  }

  /** Returns a document; null if there is none that this node can read. */
  public @Nullable Document<T> find(Uri realm, String id) {
    return stored.find(realm, id);
  }

  /** Returns a live view of all documents, sorted by realm and id. */
  public Collection<Document<T>> all() {
    return Collections.unmodifiableCollection(documents.values());
  }

  /** Returns a realm's documents, sorted by id. */
  public List<Document<T>> in(Uri realm) {
    return stored.in(realm);
  }

  /**
   * Returns why this node cannot read a stored document or has not applied its file, or which part
   * of a document has no effect.
   */
  public Map<DocumentId, String> problems() {
    Map<DocumentId, String> all = new TreeMap<>(DocumentId.ORDER);
    all.putAll(ineffective);
    all.putAll(problems);
    return Collections.unmodifiableMap(all);
  }

  /** Returns whether a realm has a stored document that this node cannot run. */
  public boolean hasDisabled(Uri realm) {
    return disabled.keySet().stream().anyMatch(key -> key.realm().equals(realm));
  }

  /**
   * Returns a disabled document as it is stored, with its secrets; null if there is none.
   *
   * @throws IllegalArgumentException if this node cannot even parse its JSON
   */
  @Nullable Map<?, ?> findDisabled(Uri realm, String name) {
    for (String id : kind.ids(name)) {
      DocumentId key = new DocumentId(realm, id);
      Entry entry =
          disabled.containsKey(key) ? context.store().find(realm, kind.storeType(), id) : null;
      if (entry != null) {
        return sourceOf(entry, problems.get(key));
      }
    }
    return null;
  }

  private static Map<?, ?> sourceOf(Entry entry, @Nullable String problem) {
    RuntimeException cause = null;
    try {
      if (Packed.read(entry.value(), Runtime.getRuntime().maxMemory() / 8)
              instanceof Map<?, ?> stored
          && stored.get("document") instanceof Map<?, ?> document) {
        return document;
      }
    } catch (IllegalArgumentException | UncheckedIOException unreadable) {
      cause = unreadable;
    }
    throw new IllegalArgumentException(
        problem + ". This node cannot show it either; ask another node, or raise the heap size",
        cause);
  }

  /** Returns a row for each document, including those that this node cannot read. */
  public List<Map<String, @Nullable Object>> status(Request request) {
    Map<DocumentId, Map<String, @Nullable Object>> rows = new LinkedHashMap<>();
    for (Document<T> document : editor().visible(request)) {
      Map<String, @Nullable Object> row = rows.computeIfAbsent(DocumentId.of(document), this::row);
      if (kind.isPausable()) {
        row.put(ParsedDocuments.PAUSED, document.isPaused());
      }
      row.putAll(handler.status(document));
    }
    Predicate<Uri> realms = editor().realmsOf(request);
    for (Map.Entry<DocumentId, String> problem : problems().entrySet()) {
      if (realms.test(problem.getKey().realm())) {
        boolean isUnreadable = !rows.containsKey(problem.getKey());
        Map<String, @Nullable Object> row = rows.computeIfAbsent(problem.getKey(), this::row);
        row.put("problem", problem.getValue());
        if (isUnreadable && kind.isPausable()) {
          JobStatus.unreadable(problem.getValue()).addTo(row);
        }
      }
    }
    return List.copyOf(rows.values());
  }

  private Map<String, @Nullable Object> row(DocumentId key) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put(kind.key(), kind.nameOf(key.id()));
    if (kind.scope() == DocumentKind.Scope.REALM_IN_DOCUMENT) {
      row.put("realm", key.realm().text());
    }
    return row;
  }

  /** Returns the names of a realm's documents that call any of some procedures. */
  public List<String> callersOf(Uri realm, Set<Uri> procedures) {
    return callers(realm, procedures)
        .map(document -> "the " + kind.noun() + " " + kind.nameOf(document.id()))
        .toList();
  }

  /** Calls {@link DocumentHandler#calleeChanged} for the documents that call some procedures. */
  public void calleesChanged(Uri realm, Set<Uri> procedures) {
    callers(realm, procedures).forEach(handler::calleeChanged);
  }

  private Stream<Document<T>> callers(Uri realm, Set<Uri> procedures) {
    return in(realm).stream()
        .filter(
            document ->
                !Collections.disjoint(kind.calledProcedures(document.content()), procedures));
  }

  /** Returns the operations that change documents. */
  public DocumentEditor<T> editor() {
    return editorWith(context);
  }

  DocumentEditor<T> editorWith(DocumentContext seen) {
    return new DocumentEditor<>(this, stored, seen, handler);
  }

  /**
   * Returns the procedures {@code check}, {@code load}, {@code list}, {@code get}, {@code status},
   * {@code pause}, {@code resume} and {@code delete}.
   *
   * @param own further procedures; each replaces a standard one with the same name
   */
  public List<AdminProcedure> procedures(AdminProcedure... own) {
    return new DocumentProcedures<>(this, handler).with(List.of(own));
  }

  /** Returns the documents' part of {@code export}, {@code diff} and {@code apply}. */
  public RealmSection section() {
    return new DocumentSection<>(this, context, handler);
  }

  /** Returns a document without its inline secrets. */
  public Map<String, @Nullable Object> redacted(Document<T> document) {
    return Redaction.hide(kind, kind.write(document.content()));
  }

  /** Returns a document's store entry, for a feature that changes it in its own transaction. */
  public Entry entry(Document<T> document) {
    return new Entry(
        document.realm(), kind.storeType(), document.id(), kind.encode(document), null);
  }

  /** Returns the documents that this node's configuration declares. */
  public DeclaredDocuments<T> declared() {
    return declared;
  }

  /** Returns a copy of the documents, for a preview that has some realms. */
  DocumentBasis<T> copyFor(SecurityDirectory realms) {
    return new DocumentBasis<>(new TreeMap<>(documents), realms);
  }

  DocumentRemovals removals() {
    return removals;
  }

  PrototypeSecrets<T> prototypeSecrets() {
    return prototypeSecrets;
  }

  DocumentMemory<T> memory() {
    return memory;
  }

  void report(DocumentId key, @Nullable String problem) {
    problems.compute(key, (_, _) -> problem);
  }

  /** Runs a transaction that writes these documents, which are then not parsed again. */
  void write(Map<Entry, Measured<T>> written, Consumer<SecretStore.Writing> transaction) {
    parsed.putAll(written);
    try {
      context
          .store()
          .change(
              writing -> {
                transaction.accept(writing);

                return true;
              });
      written.keySet().forEach(this::enable);
    } finally {
      parsed.keySet().removeAll(written.keySet());
    }
  }

  /**
   * Loading a disabled document unchanged leaves the store as it is, so the store reports nothing.
   */
  private synchronized void enable(Entry entry) {
    if (disabled.containsKey(new DocumentId(entry.realm(), entry.id()))
        && entry.equals(context.store().find(entry.realm(), entry.kind(), entry.id()))) {
      take(List.of(new SecretStore.Kept(entry, entry)));
    }
  }

  /** Decodes stored documents again, for a kind that also reads other entries of the store. */
  public synchronized void reload(List<DocumentId> keys) {
    apply(
        keys.stream()
            .flatMap(
                key ->
                    Stream.ofNullable(
                        context.store().find(key.realm(), kind.storeType(), key.id())))
            .map(entry -> new SecretStore.Kept(entry, entry))
            .toList());
  }

  /**
   * Reparses the given realms' documents that use a changed secret, and retries the disabled ones.
   * A document stops if its secret was withdrawn. If it merely cannot use the new value, such as a
   * certificate whose key has not arrived yet, it keeps running with the old one.
   */
  public synchronized void secretsChanged(Predicate<Uri> realms, Predicate<String> isChanged) {
    List<DocumentId> keys = new ArrayList<>(disabled.keySet());
    keys.removeIf(key -> !realms.test(key.realm()));
    documents.forEach(
        (key, document) -> {
          Set<String> names =
              realms.test(key.realm())
                  ? Reading.secretNames(kind.write(document.content()))
                  : Set.of();
          if (names.stream().anyMatch(isChanged)) {
            String objection =
                names.stream().allMatch(prototypeSecrets.usableIn(key)::has)
                    ? objectionTo(document)
                    : null;
            if (objection == null) {
              keys.add(key);
            } else {
              rejectedSecrets.put(key, objection);
            }
          }
        });
    if (!keys.isEmpty()) {
      reload(keys);
    }
  }

  private synchronized void authorChanged(DocumentId key) {
    if (disabled.containsKey(key) || prototypeSecrets.firstIn(documents.get(key)).isPresent()) {
      reload(List.of(key));
    }
  }

  private @Nullable String objectionTo(Document<T> document) {
    Reading reading = context.stored(document.realm(), Long.MAX_VALUE);
    try {
      var _ = kind.decode(document.id(), kind.encode(document), reading);
      return null;
    } catch (RuntimeException unusable) {
      return reading.redact(FailureText.of(unusable));
    }
  }

  /** Returns why documents still run with earlier values of their secrets. */
  public Map<DocumentId, String> rejectedSecrets() {
    return Collections.unmodifiableMap(rejectedSecrets);
  }

  private synchronized void take(List<SecretStore.Kept> together) {
    apply(together);
    Map.copyOf(disabled).forEach(this::retry);
  }

  /** Loading is slow, so a disabled document is retried only after its room has clearly grown. */
  private void retry(DocumentId key, long earlierRoom) {
    if (roomFor(key) - earlierRoom > earlierRoom / 8) {
      reload(List.of(key));
    }
  }

  private long roomFor(DocumentId key) {
    return kind.canBeDisabled() ? memory.roomForStored(key.realm()) : Long.MAX_VALUE;
  }

  private void apply(List<SecretStore.Kept> together) {
    List<Change<T>> changes = new ArrayList<>();
    Set<Uri> disabledChanged = new HashSet<>();
    for (SecretStore.Kept kept : together) {
      Entry entry = kept.latest();
      DocumentId key = new DocumentId(entry.realm(), entry.id());
      problems.remove(key);
      if (!isPauseOrResume(key, parsed.get(entry))) {
        ineffective.remove(key);
        rejectedSecrets.remove(key);
      }
      memory.charge(key, null);
      Measured<T> loaded = kept.after() == null ? null : load(key, entry);
      memory.charge(key, loaded);
      boolean isDisabled = loaded == null && kept.after() != null;
      if (isDisabled ? disabled.put(key, roomFor(key)) == null : disabled.remove(key) != null) {
        disabledChanged.add(key.realm());
      }
      Document<T> after = loaded == null ? null : loaded.document();
      Document<T> before = after == null ? documents.remove(key) : documents.put(key, after);
      if (before != null || after != null) {
        changes.add(new Change<>(before, after));
      }
    }
    disabledChanged.forEach(handler::disabledChanged);
    handler.changed(changes);
  }

  @SuppressWarnings("ReferenceEquality") // Only these two edits keep the parsed content.
  private boolean isPauseOrResume(DocumentId key, @Nullable Measured<T> edited) {
    Document<T> before = documents.get(key);
    return edited != null && before != null && edited.document().content() == before.content();
  }

  private @Nullable Measured<T> load(DocumentId key, Entry entry) {
    Measured<T> known = parsed.get(entry);
    if (known != null) {
      return known;
    }
    long room = roomFor(key);
    Reading reading = context.stored(key.realm(), prototypeSecrets.usableIn(key), room);
    try (var _ = LoadAttempt.begin(kind.canBeDisabled() ? context.data() : null, entry)) {
      Measured<T> document =
          memory.measureStored(kind.decode(key.id(), entry.value(), reading), room);
      List<String> parts = reading.findings().ineffectiveParts();
      if (!parts.isEmpty()) {
        ineffective.put(
            key,
            "the document is in use, but needs a correction: "
                + reading.redact(String.join("; ", parts)));
      }
      return document;
    } catch (RuntimeException | StackOverflowError unreadable) {
      String reason = reading.redact(FailureText.of(unreadable));
      problems.put(key, "the document cannot run: " + reason);
      LOG.atWarn()
          .addKeyValue("kind", kind.name())
          .addKeyValue("realm", key.realm())
          .addKeyValue("document", key.id())
          .addKeyValue("error", reason)
          .log("this node cannot use a stored document");
      return null;
    }
  }
}
