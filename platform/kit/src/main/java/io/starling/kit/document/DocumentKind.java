package io.starling.kit.document;

import io.starling.documents.DocumentText;
import io.starling.documents.Packed;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a kind of document: its names, its parser and its stored form. It needs no
 * running node, so commands use it to check files. A new kind implements the abstract methods; most
 * defaults exist to be overridden by kinds whose names or stored form differ from the usual.
 *
 * <p>To let realms in the node's configuration list these documents, annotate the class with a
 * {@link io.starling.settings.Key} whose name is the {@link #section}.
 *
 * @param <T> a parsed document; immutable
 */
public interface DocumentKind<T> {

  /** Who administers the documents, and which realm stores them. */
  enum Scope {
    /** The master realm administers and stores them. */
    CLUSTER,
    /** Each belongs to the realm that the call is about. */
    REALM,
    /** Each names {@linkplain #realm its realm}. The master realm lists those of all realms. */
    REALM_IN_DOCUMENT
  }

  /** Returns the word in {@code starling NAME load} and {@code starling.NAME.load}. */
  String name();

  /** Returns who administers the documents. */
  Scope scope();

  /**
   * Returns the record that declares the keys. The standard spelling, redaction and the JSON Schema
   * follow from it.
   */
  Class<? extends Record> declaration();

  /**
   * Parses and validates one document. It must not block.
   *
   * @return null after reporting an error to {@link Reading#findings}
   * @throws IllegalArgumentException as another way to report an error. A message that starts with
   *     {@code KEY: } gets the line of that key
   */
  @Nullable T parse(Map<String, @Nullable Object> document, Reading reading);

  /** Returns a document's id, usually the value of its {@link #key}. */
  String id(T content);

  /** Returns the document in a form that {@link #parse} accepts, with any inline secrets. */
  Map<String, @Nullable Object> write(T content);

  /** Returns valid documents as text, for the contract test and the console. */
  List<String> examples();

  // ---------------------------------------------------------------------------- names

  /** Returns the {@link #name} as a command. Commands join words with dashes. */
  default String command() {
    return name().replace('_', '-');
  }

  /** Returns what one document is called in messages. */
  default String noun() {
    return name();
  }

  /** Returns the key that holds a document's id. */
  default String key() {
    return "name";
  }

  /** Returns the name of the argument of {@code load} and {@code check}. */
  default String argument() {
    return name();
  }

  /** Returns the key of the list of these documents in an exported realm. */
  default String section() {
    return name() + "s";
  }

  /** Returns the HTTP path of the collection. */
  default String path() {
    return (scope() == Scope.REALM ? "/realms/{realm}/" : "/") + section();
  }

  /** Returns the code of the error for an unknown id. */
  default String missingError() {
    return "no_such_" + name();
  }

  /** Returns Bondy's names for the procedures, by verb such as {@code load}. */
  default Map<String, String> bondyNames() {
    return Map.of();
  }

  /** Returns the keys that {@code list} shows as columns. The first names the document. */
  default List<String> columns() {
    return List.of(key());
  }

  /** Returns whether the kind has {@code pause} and {@code resume}. */
  default boolean isPausable() {
    return true;
  }

  // ---------------------------------------------------------------------------- reading, showing

  /**
   * Parses source text into one document or a list. A kind with its own syntax, such as a GraphQL
   * schema, wraps the text in an object here.
   */
  default @Nullable Object read(String text) {
    return DocumentText.read(text, declaration());
  }

  /** Returns the keys that {@link DocumentHandler#view} adds. They are ignored when loading. */
  default Set<String> statusKeys() {
    return Set.of();
  }

  /**
   * Returns a document that is about to be loaded, with the values that follow from its realm.
   *
   * @param home the realm that it is defined in or loaded by; null if it could be for any realm
   */
  default Map<?, ?> inRealm(Map<?, ?> document, @Nullable Uri home) {
    return home == null ? document : RealmPlaceholder.filled(declaration(), document, home.text());
  }

  /** Returns the realm of a document, for {@link Scope#REALM_IN_DOCUMENT}. */
  default Uri realm(T content, Uri addressed) {
    return addressed;
  }

  /** Returns the procedures that a document calls, so that deleting one can name the document. */
  default Set<Uri> calledProcedures(T content) {
    return Set.of();
  }

  /**
   * Finds the documents of a file that cannot exist together with an earlier one, without a node.
   *
   * @param documents can belong to different realms
   * @return the reason for each
   * @see DocumentClaims
   */
  default Map<DocumentId, String> conflicts(List<Document<T>> documents) {
    return Map.of();
  }

  /** Returns the ids that a name in a call can stand for. */
  default List<String> ids(String name) {
    return List.of(name);
  }

  /** Returns the name by which calls refer to the document with an id. */
  default String nameOf(String id) {
    return id;
  }

  /** Returns whether the master realm's observers can list the redacted documents. */
  default boolean isObservable() {
    return true;
  }

  /** Returns whether clients can read the whole document, so that it need not be redacted. */
  default boolean isPublic() {
    return false;
  }

  // ---------------------------------------------------------------------------- storage

  /**
   * Returns whether a node may disable a stored document that does not fit in its memory. Allow
   * that only if running without the document neither loses data nor widens access.
   */
  default boolean canBeDisabled() {
    return false;
  }

  /** Returns the type of the store's entries. */
  default String storeType() {
    return name();
  }

  /** Returns strings that are stored and backed up with a document, but are not exported. */
  default Map<String, String> state(T content) {
    return Map.of();
  }

  /** Adds the {@link #state} that was stored to a parsed document. */
  default T withState(T content, Map<String, String> state) {
    return content;
  }

  /** Returns the value of a document's store entry. */
  default String encode(Document<T> document) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("document", write(document.content()));
    value.put("paused", document.isPaused());
    Map<String, String> state = state(document.content());
    if (!state.isEmpty()) {
      value.put("state", new TreeMap<>(state));
    }
    return Packed.write(value);
  }

  /**
   * Reads what {@link #encode} has written, on any node and in any release.
   *
   * @throws IllegalArgumentException if this node cannot use the document
   */
  default Document<T> decode(String id, String value, Reading reading) {
    Map<?, ?> stored =
        Packed.read(value, reading.memoryMax()) instanceof Map<?, ?> map ? map : Map.of();
    Map<String, String> state = new HashMap<>();
    if (stored.get("state") instanceof Map<?, ?> saved) {
      saved.forEach((key, text) -> state.put(String.valueOf(key), String.valueOf(text)));
    }
    return new Document<>(
        reading.realm(),
        id,
        withState(reading.parse(this, stored.get("document")), state),
        Boolean.TRUE.equals(stored.get("paused")));
  }

  /**
   * Validates source text without a node, with the parser that {@code load} uses.
   *
   * @return warnings
   * @throws IllegalArgumentException with all errors
   */
  default List<String> check(String text) {
    return ParsedDocuments.offline(this, text).warnings();
  }
}
