package io.starling.node.openapi;

import io.starling.node.openapi.Shape.Field;
import io.starling.node.openapi.Shape.Plain;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the text of one {@link Shape}. */
final class ShapeParser {

  private static final Pattern TOKEN = Pattern.compile("\\w+|\\.\\.\\.|\\[]|\\S");

  private final String text;
  private final Deque<String> tokens = new ArrayDeque<>();
  private final BiConsumer<String, Shape> definitions;

  private ShapeParser(String text, BiConsumer<String, Shape> definitions) {
    this.text = text;
    this.definitions = definitions;
    TOKEN.matcher(text).results().map(MatchResult::group).forEach(tokens::add);
  }

  /**
   * Parses a shape.
   *
   * @param definitions receives each object that has a name
   * @throws IllegalArgumentException if the text is malformed
   */
  static Shape parse(String text, BiConsumer<String, Shape> definitions) {
    ShapeParser parser = new ShapeParser(text, definitions);
    Shape shape = parser.union();
    if (!parser.tokens.isEmpty()) {
      throw parser.expected("the end");
    }
    return shape;
  }

  private Shape union() {
    Shape shape = single();
    while (skip("[]")) {
      shape = new Shape.ListOf(shape);
    }
    return skip("|") ? shape.or(union()) : shape;
  }

  private Shape single() {
    if (skip("{")) {
      return fields();
    }
    String word = word();
    return switch (word) {
      case "any" -> Plain.ANY;
      case "null" -> Plain.NULL;
      case "string" -> Plain.STRING;
      case "boolean" -> Plain.BOOLEAN;
      case "instant" -> Plain.INSTANT;
      case "integer" -> Plain.INTEGER;
      case "number" -> Plain.NUMBER;
      default -> {
        if (skip("{")) {
          definitions.accept(word, fields());
        }
        yield new Shape.Reference(word);
      }
    };
  }

  private Shape fields() {
    List<Shape.Member> members = new ArrayList<>();
    while (!skip("}")) {
      if (!members.isEmpty()) {
        require(",");
      }
      members.add(skip("...") ? new Shape.Spread(single(), skip("?")) : field());
    }
    return new Shape.Fields(members);
  }

  private Field field() {
    String name = skip(Field.OTHERS) ? Field.OTHERS : word();
    boolean isOptional = skip("?");
    require(":");
    return new Field(name, union(), isOptional);
  }

  private String word() {
    if (tokens.isEmpty() || !Character.isLetter(tokens.getFirst().charAt(0))) {
      throw expected("a name");
    }
    return tokens.removeFirst();
  }

  private boolean skip(String token) {
    boolean isNext = token.equals(tokens.peekFirst());
    if (isNext) {
      tokens.removeFirst();
    }
    return isNext;
  }

  private void require(String token) {
    if (!skip(token)) {
      throw expected("'" + token + "'");
    }
  }

  private IllegalArgumentException expected(String wanted) {
    String found = tokens.isEmpty() ? "the end" : "'" + tokens.getFirst() + "'";
    return new IllegalArgumentException("expected " + wanted + ", found " + found + " in " + text);
  }
}
