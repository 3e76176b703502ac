package io.starling.contracts.model;

import io.starling.wamp.uri.UriEscapes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A topic URI in which {@code {name}} stands for one component, such as {@code
 * shop.orders.{customer}}.
 */
public record TopicTemplate(String text) {

  /** Returns the template that is written like this. */
  public static TopicTemplate of(String text) {
    return new TopicTemplate(text);
  }

  /** Returns whether a component is a parameter. */
  public static boolean isParameter(String component) {
    return component.startsWith("{") && component.endsWith("}");
  }

  private static String nameOf(String parameter) {
    return parameter.substring(1, parameter.length() - 1);
  }

  /**
   * Splits the URI at its dots. The parts are not kept, because they take many times its memory.
   */
  public List<String> components() {
    return List.of(text.split("\\.", -1));
  }

  /** Returns the names of the parameters, in order. */
  public List<String> parameters() {
    return components().stream()
        .filter(TopicTemplate::isParameter)
        .map(TopicTemplate::nameOf)
        .toList();
  }

  /** Returns the URI for a wildcard subscription to all matching topics. */
  public String wildcard() {
    if (text.indexOf('{') < 0) {
      return text;
    }
    return components().stream()
        .map(part -> isParameter(part) ? "" : part)
        .collect(Collectors.joining("."));
  }

  /** Returns the URI with a value for each parameter, escaped as the clients do. */
  public String filled(UnaryOperator<String> valueByName) {
    List<String> parts = new ArrayList<>(components());
    for (int i = 0; i < parts.size(); i++) {
      if (isParameter(parts.get(i))) {
        parts.set(i, UriEscapes.escape(valueByName.apply(nameOf(parts.get(i))), i));
      }
    }
    return String.join(".", parts);
  }

  /** Returns the parameters' unescaped values in a topic that matches this template. */
  public Map<String, String> valuesIn(String topic) {
    List<String> parts = of(topic).components();
    List<String> components = components();
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < components.size(); i++) {
      if (isParameter(components.get(i))) {
        String unescaped = UriEscapes.unescape(parts.get(i), i);
        values.put(nameOf(components.get(i)), unescaped == null ? parts.get(i) : unescaped);
      }
    }
    return values;
  }

  /** Returns whether a topic can match both templates. */
  public boolean overlaps(TopicTemplate other) {
    int own = 0;
    int theirs = 0;
    while (own <= text.length() && theirs <= other.text.length()) {
      String left = componentAt(own);
      String right = other.componentAt(theirs);
      if (!isParameter(left) && !isParameter(right) && !left.equals(right)) {
        return false;
      }
      own += left.length() + 1;
      theirs += right.length() + 1;
    }
    return own > text.length() && theirs > other.text.length();
  }

  private String componentAt(int start) {
    int dot = text.indexOf('.', start);
    return text.substring(start, dot < 0 ? text.length() : dot);
  }

  @Override
  public String toString() {
    return text();
  }
}
