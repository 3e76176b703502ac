package io.starling.agents;

import io.starling.administration.AdminProcedure;
import io.starling.agents.offer.Checks;
import io.starling.agents.offer.DescriptionFaults;
import io.starling.agents.offer.Names;
import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import io.starling.router.port.Descriptions;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What administrators have written of procedures and topics. Each document is an entry of the
 * store, so all nodes have it.
 *
 * <pre>{@code
 * {"procedure": "com.shop.add", "title": "Add", "arguments": {...}}
 * {"topic": "com.shop.news", "title": "News"}
 * }</pre>
 *
 * <p>Threads: safe for all; those who read take no lock.
 */
public final class WrittenDescriptions implements Descriptions {

  private static final String KIND = "tool-document";
  private static final String PROCEDURE = "procedure";
  private static final String TOPIC = "topic";

  /** Maps that are replaced as a whole, and the names that follow from them. */
  private record OfRealm(
      Map<Uri, Map<String, Object>> procedures,
      Map<Uri, Map<String, Object>> topics,
      Names names) {}

  private final SecretStore store;
  private final Checks checks;
  private volatile Map<Uri, OfRealm> realms = Map.of();
  private volatile long version;

  /** Has what a store keeps, whichever node has written it. */
  public WrittenDescriptions(SecretStore store, AgentSettings settings) {
    this.store = store;
    this.checks = new Checks(settings.checkMax(), () -> {});
    store.follow(KIND, this::take);
  }

  private synchronized void take(List<SecretStore.Kept> together) {
    Map<Uri, Draft> drafts = new HashMap<>();
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry before = kept.before();
      SecretStore.Entry after = kept.after();
      if (before != null) {
        drafts.computeIfAbsent(before.realm(), this::draft).change(before, false);
      }
      if (after != null) {
        drafts.computeIfAbsent(after.realm(), this::draft).change(after, true);
      }
    }
    Map<Uri, OfRealm> all = new HashMap<>(realms);
    drafts.forEach((realm, draft) -> all.put(realm, draft.done(realm)));
    realms = Map.copyOf(all);
    version++;
  }

  private Draft draft(Uri realm) {
    return new Draft(new HashMap<>(of(realm)), new HashMap<>(topics(realm)));
  }

  /** What a realm will have: thousands of documents come together. */
  private record Draft(
      Map<Uri, Map<String, Object>> procedures, Map<Uri, Map<String, Object>> topics) {

    void change(SecretStore.Entry entry, boolean isThere) {
      Map<String, Object> document = document(Json.read(entry.value()));
      boolean isTopic = document.containsKey(TOPIC);
      Map<Uri, Map<String, Object>> documents = isTopic ? topics : procedures;
      Uri uri = Uri.of(uri(document));
      if (isThere) {
        document.remove(isTopic ? TOPIC : PROCEDURE);
        documents.put(uri, document);
      } else {
        documents.remove(uri);
      }
    }

    OfRealm done(Uri realm) {
      return new OfRealm(
          Map.copyOf(procedures), Map.copyOf(topics), Names.of(realm, procedures, topics));
    }
  }

  @SuppressWarnings("NullAway") // Nulls are left out.
  private static Map<String, Object> document(@Nullable Object value) {
    Map<String, Object> document = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach(
          (key, each) -> {
            if (each != null) {
              document.put(String.valueOf(key), each);
            }
          });
    }
    return document;
  }

  /** Returns what a document is kept by: a URI may be that of a procedure and of a topic. */
  private static String id(String kind, String uri) {
    return kind + " " + uri;
  }

  private static String uri(Map<String, Object> document) {
    return String.valueOf(document.getOrDefault(PROCEDURE, document.get(TOPIC)));
  }

  /** A realm is gone, and with it what was written of it. */
  public synchronized void forget(Uri realm) {
    Map<Uri, OfRealm> rest = new HashMap<>(realms);
    rest.remove(realm);
    realms = Map.copyOf(rest);
    version++;
  }

  /** Returns a greater number when anything else is written. */
  public long version() {
    return version;
  }

  // ------------------------------------------------------------------------------- the router

  @Override
  public Map<Uri, Map<String, Object>> of(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Map.of() : present.procedures;
  }

  @Override
  public Map<Uri, Map<String, Object>> topics(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Map.of() : present.topics;
  }

  /** Returns what agents know the procedures and topics of a realm by. */
  Names names(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Names.of(realm, Map.of(), Map.of()) : present.names;
  }

  // ---------------------------------------------------------------------------- administration

  /** Returns the procedures that administer them. */
  public List<AdminProcedure> procedures() {
    return new ToolProcedures(this).all();
  }

  /**
   * Keeps documents, all or none. One takes the place of that of the same procedure or topic.
   *
   * @param document one or a list of them, as values or as text
   * @return the URIs that they are about
   * @throws IllegalArgumentException with all faults
   */
  List<String> load(Uri realm, @Nullable Object document) {
    Object read = document instanceof String text ? DocumentText.read(text) : document;
    List<?> several = read instanceof List<?> list ? list : List.of(read == null ? "" : read);
    Map<String, Map<String, Object>> byId = new LinkedHashMap<>();
    List<String> faults = new ArrayList<>();
    for (Object each : several) {
      Map<String, Object> one = document(each);
      if (one.containsKey(PROCEDURE) == one.containsKey(TOPIC)) {
        faults.add("expected an object with a procedure, or with a topic");
        continue;
      }
      String uri = uri(one);
      checks
          .run(realm, () -> DescriptionFaults.of(one))
          .forEach(fault -> faults.add(uri + ": " + fault));
      byId.put(id(one.containsKey(TOPIC) ? TOPIC : PROCEDURE, uri), one);
    }
    if (!faults.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", faults));
    }
    return store.change(
        writing -> {
          byId.forEach(
              (id, one) ->
                  writing.put(new SecretStore.Entry(realm, KIND, id, Json.write(one), null)));
          return byId.values().stream().map(WrittenDescriptions::uri).toList();
        });
  }

  /** Returns the documents of a realm, in order of their URIs. */
  List<Map<String, Object>> list(Uri realm) {
    List<Map<String, Object>> all = new ArrayList<>();
    of(realm).forEach((uri, one) -> all.add(told(PROCEDURE, uri, one)));
    topics(realm).forEach((uri, one) -> all.add(told(TOPIC, uri, one)));
    all.sort(Comparator.comparing(WrittenDescriptions::uri));
    return List.copyOf(all);
  }

  private static Map<String, Object> told(String kind, Uri uri, Map<String, Object> document) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put(kind, uri.text());
    told.putAll(document);
    return told;
  }

  /** Forgets what is written of a procedure or topic; false when there is nothing. */
  boolean delete(Uri realm, String uri) {
    return store.change(
        writing -> {
          boolean isThere =
              of(realm).containsKey(Uri.of(uri)) || topics(realm).containsKey(Uri.of(uri));
          if (isThere) {
            writing.remove(realm, KIND, id(PROCEDURE, uri));
            writing.remove(realm, KIND, id(TOPIC, uri));
          }
          return isThere;
        });
  }
}
