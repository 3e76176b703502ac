package io.starling.security.document;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A document is invalid. The exception lists all of its errors. */
public final class DocumentException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient List<DocumentProblem> problems;

  DocumentException(List<DocumentProblem> problems) {
    super(problems.stream().map(DocumentProblem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /**
   * Reads an object that a form or a command's options have filled. Its errors have {@linkplain
   * DocumentProblem#shortenedFor short paths}, because there is no file to find them in.
   */
  public static <T> T withShortPaths(Map<String, ?> object, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (DocumentException wrong) {
      throw new DocumentException(
          wrong.problems.stream().map(problem -> problem.shortenedFor(object)).toList());
    }
  }

  /** Returns the errors in document order. */
  public List<DocumentProblem> problems() {
    return problems;
  }
}
