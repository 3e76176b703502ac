package io.starling.kit.document;

import io.starling.administration.AdminProcedure;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@linkplain AdminProcedure#returns shapes} of a kind's standard procedures. */
public final class DocumentShapes {

  private DocumentShapes() {}

  /** Returns the name of the shape that follows from {@link DocumentKind#declaration}. */
  public static String document(DocumentKind<?> kind) {
    return stem(kind) + "Document";
  }

  /** Returns the argument of {@code load} and {@code check}. */
  public static String input(DocumentKind<?> kind) {
    return oneOrList(document(kind));
  }

  /** Returns the result of {@code load}, which is a list if its argument is a list. */
  public static String loaded(DocumentKind<?> kind) {
    return oneOrList("{" + kind.key() + ": string, warnings: string[]}");
  }

  /**
   * Returns the result of {@code status}.
   *
   * @param fields an object with the kind's own columns, which an unreadable document lacks
   */
  public static String status(DocumentKind<?> kind, String fields) {
    String realm = kind.scope() == DocumentKind.Scope.REALM_IN_DOCUMENT ? "realm: string, " : "";
    String state = kind.isPausable() ? "paused?: boolean, ...JobStatus" : "problem?: string | null";
    String common = kind.key() + ": string, " + realm + state;
    return stem(kind) + "Status {" + common + ", ..." + fields + "?}[]";
  }

  /** Returns the result of {@code get}: the document, and the fields of another object. */
  static String view(DocumentKind<?> kind, String fields) {
    return stem(kind) + "View {..." + document(kind) + ", ..." + fields + "}";
  }

  private static String oneOrList(String shape) {
    return shape + " | " + shape + "[]";
  }

  private static String stem(DocumentKind<?> kind) {
    return Stream.of(kind.name().split("_"))
        .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
        .collect(Collectors.joining());
  }
}
