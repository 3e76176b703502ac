package io.starling.documents.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Whatever somebody writes between braces, and whatever a request has, there is a value or a
 * reason. {@code dev/run fuzz-gateway} does this for longer.
 */
class ExpressionFuzzTest {

  private static final String[] WORDS = {
    "a",
    "b",
    "_",
    "$map",
    "'x y'",
    "'",
    "0",
    "1",
    "-1",
    "2147483648",
    "1e99",
    "[]",
    "[a,b]",
    "[",
    "]",
    "(",
    ")",
    ",",
    ".",
    "|>",
    "{{",
    "}}",
    "\"",
    " ",
    "\\",
    "\u0000",
    "\ud800",
    "é"
  };

  private static final String[] SOURCES = {
    "b", "b.n", "b.s", "b.list", "b.map", "b.none", "b.empty", "b.yes", "b.null", "b.deep",
    "b.huge", "b.mixed", "b.no", "v.one", "v.loop", "v.no", "$map"
  };

  private static final Object BODY =
      Json.read(
          """
          {"n": -7.9, "s": "12", "list": [3, 1, 2], "map": {"a": 1, "b": 2}, "none": [],
           "empty": "", "yes": "true", "null": null, "deep": [[[{"a": [1]}]]], "huge": 1e300,
           "mixed": [1, "x", null, {}]}
          """);

  private final long seed = Long.getLong("seed", 1);
  private final RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String tag(int depth) {
    StringBuilder tag = new StringBuilder("{{").append(any(SOURCES));
    for (int i = random.nextInt(4); i > 0; i--) {
      Function function = Function.values()[random.nextInt(Function.values().length)];
      List<String> arguments = new ArrayList<>();
      for (int count = random.nextInt(3); count > 0; count--) {
        arguments.add(depth < 4 && random.nextInt(3) == 0 ? tag(depth + 1) : any(WORDS));
      }
      tag.append(" |> ").append(function.word());
      tag.append(arguments.isEmpty() ? "" : "(" + String.join(",", arguments) + ")");
    }
    return tag.append(random.nextInt(50) == 0 ? any(WORDS) : "}}").toString();
  }

  private String text() {
    return switch (random.nextInt(4)) {
      case 0 -> "\"" + any(WORDS) + tag(0) + any(WORDS) + tag(0) + "\"";
      case 1 -> any(WORDS) + any(WORDS) + tag(0) + any(WORDS) + any(WORDS);
      default -> tag(0);
    };
  }

  @Test
  void eachTextHasAValueOrAReason() {
    Map<String, Compiler.Definition> variables = new HashMap<>();
    variables.put("one", new Compiler.Definition("{{b.list |> head}}", "/one"));
    variables.put("loop", new Compiler.Definition(Map.of("a", "{{v.loop}}"), "/loop"));
    long seconds = Long.getLong("seconds", 0);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long values = 0;
    long tried = 0;
    for (; tried < 20_000 || System.nanoTime() < end; tried++) {
      String text = text();
      List<String> faults = new ArrayList<>();
      try {
        Expression compiled =
            new Compiler(
                    Map.of("v", variables),
                    path -> null,
                    (at, fault) -> faults.add(fault),
                    MemoryLimit.ofDocument(null))
                .compile(text, "");
        if (faults.isEmpty()) {
          @Nullable Object value = compiled.valueIn(Map.of("b", BODY));
          assertThat(Json.write(value)).isNotEmpty();
          values++;
        }
      } catch (ExpressionException reason) {
        assertThat(reason.text()).isNotBlank();
      } catch (RuntimeException | StackOverflowError bug) {
        throw new AssertionError("replay with -Dseed=" + seed + ": " + text, bug);
      }
    }
    assertThat(values).as("seed " + seed).isGreaterThan(1_000);
    if (seconds > 0) {
      System.out.println(tried + " expressions, " + values + " with a value");
    }
  }
}
