package io.starling.security.durable;

import io.starling.security.document.ObjectForms;
import io.starling.security.model.User;
import io.starling.store.Cell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Splits a user into the fields of an entry. Concurrent changes of different fields merge, such as
 * a new alias on one node and a new password on another. Each group, each key and the disabled flag
 * is a field.
 *
 * <p>Every field carries the user's {@link Incarnation}, so two users that were created with the
 * same name on different nodes never share a password.
 */
final class UserFields {

  static final String PASSWORD = "password";
  static final String DISABLED = "disabled";
  static final String GROUPS = "groups/";
  static final String KEYS = "keys/";

  /** A random id that changes with the password, but not with its records. */
  private static final String SET = "set";

  static final String FORMS = "forms";

  private UserFields() {}

  /**
   * Encodes a user.
   *
   * @param before the current fields; empty for a new user
   * @param made the user's incarnation
   * @param isRestated whether any new password records are for the same password
   */
  static Map<String, byte[]> write(
      User user, Map<String, byte[]> before, long made, boolean isRestated) {
    Map<String, Object> form = ObjectForms.user(user);
    Object forms = form.remove(PASSWORD);
    form.keySet().removeAll(List.of("groups", "authorized_keys", "enabled"));
    Map<String, byte[]> fields = new LinkedHashMap<>();
    fields.put(Cell.WHOLE, Incarnation.write(form, made));
    byte[] plain = Incarnation.write(Map.of(), made);
    if (forms != null) {
      fields.put(PASSWORD, password(forms, made, before.get(PASSWORD), isRestated));
    }
    user.groups().forEach(group -> fields.put(GROUPS + group, plain));
    user.authorizedKeys().forEach(key -> fields.put(KEYS + key, plain));
    if (!user.enabled()) {
      fields.put(DISABLED, plain);
    }
    return fields;
  }

  private static byte[] password(
      Object forms, long made, byte @Nullable [] before, boolean isRestated) {
    Map<String, Object> last = before == null ? Map.of() : EntryForms.read(before);
    // Round-trip the records, because decoding changes the types of numbers.
    Object stored = EntryForms.read(Incarnation.write(Map.of(FORMS, forms), made)).get(FORMS);
    boolean isSame = isRestated || Objects.equals(stored, last.get(FORMS));
    Object set = last.get(SET);
    return Incarnation.write(
        Map.of(
            SET,
            isSame && set != null ? set : ThreadLocalRandom.current().nextLong(),
            FORMS,
            forms),
        made);
  }

  /** Returns the document of a user who has a field {@link Cell#WHOLE}. */
  static Map<String, Object> read(Map<String, byte[]> fields) {
    Map<String, Object> form =
        EditedForm.withoutEdits(Objects.requireNonNull(fields.get(Cell.WHOLE)));
    Long made = Incarnation.of(form);
    if (made == null) {
      return form;
    }
    Incarnation.remove(form);
    List<String> groups = new ArrayList<>();
    List<String> keys = new ArrayList<>();
    fields.forEach(
        (field, bytes) -> {
          Map<String, Object> value = field.equals(Cell.WHOLE) ? Map.of() : EntryForms.read(bytes);
          if (!made.equals(Incarnation.of(value))) {
            return; // It belongs to another user of the same name.
          }
          if (field.startsWith(GROUPS)) {
            groups.add(field.substring(GROUPS.length()));
          } else if (field.startsWith(KEYS)) {
            keys.add(field.substring(KEYS.length()));
          } else if (field.equals(PASSWORD)) {
            form.put(PASSWORD, Objects.requireNonNull(value.get(FORMS)));
          } else if (field.equals(DISABLED)) {
            form.put("enabled", false);
          }
        });
    form.put("groups", groups);
    form.put("authorized_keys", keys);
    return form;
  }

  /** Returns whether two versions of a user have the same password. */
  static boolean isSamePassword(Map<String, byte[]> before, Map<String, byte[]> after) {
    byte[] first = before.get(PASSWORD);
    byte[] last = after.get(PASSWORD);
    return first != null
        && last != null
        && Objects.equals(EntryForms.read(first).get(SET), EntryForms.read(last).get(SET));
  }
}
