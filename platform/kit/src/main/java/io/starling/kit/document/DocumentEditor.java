package io.starling.kit.document;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.Precondition;
import io.starling.documents.Findings;
import io.starling.kit.document.DocumentKind.Scope;
import io.starling.kit.document.DocumentMemory.Measured;
import io.starling.kit.document.Edit.Action;
import io.starling.kit.work.RealmWorkers;
import io.starling.kit.work.WorkRefusal;
import io.starling.security.model.RealmDefinition;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.store.StoreException;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads, pauses and deletes documents. Each operation plans its edits without a lock, and stores
 * all or none. If a document has changed in between, the operation is planned again.
 *
 * <p>All methods block. They throw {@link IllegalArgumentException} or {@link AdminException} if
 * they refuse an edit.
 */
public final class DocumentEditor<T> {

  private static final Logger LOG = LoggerFactory.getLogger(DocumentEditor.class);
  private static final String CONFLICT = "conflict";
  private static final int ATTEMPTS = 10;

  /**
   * The requester and the options of a change.
   *
   * @param call null for the node's configuration
   * @param realm the realm that the change is about
   * @param isStrict whether warnings about a document's text are errors
   * @param isForced whether the change may discard data or break dependents
   */
  public record Request(@Nullable AdminCall call, Uri realm, boolean isStrict, boolean isForced) {

    /** Returns the request of a call, with its keywords {@code strict} and {@code force}. */
    public static Request of(AdminCall call) {
      return new Request(
          call, call.realm().uri(), call.flagKeyword("strict"), call.flagKeyword("force"));
    }
  }

  /**
   * The edits of one operation.
   *
   * @param inputWarnings the warnings that belong to no edit
   * @param isList whether the input was a list
   */
  public record Plan<T>(List<Edit<T>> edits, List<String> inputWarnings, boolean isList) {

    /** Returns the warnings about the input and about all edits. */
    public List<String> warnings() {
      return warningsWith(edits);
    }

    private List<String> warningsWith(List<Edit<T>> some) {
      return Stream.concat(
              inputWarnings.stream(), some.stream().flatMap(it -> it.warnings.stream()))
          .toList();
    }

    /** Returns the result of {@code load}: each document's name and warnings. */
    public Object answer(DocumentKind<T> kind) {
      List<Map<String, Object>> answers = new ArrayList<>();
      for (Edit<T> edit : edits) {
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put(kind.key(), kind.nameOf(edit.document().id()));
        answer.put("warnings", warningsWith(List.of(edit)));
        answers.add(answer);
      }
      return isList ? answers : answers.getFirst();
    }

    /** Returns the documents after the edits. */
    public List<Document<T>> documents() {
      return edits.stream().map(Edit::document).toList();
    }
  }

  /** A planned document has been changed by another call. */
  private static final class Conflict extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final DocumentStore<T> store;
  private final DocumentBasis<T> basis;
  private final DocumentKind<T> kind;
  private final DocumentContext context;
  private final DocumentHandler<T> handler;

  DocumentEditor(
      DocumentStore<T> store,
      DocumentBasis<T> basis,
      DocumentContext context,
      DocumentHandler<T> handler) {
    this.store = store;
    this.basis = basis;
    this.kind = store.kind();
    this.context = context;
    this.handler = handler;
  }

  /** Returns the realms whose documents a request can see and change. */
  public Predicate<Uri> realmsOf(Request request) {
    boolean isAboutMaster = request.realm().equals(context.masterRealm());
    return isAboutMaster && kind.scope() == Scope.REALM_IN_DOCUMENT
        ? _ -> true
        : request.realm()::equals;
  }

  /** Returns whether a request comes from the master realm, whichever realm it is about. */
  public boolean isFromMaster(Request request) {
    AdminCall call = request.call();
    return (call == null ? request.realm() : call.call().realm()).equals(context.masterRealm());
  }

  /** Returns whether a request comes from neither the master realm nor the configuration. */
  public boolean isFromTenant(Request request) {
    return request.call() != null && !isFromMaster(request);
  }

