package io.starling.kit.document;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.ApplyPreview;
import io.starling.administration.RealmSection;
import io.starling.documents.Findings;
import io.starling.documents.json.Json;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.Edit.Action;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The documents of one kind as a list in {@code export}, {@code diff} and {@code apply}. */
final class DocumentSection<T> implements RealmSection {

  private static final Pattern POINTER = Pattern.compile("(?m)^/(\\d+)(\\S*): ");

  private final DocumentStore<T> store;
  private final DocumentKind<T> kind;
  private final DocumentContext context;
  private final DocumentHandler<T> handler;

  DocumentSection(DocumentStore<T> store, DocumentContext context, DocumentHandler<T> handler) {
    this.store = store;
    this.kind = store.kind();
    this.context = context;
    this.handler = handler;
  }

  @Override
  public String key() {
    return kind.section();
  }

  @Override
  public List<String> identity() {
    return Stream.concat(Stream.of(kind.key()), kind.columns().stream()).toList();
  }

  @Override
  public String listProcedure() {
    return kind.name() + ".list";
  }

  @Override
  public List<Map<String, @Nullable Object>> export(Uri realm, boolean withSecrets) {
    if (store.hasDisabled(realm)) { // Applying an incomplete export with prune would delete it.
      throw AdminException.invalid(
          "realm "
              + realm
              + " cannot be exported, because this node cannot read one of its "
              + key()
              + "; 'starling "
              + kind.command()
              + " status' names it. Export from another node, or load or delete that document");
    }
    return store.in(realm).stream().map(document -> export(document, withSecrets)).toList();
  }

  private Map<String, @Nullable Object> export(Document<T> document, boolean withSecrets) {
    Map<String, @Nullable Object> written =
        withSecrets
            ? new LinkedHashMap<>(kind.write(document.content()))
            : store.redacted(document);
    if (document.isPaused()) {
      written.put(ParsedDocuments.PAUSED, true);
    }
    return written;
  }

  @Override
  public String storeType() {
    return kind.storeType();
  }

  @Override
  public Map<String, @Nullable Object> read(
      ApplyPreview preview, Uri realm, String id, String value) {
    return export(kind.decode(id, value, context.in(preview).stored(realm, Long.MAX_VALUE)), true);
  }

  @Override
  public Comparison comparison(ApplyPreview preview) {
    DocumentBasis<T> basis = store.copyFor(preview.directory());
    return (call, realm, documents) -> compare(preview, basis, call, realm, documents);
  }

  private Difference compare(
      ApplyPreview preview, DocumentBasis<T> basis, AdminCall call, Uri realm, List<?> documents) {
    if (kind.scope() == DocumentKind.Scope.CLUSTER && !realm.equals(context.masterRealm())) {
      throw AdminException.invalid(
          key() + ": can be defined only in the realm " + context.masterRealm());
    }
    Request request = new Request(call, realm, false, call.flagKeyword("force"));
    DocumentContext seen =
        kind.scope() == DocumentKind.Scope.CLUSTER
            ? acceptingLaterRealms(call, preview)
            : context.in(preview);
    DocumentEditor<T> planner = new DocumentEditor<>(store, basis, seen, handler);
    Set<DocumentId> unlisted = new LinkedHashSet<>();
    basis.in(realm).forEach(document -> unlisted.add(DocumentId.of(document)));
    List<Integer> edited = new ArrayList<>();
    for (int i = 0; i < documents.size(); i++) {
      Document<T> unedited = exportedAs(basis, realm, documents.get(i));
      if (unedited == null) {
        edited.add(i);
      } else {
        unlisted.remove(DocumentId.of(unedited));
      }
    }

    Map<Edit<T>, Object> loads = new LinkedHashMap<>();
    List<ParsedDocuments.Item<T>> parsed = parse(planner, documents, edited, request, call);
    for (int i = 0; i < parsed.size(); i++) {
      Edit<T> edit = planner.edit(parsed.get(i), request);
      unlisted.remove(DocumentId.of(edit.document()));
      if (differs(edit)) {
        loads.put(edit, documents.get(edited.get(i)));
      }
    }
    List<DocumentId> pruned = call.flagKeyword("prune") ? List.copyOf(unlisted) : List.of();
    List<Edit<T>> deletions = new ArrayList<>();
    for (DocumentId id : pruned) {
      Document<T> document = Objects.requireNonNull(basis.find(id.realm(), id.id()));
      deletions.add(new Edit<>(basis, Action.DELETE, request, document, document));
    }
    rehearse(preview, basis, deletions);
    rehearse(preview, basis, List.copyOf(loads.keySet()));
    loads.keySet().removeIf(edit -> !differs(edit));

    List<Edit<T>> edits = Stream.concat(loads.keySet().stream(), deletions.stream()).toList();
    DocumentEditor<T> editor = store.editorWith(seen);
    return new Difference(
        edits.stream().map(this::item).toList(),
        () -> {
          if (!pruned.isEmpty()) {
            run(call, () -> editor.change(Action.DELETE, () -> find(pruned), request));
          }
          if (!loads.isEmpty()) {
            run(call, () -> editor.loadAsPart(List.copyOf(loads.values()), request));
          }
        });
  }

