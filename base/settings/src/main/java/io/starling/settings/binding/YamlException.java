package io.starling.settings.binding;

import io.starling.settings.OddCharacter;
import io.starling.settings.SyntaxError;
import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** A YAML text is malformed or too large. The message is for its author. */
public final class YamlException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int line;
  private final int column;

  /** The lines, from 0, in which quotes around the value might help. */
  final transient List<Integer> suspects;

  /** Reports a problem with a node. */
  public YamlException(String problem, YamlNode node) {
    this(problem, node, List.of());
  }

  YamlException(String problem, YamlNode node, List<Integer> suspects) {
    super(problem);
    this.line = node.line();
    this.column = node.column();
    this.suspects = suspects;
  }

  YamlException(YamlEngineException cause) {
    super(explain(cause), cause);
    List<Mark> marks = new ArrayList<>();
    if (cause instanceof MarkedYamlEngineException marked) {
      marked.getProblemMark().ifPresent(marks::add);
      marked.getContextMark().ifPresent(marks::add);
    }
    this.line = marks.isEmpty() ? 1 : marks.getFirst().getLine() + 1;
    this.column = marks.isEmpty() ? 1 : marks.getFirst().getColumn() + 1;
    this.suspects = marks.stream().map(Mark::getLine).distinct().toList();
  }

  private static String explain(YamlEngineException cause) {
    return switch (cause) {
      case MarkedYamlEngineException marked -> SyntaxError.explain(marked.getProblem());
      // The parser knows no line for this error.
      case ReaderException invalid ->
          "control characters are not allowed, and character "
              + (invalid.getPosition() + 1)
              + " of the text is "
              + OddCharacter.code(invalid.getCodePoint());
      default -> SyntaxError.explain(String.valueOf(cause.getMessage()));
    };
  }

  /** Returns the line, from 1. */
  public int line() {
    return line;
  }

  /** Returns the column, from 1. */
  public int column() {
    return column;
  }
}
