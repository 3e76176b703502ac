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
 * A user as the fields of an entry. What two nodes change of it at once goes together, as long as
 * it is not the same field: another alias here and another password there. Each group and key is a
 * field, and so is whether the user is disabled.
 *
 * <p>All fields name the number of the user ({@link Incarnation}): when two nodes make one of the
 * same name, the password of the one does not go to the other.
 */
final class UserFields {

  static final String PASSWORD = "password";
  static final String DISABLED = "disabled";
  static final String GROUPS = "groups/";
  static final String KEYS = "keys/";

  /** The same as long as the password is, whatever its stored forms are. */
  private static final String SET = "set";

  static final String FORMS = "forms";

  private UserFields() {}

  /**
   * Writes a user.
   *
   * @param before the fields until now; empty for a new user
   * @param made the number of the user
   * @param isRestated whether the password is the same as before, in other stored forms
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
    // As it would be read: numbers are of other types there.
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
            return; // Of another user, who had the same name.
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

  /** Returns whether two writes of a user are of the same password. */
  static boolean isSamePassword(Map<String, byte[]> before, Map<String, byte[]> after) {
    byte[] first = before.get(PASSWORD);
    byte[] last = after.get(PASSWORD);
    return first != null
        && last != null
        && Objects.equals(EntryForms.read(first).get(SET), EntryForms.read(last).get(SET));
  }
}
