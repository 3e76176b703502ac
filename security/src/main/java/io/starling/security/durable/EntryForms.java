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
 * What the objects of a realm are in the store: one entry each, named by what makes it this one and
 * no other, with its document in CBOR. Users and realms have several fields, since two nodes may
 * change different things of them at once.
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

  /** The field of a realm that has what the router has to know of it. */
  static final String ROUTING = "routing";

  /** An entry to be. */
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

  /** Returns whether this is the name of an object of a realm. */
  static boolean isObject(Key key) {
    return OBJECTS.contains(key.type()) && !key.realm().isEmpty();
  }

  /**
   * Returns whether an entry is all there: single fields may have come from another node before it.
   */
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

  /** Returns how a realm routes, or null without that field: in a new realm, or in a backup. */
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

  /** Returns whether an entry says what a realm itself is. */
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

  /** Returns what a realm is declared or stored to route like. */
  static byte[] routing(RoutingSettings settings) {
    return Dicts.write(SerializerFormat.CBOR, RoutingDocument.write(settings));
  }

  /**
   * Lets an update put what an entry is.
   *
   * @param before what it was; null when it was not there
   */
  static void put(RealmUpdate update, @Nullable Entry before, Entry entry) {
    put(update, entry.key(), before == null ? Map.of() : fields(before), fields(entry));
  }

  /** The same, where entries are what their fields are. */
  static void put(
      RealmUpdate update, Key key, Map<String, byte[]> before, Map<String, byte[]> fields) {
    Uri realm = update.realm();
    Map<String, Object> form = document(key, fields);
    switch (key.type()) {
      case REALM -> update.define(definition(key, fields, null));
      case StoredBinding.NAME -> {}
      case HISTORY -> {
        // Belongs to what is said of the realm, but has to be one that can be read.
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

  /** Lets an update remove what an entry was; a realm goes as a whole. */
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