  /** Returns whether a tenant loads a new document, or one that differs from the stored one. */
  public boolean isChangeByTenant(Edit<T> edit) {
    Document<T> before = edit.before();
    return edit.action() == Action.LOAD
        && isFromTenant(edit.request())
        && (before == null || !changedKeys(before, edit.document()).isEmpty());
  }

  /**
   * Creates or replaces documents.
   *
   * @param input one document or a list, as values or as text
   */
  public Plan<T> load(@Nullable Object input, Request request) {
    Plan<T> plan = loadAsPart(input, request);
    if (request.call() != null) {
      audit(plan, request.call());
    }
    return plan;
  }

  /** Like {@link #load}, for a call whose audit entry and event are about more than documents. */
  Plan<T> loadAsPart(@Nullable Object input, Request request) {
    return apply(() -> requireHarmless(plan(input, request, new Findings()), request));
  }

  /** Records the names of the changed keys. Their values can be large, and can contain secrets. */
  private void audit(Plan<T> plan, AdminCall call) {
    call.about(String.join(", ", plan.documents().stream().map(Document::id).toList()));
    List<String> created = new ArrayList<>();
    Map<String, List<String>> changedKeys = new LinkedHashMap<>();
    for (Edit<T> edit : plan.edits()) {
      Document<T> before = edit.before();
      if (before == null) {
        created.add(edit.document().id());
      } else {
        changedKeys.put(before.id(), changedKeys(before, edit.document()));
      }
    }
    call.record("created", created);
    call.record("changed_keys", changedKeys);
  }

  private List<String> changedKeys(Document<T> before, Document<T> after) {
    Map<String, @Nullable Object> old = kind.write(before.content());
    Map<String, @Nullable Object> now = kind.write(after.content());
    return Stream.concat(old.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(old.get(key), now.get(key)))
        .toList();
  }

  /** Refuses what {@link #load} would refuse, and stores nothing. */
  public Plan<T> check(@Nullable Object input, Request request) {
    Plan<T> plan = requireHarmless(plan(input, request, new Findings()), request);
    verify(plan.edits());
    requireRoom(plan.edits(), build(plan.edits()));
    return plan;
  }

  /**
   * Loads a file of the configuration; see {@link #loadDeclared}. A change at run time, such as a
   * deleted realm, must not stop a node's start. A file that only the cluster's state refuses is
   * therefore ignored, and gets a {@linkplain DocumentStore#problems problem}.
   *
   * @throws IllegalArgumentException if the file has errors of its own
   */
  public Plan<T> loadFile(String text, String origin) {
    Uri master = context.masterRealm();
    DocumentId file = new DocumentId(master, origin);
    store.report(file, null);
    return loadOrReport(
        text,
        master,
        origin,
        reason -> {
          store.report(file, "the file is ignored: " + reason);
          idsIn(text, master);
        });
  }

  /** Parses documents of the configuration, whichever realms exist. */
  List<DocumentId> idsIn(Object input, Uri realm) {
    Request request = new Request(null, realm, false, false);
    return parseNow(input, request, Findings.ofFile(), _ -> true).items().stream()
        .map(item -> new DocumentId(kind.realm(item.content(), realm), kind.id(item.content())))
        .toList();
  }

  /**
   * Like {@link #loadDeclared}, but reports and logs a refusal instead of throwing it.
   *
   * @param report takes the reason for the refusal
   */
  public Plan<T> loadOrReport(
      @Nullable Object input, Uri realm, String origin, Consumer<String> report) {
    try {
      return loadDeclared(input, realm, origin);
    } catch (IllegalArgumentException | AdminException | StoreException refused) {
      String reason = String.valueOf(refused.getMessage());
      report.accept(reason);
      LOG.atError()
          .addKeyValue("key", origin)
          .addKeyValue("error", reason)
          .log("a document in the configuration was not loaded");
      return new Plan<>(List.of(), List.of(reason), true);
    }
  }

