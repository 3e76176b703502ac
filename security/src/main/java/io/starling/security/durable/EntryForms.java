package io.starling.security.durable;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.security.directory.RealmUpdate;
import io.starling.security.document.DisguisedValues;
import io.starling.security.document.FilterGrants;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.RoutingDocument;
import io.starling.security.document.StoredObjects;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.View;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps a realm's objects to store entries. Each object is one entry, keyed by its identity, with
 * its document in CBOR. Users and realms have several fields, so that two nodes can change
 * different parts concurrently.
 */
final class EntryForms {

  static final String REALM = "realm";
  static final String USER = "user";
  static final String GROUP = "group";
  static final String GRANT = "grant";
  static final String SOURCE = "source";

  /** The group {@code anonymous}, which is not stored as a {@link #GROUP}. */
  static final String ANONYMOUS_GROUP = "anonymous_group";

  /** A source for cookie logins. */
  static final String COOKIE_SOURCE = "cookie_source";

  /** A source that is restricted to a listener. */
  static final String LISTENER_SOURCE = "listener_source";

  static final String HISTORY = "history";

  /** The field with a realm's routing settings. */
  static final String ROUTING = "routing";

  /** An entry to write. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Form(Key key, byte[] value) {}

  private static final Set<String> OBJECTS =
      Set.of(
          REALM,
          USER,
          GROUP,
          ANONYMOUS_GROUP,
          GRANT,
          SOURCE,
          COOKIE_SOURCE,
          LISTENER_SOURCE,
          HISTORY,
          StoredBinding.NAME);

  private EntryForms() {}

  /** Returns whether a key belongs to an object of a realm. */
  static boolean isObject(Key key) {
    return OBJECTS.contains(key.type()) && !key.realm().isEmpty();
  }

  /** Returns whether an entry has its main field. Other fields can replicate before it. */
  static boolean isWhole(Entry entry) {
    return entry.fields().contains(Cell.WHOLE);
  }

  static Map<String, byte[]> fields(Entry entry) {
    Map<String, byte[]> fields = new LinkedHashMap<>();
    for (String field : entry.fields()) {
      byte[] value = entry.value(field);
      if (value != null) {
        fields.put(field, value);
      }
    }
    return fields;
  }

  /** Returns the fields without {@link DisguisedValues}, so that another form is not an edit. */
  static Map<String, byte[]> plainFields(Entry entry) {
    Map<String, byte[]> fields = fields(entry);
    fields.computeIfPresent(
        ROUTING,
        (_, value) ->
            Dicts.write(SerializerFormat.CBOR, DisguisedValues.plainRouting(read(value))));
    fields.computeIfPresent(
        UserFields.PASSWORD,
        (_, value) -> {
          Map<String, Object> form = read(value);
          form.computeIfPresent(
              UserFields.FORMS, (_, forms) -> DisguisedValues.plainPassword(forms));
          return Dicts.write(SerializerFormat.CBOR, form);
        });
    return fields;
  }

  /** Returns the document of an object, as {@link ObjectForms} writes it. */
  static Map<String, Object> document(Key key, Map<String, byte[]> fields) {
    if (key.type().equals(USER)) {
      return UserFields.read(fields);
    }
    Map<String, Object> form =
        EditedForm.withoutEdits(Objects.requireNonNull(fields.get(Cell.WHOLE)));
    Incarnation.remove(form);
    return form;
  }

  /** Returns the routing settings, or null without that field: in a new realm, or in a backup. */
  static @Nullable RealmSettings routing(Uri realm, Map<String, byte[]> fields) {
    byte[] routing = fields.get(ROUTING);
    return routing == null ? null : new RealmSettings(realm, RoutingDocument.read(read(routing)));
  }

  /** Returns the routing settings in the note of a past declaration, or null if it has none. */
  static @Nullable RoutingSettings notedRouting(@Nullable Entry note) {
    return note == null || !isWhole(note) || note.value().length == 0
        ? null
        : RoutingDocument.read(read(note.value()));
  }

  /** Returns whether an entry is part of a realm's definition. */
  static boolean isOfDefinition(Key key) {
    return key.type().equals(REALM)
        || key.type().equals(HISTORY)
        || key.type().equals(StoredBinding.NAME);
  }

  /** Returns the definition of a realm, with the parts that have entries of their own. */
  static RealmDefinition definition(Entry entry, View view) {
    Entry binding = view.get(StoredBinding.key(entry.key().realm()));
    Stream<Entry> histories = view.entries(entry.key().realm(), HISTORY);
    RealmDefinition definition =
        definition(entry.key(), fields(entry), binding == null ? null : binding.value());
    return definition.withHistories(
        StoredHistories.over(definition.histories(), histories.filter(EntryForms::isWhole)));
  }

