package io.starling.kit.document;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.RealmSection;
import io.starling.documents.Findings;
import io.starling.documents.json.Json;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.Edit.Action;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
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
    List<Map<String, @Nullable Object>> exported = new ArrayList<>();
    for (Document<T> document : store.in(realm)) {
      Map<String, @Nullable Object> written = store.redacted(document);
      if (withSecrets) {
        written.putAll(kind.write(document.content()));
      }
      if (document.isPaused()) {
        written.put(ParsedDocuments.PAUSED, true);
      }
      exported.add(written);
    }
    return exported;
  }

  @Override
  public Difference compare(AdminCall call, Uri realm, List<?> documents) {
    if (kind.scope() == DocumentKind.Scope.CLUSTER && !realm.equals(context.masterRealm())) {
      throw AdminException.invalid(key() + ": belong to the realm " + context.masterRealm());
    }
    Request request = new Request(call, realm, false, call.flagKeyword("force"));
    DocumentEditor<T> editor = new DocumentEditor<>(store, acceptingLaterRealms(call), handler);
    List<Map<String, String>> items = new ArrayList<>();
    List<Object> changed = new ArrayList<>();
    Set<DocumentId> unlisted = new LinkedHashSet<>();
    store.in(realm).forEach(document -> unlisted.add(DocumentId.of(document)));

    List<ParsedDocuments.Item<T>> parsed = parse(editor, documents, request, call);
    for (int i = 0; i < parsed.size(); i++) {
      Edit<T> edit = editor.edit(parsed.get(i), request);
      unlisted.remove(DocumentId.of(edit.document()));
      Map<String, String> item = difference(edit);
      if (item != null) {
        items.add(item);
        changed.add(documents.get(i));
      }
    }
    List<DocumentId> pruned = call.flagKeyword("prune") ? List.copyOf(unlisted) : List.of();
    for (Document<T> document : find(pruned)) {
      preview(new Edit<>(Action.DELETE, request, document, document));
      items.add(item("remove", document, ""));
    }
    return new Difference(
        items,
        () -> {
          if (!pruned.isEmpty()) {
            run(call, () -> editor.change(Action.DELETE, () -> find(pruned), request));
          }
          if (!changed.isEmpty()) {
            run(call, () -> editor.load(changed, request));
          }
        });
  }

  /** A bridge in the master realm can name a realm that comes later in the same file. */
  private DocumentContext acceptingLaterRealms(AdminCall call) {
    return new DocumentContext(
        context.store(),
        context.masterRealm(),
        realm -> {
          if (!context.hasRealm().test(realm)) {
            call.warn(key() + ": the realm " + realm + " does not exist yet");
          }
          return true;
        },
        context.secrets());
  }

  private List<ParsedDocuments.Item<T>> parse(
      DocumentEditor<T> editor, List<?> documents, Request request, AdminCall call) {
    try {
      if (documents.isEmpty()) {
        return List.of();
      }
      ParsedDocuments<T> parsed = editor.parse(documents, request, new Findings());
      parsed.warnings().forEach(warning -> call.warn(asPath(warning)));
      return parsed.items();
    } catch (IllegalArgumentException wrong) {
      throw AdminException.invalid(asPath(String.valueOf(wrong.getMessage())));
    }
  }

  /** Rewrites {@code /0/key} as {@code consumers[0].key}, which the command finds in its file. */
  private String asPath(String message) {
    return POINTER
        .matcher(message)
        .replaceAll(
            found -> {
              String below = found.group(2).replaceAll("/(\\d+)(?=/|$)", "[$1]").replace('/', '.');
              return Matcher.quoteReplacement(key() + "[" + found.group(1) + "]" + below + ": ");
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
      plan.edits().forEach(edit -> edit.consequences().forEach(call::warn));
    } catch (IllegalArgumentException | AdminException refused) {
      throw AdminException.invalid(
          key() + ": not applied, although the realm's own settings were: " + refused.getMessage());
    }
  }

  private @Nullable Map<String, String> difference(Edit<T> edit) {
    Document<T> before = edit.before();
    if (before == null) {
      return item("add", edit.document(), "");
    }
    if (!changes(before, edit.document()).isEmpty()) {
      preview(edit); // It can complete the document, so that nothing differs after all.
    }
    String changes = changes(before, edit.document());
    return changes.isEmpty() ? null : item("update", before, changes);
  }

  /**
   * Refuses an edit that has to be forced, before anything is changed. Other refusals wait until
   * the edit is made, because they may be about a history that the same file adds.
   */
  private void preview(Edit<T> edit) {
    try {
      handler.prepare(edit);
    } catch (IllegalArgumentException | AdminException _) {
      return;
    }
    String objection = edit.objection();
    if (objection != null && !edit.request().isForced()) {
      throw AdminException.invalid(kind.noun() + " " + edit.document().id() + ": " + objection);
    }
  }

  /** Names the keys that differ. Values are shown only if they are short and redacted. */
  private String changes(Document<T> before, Document<T> after) {
    Map<?, ?> old = plain(before);
    Map<?, ?> next = plain(after);
    Redaction redaction = new Redaction(kind.secretKeys());
    Map<?, ?> oldShown = redaction.hide(old);
    Map<?, ?> nextShown = redaction.hide(next);
    Set<Object> keys = new LinkedHashSet<>(old.keySet());
    keys.addAll(next.keySet());
    return keys.stream()
        .filter(key -> !Objects.equals(old.get(key), next.get(key)))
        .map(key -> key + ": " + change(oldShown.get(key), nextShown.get(key)))
        .collect(Collectors.joining("; "));
  }

  private Map<?, ?> plain(Document<T> document) {
    Map<String, @Nullable Object> written = new LinkedHashMap<>(kind.write(document.content()));
    written.put(ParsedDocuments.PAUSED, document.isPaused());
    return (Map<?, ?>) Objects.requireNonNull(Json.read(Json.write(written)));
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