  /**
   * Loads documents of the configuration. So that a node starts after an upgrade, harmless errors
   * are warnings. If an edit needs to be forced, the stored document stays and gets a {@linkplain
   * DocumentStore#problems problem}.
   *
   * @param origin names the documents in the log
   */
  public Plan<T> loadDeclared(@Nullable Object input, Uri realm, String origin) {
    Request request = new Request(null, realm, false, false);
    Plan<T> applied =
        apply(
            () -> {
              Plan<T> plan = plan(input, request, Findings.ofFile());
              for (Edit<T> edit : List.copyOf(plan.edits())) {
                AdminException objection = edit.objection();
                if (objection != null) {
                  plan.edits().remove(edit);
                  String reason = String.valueOf(objection.getMessage());
                  plan.inputWarnings().add(reason);
                  store.report(DocumentId.of(edit.document()), origin + " is ignored: " + reason);
                }
              }
              return plan;
            });
    for (String warning : applied.warnings()) {
      LOG.atWarn()
          .addKeyValue("file", origin)
          .addKeyValue("warning", warning)
          .log("a document in the configuration may not work as intended");
    }
    return applied;
  }

  /** Pauses, resumes or deletes the documents that a name stands for. */
  public Plan<T> change(Action action, String name, Request request) {
    return change(
        action,
        () -> {
          List<Document<T>> found = named(name, request);
          if (found.isEmpty() && !(action == Action.DELETE && deleteUnreadable(name, request))) {
            throw missing(name);
          }
          List<String> realms = found.stream().map(it -> it.realm().text()).distinct().toList();
          if (realms.size() > 1) {
            throw AdminException.invalid(
                "this name exists in several realms; specify one of: " + String.join(", ", realms));
          }
          return found;
        },
        request);
  }

  Plan<T> change(Action action, Supplier<List<Document<T>>> documents, Request request) {
    return apply(() -> planChange(action, documents.get(), request));
  }

  /** Pauses or deletes a document that the configuration does not declare any more. */
  void remove(DocumentId key, Action action) {
    Request request = new Request(null, key.realm(), false, false);
    apply(
        () -> {
          Document<T> found = store.find(key.realm(), key.id());
          Plan<T> plan = planChange(action, found == null ? List.of() : List.of(found), request);
          plan.edits().forEach(edit -> edit.isRemoval = true);
          return plan;
        });
  }

  private Plan<T> planChange(Action action, List<Document<T>> documents, Request request) {
    Plan<T> plan = new Plan<>(new ArrayList<>(), new ArrayList<>(), false);
    for (Document<T> before : documents) {
      Document<T> after =
          action == Action.DELETE ? before : before.withPaused(action == Action.PAUSE);
      Edit<T> edit = new Edit<>(basis, action, request, before, after);
      handler.prepare(edit);
      plan.edits().add(edit);
    }
    return requireHarmless(plan, request);
  }

  /** Returns the documents that a name stands for, in the realms that a request can see. */
  public List<Document<T>> named(String name, Request request) {
    List<Document<T>> found = new ArrayList<>();
    if (kind.scope() == Scope.REALM_IN_DOCUMENT) {
      visible(request).stream().filter(it -> it.id().equals(name)).forEach(found::add);
      return found;
    }
    for (String id : kind.ids(name)) {
      Document<T> document = basis.find(request.realm(), id);
      if (document != null) {
        found.add(document);
      }
    }
    return found;
  }

  /**
   * Returns the first document that a name stands for.
   *
   * @throws AdminException if there is none
   */
  public Document<T> get(String name, Request request) {
    return named(name, request).stream().findFirst().orElseThrow(() -> missing(name));
  }

  /** Returns the error for an unknown name. */
  public AdminException missing(String name) {
    return new AdminException(kind.missingError(), "there is no " + kind.noun() + " " + name);
  }

  List<Document<T>> visible(Request request) {
    Predicate<Uri> realms = realmsOf(request);
    return kind.scope() == Scope.REALM_IN_DOCUMENT
        ? basis.documents().values().stream()
            .filter(document -> realms.test(document.realm()))
            .toList()
        : basis.in(request.realm());
  }

