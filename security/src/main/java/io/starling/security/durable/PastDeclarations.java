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
 * What is remembered of configurations, beside the realms, so that it outlives them: how this
 * node's had an object when it was laid last, and how the last edit had it, whichever node laid
 * that. {@link Declarations} says what follows from it.
 *
 * @param own by this node's configuration; it is not shared
 * @param edits by the last edits; {@link #GONE} where one took the object out of a configuration
 */
record PastDeclarations(Map<Key, byte[]> own, Map<Key, byte[]> edits) {

  /** What an object is that is declared no more. */
  static final byte[] GONE = {};

  /** The type of entries that nodes do not share. */
  static final String OWN = "declared";

  private static final String EDIT = "edited";

  /**
   * The field of an edit that says that the object was removed since. A node that was alone with an
   * empty disk may have declared it anew.
   */
  static final String REMOVED = "removed";

  /**
   * Is there while a node lays its configuration for the first time. If it ends meanwhile, it does
   * not take the rest for edits when it starts again.
   */
  static final Key UNFINISHED = own(new Key("", "unfinished", ""));

  /** Returns what is remembered of a realm. */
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

  /**
   * Returns whether an object is written otherwise than here at last, and than by the last edit.
   */
  boolean isEdit(EntryForms.Form form) {
    byte[] last = own.get(form.key());
    byte[] edit = edits.get(form.key());
    return !isSame(form.value(), last)
        && !isSame(form.value(), edit)
        && !isSameButForThePassword(form.value(), edit, last);
  }

  /** Returns whether the last edit had an object otherwise. Passwords cannot be compared. */
  boolean differsFromLastEdit(EntryForms.Form form) {
    byte[] edit = edits.get(form.key());
    return edit != null && !isSameButForThePassword(form.value(), edit, form.value());
  }

  /** Returns whether an object is written here as it was. */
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
   * Nodes that start together make different stored forms of the same password: one that is as it
   * was here at last is no part of an edit.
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

  /** Returns whether the configuration of this node was laid before. */
  static boolean hasOwn(View view) {
    return view.entries("", OWN).findAny().isPresent();
  }

  /** Returns whether any node has noted a declaration. */
  static boolean hasEdits(View view) {
    return view.entries("", EDIT).findAny().isPresent();
  }

  /** Returns the realms that this node's configuration had when it was laid last. */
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

  /** Returns whether an edit says that its object was removed since. */
  static boolean isRemoved(@Nullable Entry edit) {
    return edit != null && edit.fields().contains(REMOVED);
  }

  /** Returns the object that a change says was removed; null when it says something else. */
  static @Nullable Key removed(Commit.Change change) {
    return change.key().type().equals(EDIT)
            && isRemoved(change.after())
            && !isRemoved(change.before())
        ? object(change.key())
        : null;
  }

  /**
   * Returns the stored forms of the password that a user was declared with last, here or anywhere.
   */
  static List<PasswordRecord> passwords(Store store, Key note) {
    Entry entry = store.get(note);
    return entry == null || !EntryForms.isWhole(entry) || entry.value().length == 0
        ? List.of()
        : RealmDocuments.passwords(EntryForms.read(entry.value()));
  }
}
