package io.starling.documents.expression;

import io.starling.documents.expression.Expression.Below;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Elements;
import io.starling.documents.expression.Expression.Members;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Pipe;
import io.starling.documents.expression.Expression.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the values of a JSON document into expressions. The document's own definitions are
 * inlined, so only paths into the context are resolved at run time:
 *
 * <pre>{@code
 * Compiler compiler = new Compiler(Map.of("variables", variables), path -> null, faults, memory);
 * compiler.compile("{{variables.greeting}}", "/body").valueIn(Map.of());
 * }</pre>
 *
 * <p>An error is reported with its JSON pointer, and compilation continues.
 */
public final class Compiler {

  /** Bounds the exponential growth of variables that refer to each other several times. */
  private static final int NODES_MAX = 1_000_000;

  /** Bounds their nesting, to prevent a stack overflow. */
  private static final int DEPTH_MAX = 200;

  private static final int POINTER_LENGTH_MAX = 1024;

  /** Receives compilation errors. */
  @FunctionalInterface
  public interface Faults {

    /** Reports an error at a JSON pointer. */
    void add(String pointer, String text);
  }

  /** Validates paths into the run-time context. */
  @FunctionalInterface
  public interface Outside {

    /** Returns why a path can never have a value, or null if it can. */
    @Nullable String fault(List<String> names);
  }

  /**
   * A value that expressions can name.
   *
   * @param value as written in the document
   * @param pointer its JSON pointer
   */
  public record Definition(@Nullable Object value, String pointer) {}

  private record Compiled(Expression expression, int nodes, int height) {}

  private final Map<String, Map<String, Definition>> definitions;
  private final Outside outside;
  private final Faults faults;

  /** An empty context, for evaluating constant expressions. */
  private final Context nowhere;

  private final IdentityHashMap<Definition, Compiled> compiled = new IdentityHashMap<>();
  private final Set<Definition> open = Collections.newSetFromMap(new IdentityHashMap<>());
  private Consumer<Definition> onReference = _ -> {};
  private int nodes;
  private int depth;

  /** The largest depth so far. */
  private int deepest;

  /**
   * Creates a compiler.
   *
   * @param definitions the document's definitions, by the first two names of a path
   * @param outside validates all other paths
   * @param memory is charged for the whole compiled document, as in {@link Context}, because a few
   *     variables can expand to long strings
   */
  public Compiler(
      Map<String, Map<String, Definition>> definitions,
      Outside outside,
      Faults faults,
      LongConsumer memory) {
    this.definitions = definitions;
    this.outside = outside;
    this.faults = faults;
    this.nowhere = new Context(Map.of(), memory);
  }

  /** Sets a listener for each definition that an expression refers to by its name. */
  public void onReference(Consumer<Definition> listener) {
    onReference = listener;
  }

  /** Compiles a definition, so that its errors are reported even if it is unused. */
  public void check(Definition definition) {
    nodes = 0;
    try {
      expressionOf(definition);
    } catch (ExpressionException tooLarge) {
      faults.add(definition.pointer, tooLarge.text());
    }
  }

  /** Compiles a value. An invalid part evaluates to null. */
  public Expression compile(@Nullable Object value, String pointer) {
    nodes = 0;
    try {
      return part(value, pointer);
    } catch (ExpressionException tooLarge) {
      faults.add(pointer, tooLarge.text());
      return new Constant(null);
    }
  }

  private Expression part(@Nullable Object value, String pointer) {
    nowhere.take(Sizes.MEMBER);
    grow(1, 1);
    depth++;
    try {
      return switch (value) {
        case String text -> text(text, pointer);
        case Map<?, ?> map -> members(map, pointer);
        case List<?> list -> elements(list, pointer);
        case null, default -> new Constant(value);
      };
    } finally {
      depth--;
    }
  }

  private Expression text(String text, String pointer) {
    try {
      return folded(Parser.parse(text, this::at));
    } catch (ExpressionException fault) {
      faults.add(pointer, fault.text());
      return new Constant(null);
    }
  }

  private Expression members(Map<?, ?> map, String pointer) {
    Map<String, Expression> members = LinkedHashMap.newLinkedHashMap(map.size());
    map.forEach(
        (key, member) -> {
          String name = String.valueOf(key);
          members.put(name, part(member, pointer(pointer, name)));
        });
    return new Members(members);
  }

  private Expression elements(List<?> list, String pointer) {
    List<Expression> elements = new ArrayList<>();
    for (Object element : list) {
      elements.add(part(element, pointer(pointer, String.valueOf(elements.size()))));
    }
    return new Elements(elements);
  }

  /**
   * Returns the pointer of a member (RFC 6901). A very long pointer also stands for everything
   * below it, because otherwise one long key would be copied for each of its many members.
   */
  public static String pointer(String parent, String name) {
    if (parent.length() > POINTER_LENGTH_MAX) {
      return parent;
    }
    return parent + "/" + name.replace("~", "~0").replace("/", "~1");
  }

