package io.starling.security.durable;

import io.starling.store.Cell;
import io.starling.store.Key;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A realm's key {@code binding_denials}, which is stored as an entry of its own. */
final class StoredBinding {

  /** The entry's type, and the key in the realm's form. */
  static final String NAME = "binding_denials";

  private StoredBinding() {}

  static Key key(String realm) {
    return new Key(realm, NAME, "");
  }

  /** Removes the key from a realm's form, and returns the form of the entry. */
  static Map<String, Object> takeFrom(Map<String, Object> realm) {
    Object setting = realm.remove(NAME);
    return setting == null ? Map.of() : Map.of(NAME, setting);
  }

  /** Returns a realm's document with the key, unless the entry belongs to a namesake. */
  static Map<String, Object> document(
      Key realm, Map<String, byte[]> fields, byte @Nullable [] binding) {
    Map<String, Object> form = EntryForms.document(realm, fields);
    if (binding != null
        && Objects.equals(Incarnation.of(binding), Incarnation.of(fields.get(Cell.WHOLE)))) {
      form.putAll(takeFrom(EntryForms.read(binding)));
    }
    return form;
  }
}
