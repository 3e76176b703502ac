package io.starling.security.durable;

import io.starling.security.document.DisguisedValues;
import io.starling.security.document.RealmDocuments;
import io.starling.security.model.PasswordRecord;
import io.starling.store.Commit;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.View;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The notes of earlier configurations, stored outside the realms so that they outlive them. {@link
 * Declarations} explains their use.
 *
 * @param own each object as this node last applied it; not replicated
 * @param edits each object's last edit on any node; {@link #GONE} if that removed it from a
 *     configuration
 */
record PastDeclarations(Map<Key, byte[]> own, Map<Key, byte[]> edits) {

  /** The value for an object that is no longer declared. */
  static final byte[] GONE = {};

  /** The type of entries that nodes do not share. */
  static final String OWN = "declared";

  private static final String EDIT = "edited";

  /**
   * The field of an edit note that marks its object as since removed. An isolated node with an
   * empty disk may have declared the object again.
   */
  static final String REMOVED = "removed";

  /**
   * Exists while a node applies its configuration for the first time, so that a restart does not
   * mistake the remaining objects for edits.
   */
  static final Key UNFINISHED = own(new Key("", "unfinished", ""));

  /** Returns a realm's notes. */
  static PastDeclarations of(View view, Uri realm) {
    return new PastDeclarations(all(view, OWN, realm), all(view, EDIT, realm));
  }

  private static Map<Key, byte[]> all(View view, String type, Uri realm) {
    Map<Key, byte[]> forms = new LinkedHashMap<>();
    view.entries("", type, realm.text() + " ")
        .filter(EntryForms::isWhole)
        .forEach(entry -> forms.put(object(entry.key()), entry.value()));
    return forms;
  }

  /** Returns whether an object differs from both this node's note and the last edit. */
  boolean isEdit(EntryForms.Form form) {
    byte[] last = own.get(form.key());
    byte[] edit = edits.get(form.key());
    return !isSame(form.value(), last)
        && !isSame(form.value(), edit)
        && !isSameButForThePassword(form.value(), edit, last);
  }

  /** Returns whether an object differs from the last edit. Passwords cannot be compared. */
  boolean differsFromLastEdit(EntryForms.Form form) {
    byte[] edit = edits.get(form.key());
    return edit != null && !isSameButForThePassword(form.value(), edit, form.value());
  }

  /** Returns whether an object equals this node's note. */
  boolean isAsBefore(EntryForms.Form form) {
    return isSame(form.value(), own.get(form.key()));
  }

  /** Equal objects can differ in the order of their maps, and in {@link DisguisedValues}. */
  private static boolean isSame(byte[] form, byte @Nullable [] other) {
    return Arrays.equals(form, other)
        || (other != null && other.length > 0 && EntryForms.read(form).equals(read(other)));
  }

  private static Map<String, Object> read(byte[] note) {
    Map<String, Object> form = DisguisedValues.plainRouting(EntryForms.read(note));
    form.computeIfPresent(UserFields.PASSWORD, (_, forms) -> DisguisedValues.plainPassword(forms));
    return form;
  }

  /**
   * Nodes that start together hash the same password differently. A password that equals this
   * node's note is therefore not an edit.
   */
  private static boolean isSameButForThePassword(
      byte[] form, byte @Nullable [] edit, byte @Nullable [] last) {
    if (edit == null || edit.length == 0 || last == null) {
      return false;
    }
    Map<String, Object> declared = EntryForms.read(form);
    Object password = declared.remove(UserFields.PASSWORD);
    Map<String, Object> edited = read(edit);
    edited.remove(UserFields.PASSWORD);
    return Objects.equals(password, read(last).get(UserFields.PASSWORD)) && declared.equals(edited);
  }

  /** Returns whether an edit took an object out of a configuration. */
  boolean isGone(Key key) {
    return Arrays.equals(GONE, edits.get(key));
  }

  /** Returns whether this node has applied a configuration before. */
  static boolean hasOwn(View view) {
    return view.entries("", OWN).findAny().isPresent();
  }

  /** Returns whether any node has noted a declaration. */
  static boolean hasEdits(View view) {
    return view.entries("", EDIT).findAny().isPresent();
  }

  /** Returns the realms of the configuration that this node last applied. */
  static Iterable<String> realms(View view) {
    TreeSet<String> realms = new TreeSet<>();
    view.entries("", OWN).forEach(entry -> realms.add(object(entry.key()).realm()));
    realms.remove(UNFINISHED.realm());
    return realms;
  }

  static Key own(Key object) {
    return beside(OWN, object);
  }

  static Key edit(Key object) {
    return beside(EDIT, object);
  }

  private static Key beside(String type, Key object) {
    return new Key("", type, object.realm() + " " + object.type() + " " + object.id());
  }

  /** Returns the object that an entry is about; the URI of a realm has no spaces. */
  private static Key object(Key beside) {
    String[] names = beside.id().split(" ", 3);
    return new Key(names[0], names[1], names[2]);
  }

  /** Returns whether an edit note marks its object as removed. */
  static boolean isRemoved(@Nullable Entry edit) {
    return edit != null && edit.fields().contains(REMOVED);
  }

  /** Returns the object that a change marks as removed, or null. */
  static @Nullable Key removed(Commit.Change change) {
    return change.key().type().equals(EDIT)
            && isRemoved(change.after())
            && !isRemoved(change.before())
        ? object(change.key())
        : null;
  }

  /** Returns the password records in a user's own or shared note. */
  static List<PasswordRecord> passwords(Store store, Key note) {
    Entry entry = store.get(note);
    return entry == null || !EntryForms.isWhole(entry) || entry.value().length == 0
        ? List.of()
        : RealmDocuments.passwords(EntryForms.read(entry.value()));
  }
}
