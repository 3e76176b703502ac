package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.starling.documents.json.Json;
import io.starling.testing.LongTier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Specifications in which something was changed at random are served, or refused with a reason. */
@LongTier
class SpecificationFuzzTest {

  private static final String DOCUMENT =
      """
      {"id": "a", "name": "A", "host": "_", "realm_uri": "r", "status_codes": {"x.y": 404},
       "variables": {"one": "{{variables.two}}", "two": ["http"],
                     "body": "{{action.error.kwargs |> put(code, {{action.error.error_uri}})}}"},
       "defaults": {"schemes": "{{variables.one}}", "security": {}, "timeout": 5000,
                    "headers": {"x": "{{request.id}}"}},
       "versions": {"1": {"base_path": "/[v1]", "languages": ["en"], "paths": {"/a/:b": {
         "options": {"action": {}, "response": {"on_result": {"body": ""}}},
         "post": {
           "action": {"type": "wamp_call", "procedure": "p.{{x}}", "args": ["{{request.body}}"],
                      "kwargs": "{{request.query_params |> without([a])}}", "options": {}},
           "response": {"on_result": {"body": "{{action.result.args |> head}}",
                                      "uri": "\\"{{request.path}}/1\\""},
                        "on_error": {"status_code": "{{status_codes |> get(x, 500) |> integer}}",
                                     "body": "{{variables.body}}"}}}}}}}}
      """;

  private static final Object[] VALUES = {
    null,
    "",
    "x",
    0L,
    -1L,
    1.5,
    true,
    List.of(),
    Map.of(),
    "{{",
    "{{request.body}}",
    "{{a.b}}",
    "{{variables.one}}",
    "{{variables.body}}",
    "\"{{request.id}}{{request.id}}\"",
    "/[a]/:b/[...]",
    "{{$map}}",
    "{{defaults}}",
    List.of(List.of("{{variables.two}}"))
  };

  private final long seed = Long.getLong("seed", 1);
  private final RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);

  private @Nullable Object changed(@Nullable Object value, int odds) {
    if (random.nextInt(odds) == 0) {
      return VALUES[random.nextInt(VALUES.length)];
    }
    return switch (value) {
      case Map<?, ?> map -> {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>();
        map.forEach(
            (key, member) -> {
              if (random.nextInt(odds) > 0) {
                copy.put(String.valueOf(key), changed(member, odds));
              }
            });
        yield copy;
      }
      case List<?> list -> {
        List<@Nullable Object> copy = new ArrayList<>();
        list.forEach(element -> copy.add(changed(element, odds)));
        yield copy;
      }
      case null, default -> value;
    };
  }

  @Test
  void whateverIsWrittenIsServedOrRefusedWithAReason() {
    Object document = Json.read(DOCUMENT.replace("p.{{x}}", "p.q"));
    int served = 0;
    long seconds = Long.getLong("seconds", 0);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long tried = 0;
    for (; tried < 3_000 || System.nanoTime() < end; tried++) {
      String text = Json.write(changed(document, 10 + random.nextInt(200)));
      try {
        Map<String, @Nullable Object> told =
            new DryRun(text)
                .of(
                    new DryRun.Request(
                        "POST", "/a/%7B%7B?a=1&b=%7D", new DefaultHttpHeaders(), "{\"c\": [1]}"),
                    Map.of("args", List.of("{{request.id}}")));
        assertThat(told).containsKey("api");
        served++;
      } catch (IllegalArgumentException expected) {
        assertThat(expected.getMessage()).isNotBlank();
      } catch (RuntimeException | StackOverflowError bug) {
        throw new AssertionError("replay with -Dseed=" + seed + ": " + text, bug);
      }
    }
    assertThat(served).as("seed " + seed).isPositive();
    if (seconds > 0) {
      System.out.println(tried + " specifications, " + served + " served");
    }
  }
}