  private boolean deleteUnreadable(String name, Request request) {
    Predicate<Uri> realms = realmsOf(request);
    List<DocumentId> keys =
        store.problems().keySet().stream()
            .filter(key -> realms.test(key.realm()) && kind.ids(name).contains(key.id()))
            .toList();
    for (DocumentId key : keys) {
      store.write(Map.of(), writing -> writing.remove(key.realm(), kind.storeType(), key.id()));
    }
    return !keys.isEmpty();
  }

  // ---------------------------------------------------------------------------- planning

  /** Parses on a worker, because the caller chooses how long that takes. */
  ParsedDocuments<T> parse(@Nullable Object input, Request request, Findings findings) {
    AdminCall call = request.call();
    var client = new RealmWorkers.Client(request.realm(), call == null ? 0 : call.call().session());
    try {
      return RealmWorkers.shared()
          .call(
              client,
              "the " + kind.noun(),
              () -> parseNow(input, request, findings, context.hasRealm()));
    } catch (WorkRefusal refused) {
      throw new AdminException("limit_exceeded", refused.text());
    }
  }

  private ParsedDocuments<T> parseNow(
      @Nullable Object input, Request request, Findings findings, Predicate<Uri> hasRealm) {
    Reading reading =
        new Reading(
            Reading.Source.LOAD,
            findings,
            request.realm(),
            realm -> realm.equals(request.realm()) || hasRealm.test(realm),
            realmsOf(request),
            context.secretsOf(request.realm()),
            Long.MAX_VALUE);
    return ParsedDocuments.of(
        kind,
        input,
        request.realm().equals(context.masterRealm()) ? null : request.realm(),
        reading,
        id -> {
          List<Document<T>> stored = named(id, request);
          return stored.size() == 1 ? stored.getFirst().content() : null;
        });
  }

  private Plan<T> plan(@Nullable Object input, Request request, Findings findings) {
    ParsedDocuments<T> parsed = parse(input, request, findings);
    if (request.isStrict() && !parsed.warningProblems().isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", parsed.warnings()));
    }
    List<Edit<T>> edits = parsed.items().stream().map(item -> edit(item, request)).toList();
    edits.forEach(this::checkPrecondition);
    handler.prepareAll(edits);
    edits.stream().filter(this::isChangeByTenant).forEach(store.prototypeSecrets()::requireNone);
    for (Edit<T> edit : edits) {
      Uri realm = edit.document().realm();
      if (context.isPrototype(realm)) {
        edit.warn(RealmDefinition.notInherited(realm.text(), kind.section()));
      }
    }
    return new Plan<>(new ArrayList<>(edits), new ArrayList<>(parsed.warnings()), parsed.isList());
  }

  private void checkPrecondition(Edit<T> edit) {
    AdminCall call = edit.call();
    if (call == null) {
      return;
    }
    String name = kind.nameOf(edit.document().id());
    boolean isDisabled =
        edit.before() == null && store.findDisabled(edit.document().realm(), name) != null;
    if (isDisabled && call.flagKeyword(Precondition.ONLY_NEW.name())) {
      // It is not listed, so a caller that edits listed documents can repair it only by adding.
      edit.discards("the stored " + kind.noun() + " " + name + ", which cannot run", () -> {});
    } else {
      Precondition.check(call, kind.noun(), name, isDisabled || edit.before() != null);
    }
  }

  Edit<T> edit(ParsedDocuments.Item<T> item, Request request) {
    Uri realm = kind.realm(item.content(), request.realm());
    String id = kind.id(item.content());
    if (!realmsOf(request).test(realm)) {
      String document = "the " + kind.noun() + " " + id;
      throw new IllegalArgumentException(
          document
              + " names the realm "
              + realm
              + ", but is being loaded into "
              + request.realm()
              + "; change its realm");
    }
    Document<T> before = basis.find(realm, id);
    Boolean paused = item.paused();
    boolean staysPaused =
        before != null && before.isPaused() && !store.removals().hasPaused(DocumentId.of(before));
    boolean isPaused = paused == null ? staysPaused : paused;
    return new Edit<>(
        basis, Action.LOAD, request, before, new Document<>(realm, id, item.content(), isPaused));
  }

