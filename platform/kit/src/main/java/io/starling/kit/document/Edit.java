package io.starling.kit.document;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A planned change of one document. {@link DocumentHandler#prepare} completes it, and reports its
 * consequences.
 *
 * <p>Threads: belongs to the thread that makes the change.
 */
public final class Edit<T> {

  /** What an administrator has asked for. */
  public enum Action {
    /** Creates or replaces the document. */
    LOAD,
    PAUSE,
    RESUME,
    DELETE
  }

  record Discard(String description, Runnable count) {}

  final List<String> warnings = new ArrayList<>();
  private final List<String> dependents = new ArrayList<>();
  final List<Discard> discards = new ArrayList<>();

  /** Whether the edit follows from the document's removal from the configuration. */
  boolean isRemoval;

  private final DocumentBasis<T> basis;
  private final Action action;
  private final DocumentEditor.Request request;
  private final @Nullable Document<T> before;
  private Document<T> document;

  Edit(
      DocumentBasis<T> basis,
      Action action,
      DocumentEditor.Request request,
      @Nullable Document<T> before,
      Document<T> document) {
    this.basis = basis;
    this.action = action;
    this.request = request;
    this.before = before;
    this.document = document;
  }

  /** Returns the documents of all realms that will exist after the edits of one operation. */
  public static <T> List<Document<T>> result(List<Edit<T>> edits) {
    return after(edits, edits.getFirst().existing());
  }

  /** Like {@link #result(List)}, for one realm. */
  public static <T> List<Document<T>> resultIn(Uri realm, List<Edit<T>> edits) {
    return after(edits, edits.getFirst().basis.in(realm)).stream()
        .filter(document -> document.realm().equals(realm))
        .toList();
  }

  private static <T> List<Document<T>> after(List<Edit<T>> edits, Collection<Document<T>> stored) {
    Map<DocumentId, Document<T>> all = new LinkedHashMap<>();
    stored.forEach(document -> all.put(DocumentId.of(document), document));
    for (Edit<T> edit : edits) {
      all.compute(
          DocumentId.of(edit.document),
          (_, _) -> edit.action == Action.DELETE ? null : edit.document);
    }
    return List.copyOf(all.values());
  }

  /**
   * Returns whether the edit is only examined, for {@code diff} or before {@code apply} changes
   * anything. Its realm and histories may not exist yet.
   */
  public boolean isPreview() {
    return basis.realms() != null;
  }

  /** Returns the realms that the edit finds. In a preview, they include the file's changes. */
  public SecurityDirectory realms(SecurityDirectory present) {
    return Objects.requireNonNullElse(basis.realms(), present);
  }

  /** Like {@link #realms}, for the documents of the edit's kind. */
  public Collection<Document<T>> existing() {
    return Collections.unmodifiableCollection(basis.documents().values());
  }

  public Action action() {
    return action;
  }

  /**
   * Returns the call; null for a file of the configuration. The realm to use is that of {@link
   * #document}, because {@code apply} calls from the master realm.
   */
  public @Nullable AdminCall call() {
    return request.call();
  }

  /** Returns the requester and the options. */
  public DocumentEditor.Request request() {
    return request;
  }

  /** Returns the stored document; null if the document is new. */
  public @Nullable Document<T> before() {
    return before;
  }

  /** Returns the document that will be stored, or deleted. */
  public Document<T> document() {
    return document;
  }

  /** Replaces the document that will be stored, for example to add a start position. */
  public void store(Document<T> completed) {
    document = completed;
  }

  /** Adds a warning to the response. */
  public void warn(String warning) {
    warnings.add(warning);
  }

  /** Names something that the edit would break. The edit is refused unless it is forced. */
  public void breaks(String dependent) {
    dependents.add(dependent);
  }

  /**
   * Reports data that the edit would discard. The edit is refused unless it is forced.
   *
   * @param description says how much, such as "12 waiting events of com.shop.orders"
   * @param count counts the loss with {@code Losses.countAtCommit}; runs inside the change that
   *     stores a forced edit
   */
  public void discards(String description, Runnable count) {
    discards.add(new Discard(description, count));
  }

  /** Returns the refusal that applies unless the edit is forced; null if there is none. */
  @Nullable AdminException objection() {
    List<String> effects = new ArrayList<>();
    if (!discards.isEmpty()) {
      effects.add(
          "discard " + String.join("; ", discards.stream().map(Discard::description).toList()));
    }
    if (!dependents.isEmpty()) {
      effects.add("break " + String.join(", ", dependents));
    }
    return effects.isEmpty()
        ? null
        : AdminException.unforced(
            (action == Action.DELETE ? "this deletion would " : "this edit would ")
                + String.join(", and ", effects));
  }
}