  /** Folds an expression that needs no context into its value. */
  private Expression folded(Expression expression) {
    boolean needsNothing =
        switch (expression) {
          case Pipe pipe ->
              isKnown(pipe.source())
                  && pipe.steps().stream()
                      .allMatch(
                          step ->
                              step.function() != Function.RANDOM
                                  && step.arguments().stream().allMatch(this::isKnown));
          case Text text -> text.parts().stream().allMatch(this::isKnown);
          default -> false;
        };
    return needsNothing ? asExpression(expression.valueIn(nowhere)) : expression;
  }

  private boolean isKnown(Expression expression) {
    nowhere.take(Sizes.ELEMENT);
    return switch (expression) {
      case Constant _ -> true;
      case Members members -> members.members().values().stream().allMatch(this::isKnown);
      case Elements elements -> elements.elements().stream().allMatch(this::isKnown);
      default -> false;
    };
  }

  /** Turns all parts that need no context into constants. Paths cannot reach into those. */
  public Expression settled(Expression expression) {
    return switch (expression) {
      case Members object -> {
        nowhere.take(Sizes.object(object.members().size()));
        Map<String, Expression> settled = LinkedHashMap.newLinkedHashMap(object.members().size());
        object.members().forEach((name, member) -> settled.put(name, settled(member)));
        yield settled(new Members(settled), settled.values());
      }
      case Elements list -> {
        nowhere.take(Sizes.list(list.elements().size()));
        List<Expression> settled = list.elements().stream().map(this::settled).toList();
        yield settled(new Elements(settled), settled);
      }
      default -> expression;
    };
  }

  private Expression settled(Expression expression, Collection<Expression> parts) {
    return parts.stream().allMatch(Expression::isConstant)
        ? new Constant(expression.valueIn(nowhere))
        : expression;
  }

  /** Converts a value so that paths can still reach its members. */
  private Expression asExpression(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      return new Constant(value);
    }
    nowhere.take(Sizes.object(map.size()));
    Map<String, Expression> members = new LinkedHashMap<>();
    map.forEach((key, member) -> members.put(String.valueOf(key), asExpression(member)));
    return new Members(members);
  }

  // ---------------------------------------------------------------------------- paths

  private Expression at(List<String> names) {
    Map<String, Definition> group = definitions.get(names.getFirst());
    if (group == null) {
      String fault = outside.fault(names);
      if (fault != null) {
        throw new ExpressionException(fault);
      }
      return new Path(names);
    }
    if (names.size() == 1) {
      nowhere.take(Sizes.object(group.size()));
      Map<String, Expression> all = new LinkedHashMap<>();
      group.forEach((name, definition) -> all.put(name, expressionOf(definition)));
      return new Members(all);
    }
    Definition definition = group.get(names.get(1));
    if (definition == null) {
      throw new ExpressionException(String.join(".", names.subList(0, 2)) + " is not defined");
    }
    onReference.accept(definition);
    return below(expressionOf(definition), names);
  }

  private static Expression below(Expression defined, List<String> names) {
    Expression found = defined;
    for (int i = 2; i < names.size(); i++) {
      if (found instanceof Members members) {
        found = members.members().get(names.get(i));
      } else if (found instanceof Constant || found instanceof Elements) {
        found = null;
      } else {
        return new Below(found, names, i);
      }
      if (found == null) {
        throw new ExpressionException(
            String.join(".", names.subList(0, i + 1)) + " is not defined");
      }
    }
    return found;
  }

  private Expression expressionOf(Definition definition) {
    Compiled present = compiled.get(definition);
    if (present != null) {
      grow(present.nodes, present.height);
      return present.expression;
    }
    if (!open.add(definition)) {
      throw new ExpressionException("the variable " + definition.pointer + " refers to itself");
    }
    int nodesBefore = nodes;
    int deepestBefore = deepest;
    deepest = depth;
    try {
      Expression expression = part(definition.value, definition.pointer);
      compiled.put(definition, new Compiled(expression, nodes - nodesBefore, deepest - depth));
      return expression;
    } finally {
      deepest = Math.max(deepest, deepestBefore);
      open.remove(definition);
    }
  }

  private void grow(int more, int height) {
    nodes += more;
    deepest = Math.max(deepest, depth + height);
    if (nodes > NODES_MAX || deepest > DEPTH_MAX) {
      deepest = Math.min(deepest, DEPTH_MAX);
      nodes = Math.min(nodes, NODES_MAX);
      throw new ExpressionException(
          "the expression is too large after its variables are substituted: more than "
              + (nodes == NODES_MAX ? NODES_MAX + " parts" : DEPTH_MAX + " levels"));
    }
  }
}
