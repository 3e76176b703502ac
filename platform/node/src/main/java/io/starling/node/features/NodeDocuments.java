package io.starling.node.features;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.kit.Condition;
import io.starling.kit.document.DeclaredDocuments.InRealm;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentEditor;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.DocumentStore;
import io.starling.node.config.Configuration;
import io.starling.node.config.RealmEntry;
import io.starling.node.storage.Administration;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Connects the documents of all features to administration and to the configuration.
 *
 * <p>Threads: safe for all.
 */
public final class NodeDocuments {

  private static final String KIND_SHAPE =
      """
      DocumentKind {
        name: string, noun: string, per_realm: boolean, key: string, path: string,
        section: string, pausable: boolean, examples: string[], documents?: integer
      }
      """;

  private final List<DocumentStore<?>> stores;

  /** The prototype of each realm that has one. */
  private final Map<Uri, Uri> prototypes = new ConcurrentHashMap<>();

  /** Why declared documents were refused, by their key in the configuration. */
  private volatile Map<String, String> refused = Map.of();

  NodeDocuments(List<DocumentStore<?>> stores) {
    this.stores = stores;
  }

  /** Adds the sections of realms, the list of kinds, and the observers' permissions. */
  void addTo(Administration administration) {
    List<DocumentKind<?>> kinds =
        stores.stream().<DocumentKind<?>>map(DocumentStore::kind).toList();
    Uri masterRealm = administration.masterRealm();
    administration
        .procedures()
        .withSections(stores.stream().map(DocumentStore::section).toList())
        .with(
            List.of(
                AdminProcedure.ofRealm(
                        "document.kinds",
                        call ->
                            stores.stream().map(store -> view(store, call, masterRealm)).toList())
                    .returns(KIND_SHAPE + "[]")
                    .at("GET /document_kinds")));
    List<String> observable = new ArrayList<>(List.of("starling.document.kinds"));
    kinds.stream()
        .filter(DocumentKind::isObservable)
        .forEach(kind -> observable.add("starling." + kind.name() + ".list"));
    administration.letObserversCall(observable);
  }

  private static Map<String, Object> view(DocumentStore<?> store, AdminCall call, Uri masterRealm) {
    DocumentKind<?> kind = store.kind();
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("name", kind.name());
    view.put("noun", kind.noun());
    view.put("per_realm", kind.scope() == DocumentKind.Scope.REALM);
    view.put("key", kind.key());
    view.put("path", kind.path());
    view.put("section", kind.section());
    view.put("pausable", kind.isPausable());
    view.put("examples", kind.examples());
    if (kind.scope() != DocumentKind.Scope.CLUSTER || call.call().realm().equals(masterRealm)) {
      Predicate<Uri> realms = store.editor().realmsOf(DocumentEditor.Request.of(call));
      view.put("documents", store.all().stream().map(Document::realm).filter(realms).count());
    }
    return view;
  }

  /**
   * Loads the documents that the configuration's realms declare. A refusal raises an alarm and does
   * not stop the node, because it can depend on what administrators have changed at run time.
   */
  public synchronized void declare(Configuration configuration) {
    Map<String, String> problems = new TreeMap<>();
    for (DocumentStore<?> store : stores) {
      store
          .declared()
          .loadAndRemoveOthers(documentsIn(configuration.realms(), store.kind().section()))
          .forEach((key, reason) -> problems.put(key, key + " was not loaded: " + reason));
    }
    refused = problems;
  }

  private static List<InRealm> documentsIn(List<RealmEntry> realms, String section) {
    List<InRealm> all = new ArrayList<>();
    for (int i = 0; i < realms.size(); i++) {
      RealmEntry realm = realms.get(i);
      List<Map<String, Object>> documents = realm.documents(section);
      for (int j = 0; j < documents.size(); j++) {
        String key = "realms[" + i + "]." + section + "[" + j + "]";
        all.add(new InRealm(documents.get(j), Uri.of(realm.uri()), key));
      }
    }
    return all;
  }

  /** Gives the documents the new values of some named secrets. */
  public void secretsChanged(Set<String> names) {
    if (!names.isEmpty()) {
      stores.forEach(store -> store.secretsChanged(_ -> true, names::contains));
    }
  }

  /**
   * Gives a realm's documents the secrets of its prototype whenever that changes. Replication can
   * deliver a document before the definition that names the prototype.
   */
  void followPrototypes(SecurityDirectory directory) {
    directory.onChange(
        change -> {
          if (notePrototype(directory, change.realm())) {
            stores.forEach(store -> store.secretsChanged(change.realm()::equals, _ -> true));
          }
        });
    directory.realms().forEach(realm -> notePrototype(directory, realm.uri()));
  }

  /** Returns whether a realm exists, and has another prototype than before. */
  private boolean notePrototype(SecurityDirectory directory, Uri uri) {
    Realm realm = directory.realm(uri);
    Uri now = realm == null ? null : realm.definition().prototypeUri();
    Uri before = now == null ? prototypes.remove(uri) : prototypes.put(uri, now);
    return realm != null && !Objects.equals(before, now);
  }

  /** Returns why documents still run with earlier values of their secrets. */
  public Map<String, String> rejectedSecrets() {
    Map<String, String> all = new TreeMap<>();
    for (DocumentStore<?> store : stores) {
      store.rejectedSecrets().forEach((id, reason) -> all.put(subject(store, id), reason));
    }
    return all;
  }

  private static String subject(DocumentStore<?> store, DocumentId id) {
    return store.kind().name() + " " + id.realm() + " " + id.id();
  }

  /** Returns the alarm for documents that this node does not run as they were written. */
  public Condition condition() {
    return new Condition("document_unusable", Condition.Severity.WARNING, this::unusable);
  }

  private Map<String, String> unusable() {
    Map<String, String> all = new TreeMap<>(refused);
    for (DocumentStore<?> store : stores) {
      for (Map.Entry<DocumentId, String> problem : store.problems().entrySet()) {
        String subject = subject(store, problem.getKey());
        all.put(subject, subject + ": " + problem.getValue());
      }
    }
    return all;
  }
}
