package io.starling.administration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.directory.Realm;
import io.starling.store.Cell;
import io.starling.store.Key;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The sections that features add to a realm's document.
 *
 * <p>Threads: safe for all.
 */
final class RealmSections {

  private final AdminContext context;
  private final List<RealmSection> all = new CopyOnWriteArrayList<>();

  RealmSections(AdminContext context) {
    this.context = context;
  }

  void add(List<RealmSection> sections) {
    all.addAll(sections);
  }

  /** Returns the sections that have documents, if the caller may also list those. */
  Map<String, List<Map<String, @Nullable Object>>> export(AdminCall call) {
    Map<String, List<Map<String, @Nullable Object>>> exported = new LinkedHashMap<>();
    for (RealmSection section : all) {
      List<Map<String, @Nullable Object>> documents = export(call, section);
      if (!documents.isEmpty()) {
        exported.put(section.key(), documents);
      }
    }
    return exported;
  }

  /** Returns a page of one section; null if there is no such section. */
  @Nullable List<?> page(AdminCall call, String key) {
    for (RealmSection section : all) {
      if (section.key().equals(key)) {
        String[] identity = section.identity().toArray(String[]::new);
        return Pages.ofNameless(call, export(call, section).stream(), each -> each, identity);
      }
    }
    return null;
  }

  private List<Map<String, @Nullable Object>> export(AdminCall call, RealmSection section) {
    List<Map<String, @Nullable Object>> documents =
        section.export(call.realm().uri(), call.flagKeyword("secrets"));
    Realm own = context.directory().realm(call.call().realm());
    Uri needed = Uri.of("starling." + section.listProcedure());
    if (documents.isEmpty()
        || (own != null && context.isAdministrator(own, call.call().principal(), needed))) {
      return documents;
    }
    call.warn(
        "the section '" + section.key() + "' is left out, because you may not call " + needed);
    return List.of();
  }

  /** Returns a realm's document without the sections. */
  Map<String, @Nullable Object> without(Map<String, @Nullable Object> document) {
    Map<String, @Nullable Object> rest = new LinkedHashMap<>(document);
    all.forEach(section -> rest.remove(section.key()));
    return rest;
  }

  /**
   * Compares the sections that a realm's document has. Others stay even with {@code prune}, so an
   * export from before a feature existed deletes none of its documents.
   */
  List<RealmSection.Difference> compare(
      ApplyPreview preview, AdminCall call, Map<String, @Nullable Object> document) {
    List<RealmSection.Difference> differences = new ArrayList<>();
    Uri realm = Uri.of(String.valueOf(document.get("uri")));
    for (RealmSection section : all) {
      if (document.get(section.key()) instanceof List<?> documents) {
        differences.add(preview.compare(section, call, realm, documents));
      } else if (document.get(section.key()) != null) {
        throw AdminException.invalid(section.key() + ": expected a list");
      }
    }
    return differences;
  }

  /** Returns the documents among a backup's entries, in the order in which they are loaded. */
  List<ArchivedDocument> in(Map<Key, Map<String, byte[]>> entries) {
    List<ArchivedDocument> documents = new ArrayList<>();
    for (RealmSection section : all) {
      entries.forEach(
          (key, fields) -> {
            byte[] value = fields.get(Cell.WHOLE);
            if (value != null && key.type().equals(section.storeType())) {
              documents.add(new ArchivedDocument(section, key, new String(value, UTF_8)));
            }
          });
    }
    return documents;
  }

  /** Returns a row of a difference with its realm in front. */
  static Map<String, String> inRealm(String realm, Map<String, String> item) {
    Map<String, String> named = new LinkedHashMap<>();
    named.put("realm", realm);
    named.putAll(item);
    return named;
  }
}