  private Plan<T> requireHarmless(Plan<T> plan, Request request) {
    for (Edit<T> edit : plan.edits()) {
      AdminException objection = edit.objection();
      if (objection != null && !request.isForced()) {
        throw plan.isList() ? objection.about(kind.noun() + " " + edit.document().id()) : objection;
      }
    }
    return plan;
  }

  // ---------------------------------------------------------------------------- storing

  private void verify(List<Edit<T>> edits) {
    if (!edits.isEmpty()) {
      handler.verify(edits);
    }
  }

  private Plan<T> apply(Supplier<Plan<T>> planner) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      long secrets = context.secrets().version();
      Plan<T> plan = planner.get();
      try {
        store(plan.edits());
      } catch (Conflict _) {
        continue;
      }
      if (context.secrets().version() != secrets) {
        store.secretsChanged(_ -> true, _ -> true); // The plan was parsed with the old values.
      }
      for (Edit<T> edit : plan.edits()) {
        store.report(DocumentId.of(edit.document()), null);
        edit.discards.forEach(discard -> edit.warn("discarded " + discard.description()));
      }
      return plan;
    }
    throw new AdminException(CONFLICT, "this document is being changed concurrently; try again");
  }

  /**
   * Encodes and measures the documents to write. An unchanged document is not written, so that it
   * keeps running undisturbed.
   */
  private Map<Entry, Measured<T>> build(List<Edit<T>> edits) {
    Map<Entry, Measured<T>> written = new LinkedHashMap<>();
    for (Edit<T> edit : edits) {
      Document<T> before = edit.before();
      if (edit.action() != Action.DELETE) {
        Entry entry = store.entry(edit.document());
        if (before == null || !entry.equals(store.entry(before))) {
          written.put(entry, store.memory().measure(edit.document()));
        }
      }
    }
    return written;
  }

  /** Like the store quota, this refuses neither the configuration nor a pause. */
  private void requireRoom(List<Edit<T>> edits, Map<Entry, Measured<T>> written) {
    if (edits.stream().anyMatch(edit -> edit.call() != null && edit.action() == Action.LOAD)) {
      store.memory().requireRoom(written.values());
    }
  }

  /**
   * A file does not make a document newer, because its node may have an empty disk and no contact
   * with its cluster.
   */
  private void store(List<Edit<T>> edits) {
    Map<Entry, Measured<T>> written = build(edits);
    boolean isFromFile = edits.stream().allMatch(edit -> edit.call() == null);
    store.write(
        written,
        writing -> {
          edits.forEach(this::requireCurrent);
          verify(edits);
          handler.commit(edits, writing);
          requireRoom(edits, written);
          for (Edit<T> edit : edits) {
            edit.discards.forEach(discard -> discard.count().run());
            store.removals().record(edit, writing);
            recordAuthor(edit, writing);
            if (edit.action() == Action.DELETE) {
              writing.remove(edit.document().realm(), kind.storeType(), edit.document().id());
            }
          }
          written.keySet().forEach(isFromFile ? writing::putFirstWins : writing::put);
        });
  }

  private void recordAuthor(Edit<T> edit, SecretStore.Writing writing) {
    if (isChangeByTenant(edit)) {
      store.prototypeSecrets().note(edit.document(), writing);
    } else if (edit.action() == Action.DELETE
        || (edit.action() == Action.LOAD && !isFromTenant(edit.request()))) {
      store.prototypeSecrets().forget(DocumentId.of(edit.document()), writing);
    }
  }

  @SuppressWarnings("ReferenceEquality") // Every change replaces the instance.
  private void requireCurrent(Edit<T> edit) {
    if (store.find(edit.document().realm(), edit.document().id()) != edit.before()) {
      throw new Conflict();
    }
  }
}