  /** Runs the checks that storing the edits would run, and adds the edits to a preview. */
  private void rehearse(ApplyPreview preview, DocumentBasis<T> basis, List<Edit<T>> planned) {
    if (planned.isEmpty()) {
      return;
    }
    List<Edit<T>> edits;
    try {
      handler.prepareAll(planned);
      // Preparing can complete a document, so that nothing differs after all.
      edits = planned.stream().filter(this::differs).toList();
      if (!edits.isEmpty()) {
        handler.verify(edits);
      }
    } catch (IllegalArgumentException | AdminException refused) {
      throw AdminException.invalid(key() + ": " + refused.getMessage());
    }
    for (Edit<T> edit : edits) {
      Document<T> document = edit.document();
      AdminException objection = edit.objection();
      if (objection != null && !edit.request().isForced()) {
        throw objection.about(kind.noun() + " " + document.id());
      }
    }
    requireRoom(preview, edits);
    edits.forEach(basis::add);
  }

  private void requireRoom(ApplyPreview preview, List<Edit<T>> edits) {
    Map<Uri, Long> growth = new HashMap<>();
    for (Edit<T> edit : edits) {
      Uri realm = edit.document().realm();
      growth.put(realm, preview.addDocumentMemory(realm, store.memory().growthBy(edit)));
    }
    if (edits.stream().anyMatch(edit -> edit.action() == Action.LOAD)) {
      growth.forEach(store.memory()::requireRoom);
    }
    context
        .store()
        .checkRoom(preview.storeGrowth(), writing -> edits.forEach(edit -> write(edit, writing)));
  }

  private void write(Edit<T> edit, SecretStore.Writing writing) {
    Document<T> document = edit.document();
    if (edit.action() == Action.DELETE) {
      writing.remove(document.realm(), kind.storeType(), document.id());
    } else {
      writing.put(store.entry(document));
    }
  }

  /**
   * Returns the stored document of which a value is the unedited export. That value is not parsed,
   * so a stored document that fails today's checks does not block the rest of a file.
   */
  private @Nullable Document<T> exportedAs(
      DocumentBasis<T> basis, Uri realm, @Nullable Object value) {
    Document<T> stored =
        value instanceof Map<?, ?> map && map.get(kind.key()) instanceof String id
            ? basis.find(realm, id)
            : null;
    return stored != null
            && (plain(value).equals(plain(export(stored, false)))
                || plain(value).equals(plain(export(stored, true))))
        ? stored
        : null;
  }

  /** A bridge in the master realm can name a realm that comes later in the same file. */
  private DocumentContext acceptingLaterRealms(AdminCall call, ApplyPreview preview) {
    return new DocumentContext(
        context.store(),
        context.masterRealm(),
        realm -> {
          if (preview.directory().realm(realm) == null) {
            call.warn(key() + ": the realm " + realm + " does not exist yet");
          }
          return true;
        },
        context.realms(),
        context.secrets(),
        null,
        context.whenJoined());
  }

