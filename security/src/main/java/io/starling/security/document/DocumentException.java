package io.starling.security.document;

import java.util.List;
import java.util.stream.Collectors;

/** A document is invalid. The exception lists all of its errors. */
public final class DocumentException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient List<DocumentProblem> problems;

  DocumentException(List<DocumentProblem> problems) {
    super(problems.stream().map(DocumentProblem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** Returns the errors in document order. */
  public List<DocumentProblem> problems() {
    return problems;
  }
}
