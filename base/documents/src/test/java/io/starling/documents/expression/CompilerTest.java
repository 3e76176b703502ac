package io.starling.documents.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.expression.Compiler.Definition;
import io.starling.testing.FullTier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class CompilerTest {

  private final List<String> faults = new ArrayList<>();

  private Compiler compiler(Map<String, ?> variables) {
    Map<String, Definition> defined = new LinkedHashMap<>();
    variables.forEach((name, value) -> defined.put(name, new Definition(value, "/" + name)));
    return new Compiler(
        Map.of("variables", defined),
        names -> names.getFirst().equals("request") ? null : names.getFirst() + " is not known",
        (pointer, text) -> faults.add(pointer + ": " + text),
        MemoryLimit.ofDocument(variables));
  }

  private Object value(String text, Map<String, ?> variables) {
    return compiler(variables).compile(text, "").valueIn(Map.of("request", Map.of("a", "{{x}}")));
  }

  @Test
  void variablesReferToEachOtherInAnyOrder() {
    Map<String, ?> variables =
        Map.of("one", "{{variables.two.name}}", "two", Map.of("name", "{{request.a}}"));
    assertThat(value("\"<{{variables.one}}>\"", variables)).isEqualTo("<{{x}}>");
    assertThat(faults).isEmpty();
  }

  @Test
  void whatIsSentIsNeverEvaluated() {
    assertThat(value("{{ request . a }}", Map.of())).isEqualTo("{{x}}");
    assertThat(value("{{request.a |>\u00A0string\u202F}}", Map.of())).isEqualTo("{{x}}");
  }

  @Test
  void faultsAreToldWithTheirPlaces() {
    compiler(Map.of("loop", "{{variables.loop}}"))
        .compile(
            Map.of(
                "a/b", List.of("{{nobody.knows}}"),
                "open", "{{request.a",
                "beside", "x {{request.a}}",
                "function", "{{request.a |> upper}}",
                "arity", "{{request.a |> get}}",
                "undefined", "{{variables.none}}",
                "loop", "{{variables.loop}}"),
            "/p");
    assertThat(faults)
        .anyMatch(fault -> fault.startsWith("/p/a~1b/0: nobody is not known"))
        .anyMatch(fault -> fault.startsWith("/p/open: expected |> or }}, found the end"))
        .anyMatch(fault -> fault.startsWith("/p/beside: to combine a {{tag}} with other text"))
        .anyMatch(fault -> fault.startsWith("/p/function: there is no function upper"))
        .anyMatch(fault -> fault.startsWith("/p/arity: the function get takes 1 or 2 arguments"))
        .anyMatch(fault -> fault.startsWith("/p/undefined: variables.none is not defined"))
        .anyMatch(fault -> fault.startsWith("/loop: the variable /loop refers to itself"));
  }

  @Test
  void variablesCannotGrowWithoutEnd() {
    Map<String, Object> variables = new LinkedHashMap<>();
    variables.put("v0", List.of("x", "x"));
    for (int i = 1; i < 40; i++) {
      String before = "{{variables.v" + (i - 1) + "}}";
      variables.put("v" + i, List.of(before, before));
    }
    compiler(variables).compile("{{variables.v39}}", "/p");
    assertThat(faults).anyMatch(fault -> fault.contains("too large"));
  }

  @Test
  void variablesCannotNestWithoutEnd() {
    Map<String, Object> variables = new LinkedHashMap<>();
    variables.put("v0", "x");
    for (int i = 1; i < 20_000; i++) {
      variables.put("v" + i, List.of("{{variables.v" + (i - 1) + "}}"));
    }
    compiler(variables).check(new Definition("{{variables.v19999}}", "/p"));
    assertThat(faults).anyMatch(fault -> fault.contains("levels"));
  }

  @Test
  void textsCannotDoubleWithoutEnd() {
    Map<String, Object> variables = new LinkedHashMap<>();
    variables.put("v0", "x".repeat(100_000));
    for (int i = 1; i < 18; i++) {
      String before = "{{variables.v" + (i - 1) + "}}";
      variables.put("v" + i, "\"" + before + before + "\"");
    }
    compiler(variables).compile("{{variables.v17}}", "/p");
    assertThat(faults).anyMatch(fault -> fault.contains("needs more than"));
  }

  @Test
  void functionsCannotGrowATextWithoutEnd() {
    String encoded = "{{request.a" + " |> base64:encode".repeat(100) + "}}";
    assertThatThrownBy(() -> value(encoded, Map.of()))
        .isInstanceOf(ExpressionException.class)
        .hasMessageContaining("needs more than");
    compiler(Map.of("v", "x")).compile(encoded.replace("request.a", "variables.v"), "/p");
    assertThat(faults).anyMatch(fault -> fault.contains("needs more than"));
  }

  @Test
  void aSmallExpressionCannotMakeMuchOfARequest() {
    List<String> all = Collections.nCopies(20_000, "{{request.a}}");
    assertThatThrownBy(
            () ->
                compiler(Map.of())
                    .compile("\"" + String.join("", all) + "\"", "")
                    .valueIn(Map.of("request", Map.of("a", "x".repeat(100_000)))))
        .isInstanceOf(ExpressionException.class)
        .hasMessageContaining("needs more than");
  }

  @Test
  @FullTier
  void manyMembersAreChosenAmongManyNames() {
    Map<String, Object> members = new LinkedHashMap<>();
    List<String> names = new ArrayList<>();
    for (int i = 0; i < 200_000; i++) {
      members.put("m" + i, 1L);
      names.add("n" + i);
    }
    names.add("m7");
    Map<String, ?> context = Map.of("request", Map.of("a", members, "names", names));
    Expression with = compiler(Map.of()).compile("{{request.a |> with({{request.names}})}}", "");
    Expression rest = compiler(Map.of()).compile("{{request.a |> without({{request.names}})}}", "");
    assertThat(with.valueIn(context)).isEqualTo(Map.of("m7", 1L));
    Map<String, Object> others = new LinkedHashMap<>(members);
    others.remove("m7");
    assertThat(rest.valueIn(context)).isEqualTo(others);
  }

  @Test
  void randomElementsOfAListAreDifferentOnes() {
    Map<String, ?> context = Map.of("request", Map.of("a", List.of("x", "y", "z")));
    Expression some = compiler(Map.of()).compile("{{request.a |> random(2)}}", "");
    Expression tooMany = compiler(Map.of()).compile("{{request.a |> random(4)}}", "");

    for (int i = 0; i < 100; i++) {
      assertThat(some.valueIn(context))
          .asInstanceOf(InstanceOfAssertFactories.LIST)
          .hasSize(2)
          .doesNotHaveDuplicates()
          .isSubsetOf("x", "y", "z");
    }
    assertThatThrownBy(() -> tooMany.valueIn(context))
        .hasMessageContaining("the list's length is 3");
  }

  @Test
  void whatAContextLacksIsNamed() {
    assertThatThrownBy(() -> value("{{request.b.c}}", Map.of()))
        .isInstanceOf(ExpressionException.class)
        .hasMessage("request.b is missing");
  }

  @Test
  void anyTextIsAnExpressionOrAFault() {
    long seed = Long.getLong("seed", 1);
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    String[] pieces = {
      "{{",
      "}}",
      "|>",
      "request",
      ".",
      "a",
      "(",
      ")",
      "[",
      "]",
      ",",
      "'",
      "\"",
      " ",
      "$map",
      "get",
      "integer",
      "nth",
      "put",
      "merge",
      "_",
      "9",
      "head",
      "variables.v",
      "\u2603",
      "|"
    };
    Map<String, ?> context =
        Map.of("request", Map.of("a", List.of(1L, Map.of("a", "1e999", "9", -0.0))));
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder(random.nextBoolean() ? "{{request.a" : "");
      int length = random.nextInt(12);
      for (int j = 0; j < length; j++) {
        text.append(pieces[random.nextInt(pieces.length)]);
      }
      text.append(random.nextBoolean() ? "}}" : "");
      try {
        compiler(Map.of("v", Map.of("a", 1L))).compile(text.toString(), "").valueIn(context);
      } catch (ExpressionException expected) {
        assertThat(expected.text()).isNotEmpty();
      } catch (RuntimeException | StackOverflowError bug) {
        throw new AssertionError("replay with -Dseed=" + seed + ": " + text, bug);
      }
    }
  }
}