  /** Parses the documents at some indexes. */
  private List<ParsedDocuments.Item<T>> parse(
      DocumentEditor<T> editor,
      List<?> documents,
      List<Integer> indexes,
      Request request,
      AdminCall call) {
    if (indexes.isEmpty()) {
      return List.of();
    }
    try {
      List<?> some = indexes.stream().map(documents::get).toList();
      ParsedDocuments<T> parsed = editor.parse(some, request, new Findings());
      parsed.warnings().forEach(warning -> call.warn(asPath(warning, indexes)));
      return parsed.items();
    } catch (IllegalArgumentException wrong) {
      throw AdminException.invalid(asPath(String.valueOf(wrong.getMessage()), indexes));
    }
  }

  /** Rewrites {@code /0/key} as {@code consumers[0].key}, which the command finds in its file. */
  private String asPath(String message, List<Integer> indexes) {
    return POINTER
        .matcher(message)
        .replaceAll(
            found -> {
              String below = found.group(2).replaceAll("/(\\d+)(?=/|$)", "[$1]").replace('/', '.');
              int index = indexes.get(Integer.parseInt(found.group(1)));
              return Matcher.quoteReplacement(key() + "[" + index + "]" + below + ": ");
            });
  }

  private List<Document<T>> find(List<DocumentId> ids) {
    return ids.stream()
        .map(id -> store.find(id.realm(), id.id()))
        .filter(Objects::nonNull)
        .toList();
  }

  private void run(AdminCall call, Supplier<DocumentEditor.Plan<T>> change) {
    try {
      DocumentEditor.Plan<T> plan = change.get();
      plan.edits().forEach(edit -> edit.warnings.forEach(call::warn));
    } catch (IllegalArgumentException | AdminException refused) {
      throw AdminException.invalid(
          key()
              + ": the realm's own settings were applied, but this section was not: "
              + refused.getMessage());
    }
  }

  private boolean differs(Edit<T> edit) {
    Document<T> before = edit.before();
    return before == null
        || edit.action() == Action.DELETE
        || !changes(before, edit.document()).isEmpty();
  }

  private Map<String, String> item(Edit<T> edit) {
    Document<T> before = edit.before();
    if (before == null) {
      return item("add", edit.document(), "");
    }
    return edit.action() == Action.DELETE
        ? item("remove", before, "")
        : item("update", before, changes(before, edit.document()));
  }

  /** Names the keys that differ. Values are shown only if they are short and redacted. */
  private String changes(Document<T> before, Document<T> after) {
    Map<?, ?> old = plain(export(before, true));
    Map<?, ?> next = plain(export(after, true));
    Map<?, ?> oldShown = Redaction.hide(kind, old);
    Map<?, ?> nextShown = Redaction.hide(kind, next);
    Set<Object> keys = new LinkedHashSet<>(old.keySet());
    keys.addAll(next.keySet());
    return keys.stream()
        .filter(key -> !Objects.equals(old.get(key), next.get(key)))
        .map(key -> key + ": " + change(oldShown.get(key), nextShown.get(key)))
        .collect(Collectors.joining("; "));
  }

  /** Normalizes number and list types with a JSON round trip. */
  private static Map<?, ?> plain(@Nullable Object object) {
    return (Map<?, ?>) Objects.requireNonNull(Json.read(Json.write(object)));
  }

  private static String change(@Nullable Object before, @Nullable Object after) {
    String both = Objects.toString(before, "default") + " -> " + Objects.toString(after, "default");
    return both.length() > 80 ? "changed" : both;
  }

  private Map<String, String> item(String action, Document<T> document, String changes) {
    Map<String, String> item = new LinkedHashMap<>();
    item.put("action", action);
    item.put("kind", kind.name());
    item.put("name", kind.nameOf(document.id()));
    if (!changes.isEmpty()) {
      item.put("changes", changes);
    }
    return item;
  }
}