  static RealmDefinition definition(
      Key key, Map<String, byte[]> fields, byte @Nullable [] binding) {
    Uri realm = Uri.of(key.realm());
    RealmSettings routing = routing(realm, fields);
    return StoredObjects.definition(
        StoredBinding.document(key, fields, binding),
        routing == null ? RealmSettings.lenient(realm) : routing);
  }

  /** Encodes declared or stored routing settings. */
  static byte[] routing(RoutingSettings settings) {
    return Dicts.write(SerializerFormat.CBOR, RoutingDocument.write(settings));
  }

  /**
   * Adds an entry's object to an update.
   *
   * @param before the previous entry, or null
   */
  static void put(RealmUpdate update, @Nullable Entry before, Entry entry) {
    put(update, entry.key(), before == null ? Map.of() : fields(before), fields(entry));
  }

  /** Adds an object to an update, given its fields. */
  static void put(
      RealmUpdate update, Key key, Map<String, byte[]> before, Map<String, byte[]> fields) {
    Uri realm = update.realm();
    Map<String, Object> form = document(key, fields);
    switch (key.type()) {
      case REALM -> update.define(definition(key, fields, null));
      case StoredBinding.NAME -> {}
      case HISTORY -> {
        // Only validates the history, which is applied with the realm's definition.
        HistorySettings _ = StoredHistories.read(Objects.requireNonNull(fields.get(Cell.WHOLE)));
      }
      case USER -> {
        User user = StoredObjects.user(realm, form);
        if (UserFields.isSamePassword(before, fields)) {
          update.restate(user);
        } else {
          update.put(user);
        }
      }
      case GROUP, ANONYMOUS_GROUP -> update.put(StoredObjects.group(form));
      case GRANT -> update.put(StoredObjects.grant(form));
      case SOURCE, COOKIE_SOURCE, LISTENER_SOURCE -> update.put(StoredObjects.source(form));
      default -> throw new IllegalArgumentException("no object of a realm: " + key);
    }
  }

  /** Adds the removal of an entry's object to an update. Realms are removed elsewhere. */
  static void remove(RealmUpdate update, Entry before) {
    Key key = before.key();
    switch (key.type()) {
      case USER -> update.removeUser(key.id());
      case GROUP, ANONYMOUS_GROUP -> update.removeGroup(key.id());
      case GRANT -> update.remove(StoredObjects.grant(read(before.value())));
      case SOURCE, COOKIE_SOURCE, LISTENER_SOURCE ->
          update.remove(StoredObjects.source(read(before.value())));
      default -> throw new IllegalArgumentException("no object in a realm: " + key);
    }
  }

  static Form of(RealmDefinition definition) {
    return form(key(definition), ObjectForms.definition(definition));
  }

  static Form of(Uri realm, User user) {
    return form(userKey(realm, user.username()), ObjectForms.user(user));
  }

  static Form of(Uri realm, Group group) {
    return form(groupKey(realm, group.name()), ObjectForms.group(group));
  }

  static Form of(Uri realm, Grant grant) {
    return form(key(realm, grant), ObjectForms.grant(FilterGrants.toStored(grant)));
  }

  static Form of(Uri realm, Source source) {
    return form(key(realm, source.place()), ObjectForms.source(source));
  }

  static Key key(RealmDefinition definition) {
    return new Key(definition.uri().text(), REALM, "");
  }

  static Key userKey(Uri realm, String username) {
    return new Key(realm.text(), USER, username);
  }

  static Key groupKey(Uri realm, String name) {
    return new Key(realm.text(), name.equals(Group.ANONYMOUS) ? ANONYMOUS_GROUP : GROUP, name);
  }

  /** Each grant is an entry of its own, so that two nodes can add and remove without a conflict. */
  static Key key(Uri realm, Grant written) {
    Grant grant = FilterGrants.toStored(written);
    String permissions = grant.permissions().stream().sorted().collect(Collectors.joining(","));
    return new Key(
        realm.text(),
        GRANT,
        grant.role() + " " + grant.effect() + " " + permissions + " " + grant.resource());
  }

  static Key key(Uri realm, Source.Place place) {
    String id = place.who() + " " + place.method() + " " + place.network();
    if (place.endpoint() != null) {
      return new Key(realm.text(), LISTENER_SOURCE, id + " " + place.endpoint());
    }
    boolean isForCookies =
        place.method() == AuthMethod.COOKIE || place.method() == AuthMethod.OIDCRP;
    return new Key(realm.text(), isForCookies ? COOKIE_SOURCE : SOURCE, id);
  }

  static Map<String, Object> read(byte[] value) {
    return Dicts.read(SerializerFormat.CBOR, value);
  }

  private static Form form(Key key, Map<String, Object> document) {
    return new Form(key, Dicts.write(SerializerFormat.CBOR, document));
  }
}
