package io.starling.router.protocol;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Place;
import io.starling.router.protocol.RecordCodec.Dict;
import io.starling.router.protocol.RecordCodec.Keywords;
import io.starling.router.protocol.RecordCodec.Spread;
import io.starling.router.protocol.RecordCodec.Trailing;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the table of requests in the manual; {@code -Dpage=write} rewrites it. */
class RequestsPageTest {

  private static final Path PAGE = Path.of("../docs/internals/cluster-protocol.md");
  private static final String HEADER = "| name | record | arguments | reply |\n|---|---|---|---|\n";

  private static final Map<Class<?>, String> SCALARS =
      Map.ofEntries(
          Map.entry(long.class, "int"),
          Map.entry(Long.class, "int"),
          Map.entry(boolean.class, "bool"),
          Map.entry(Boolean.class, "bool"),
          Map.entry(String.class, "string"),
          Map.entry(byte[].class, "bytes"),
          Map.entry(Uri.class, "uri"),
          Map.entry(UUID.class, "uuid"),
          Map.entry(Place.class, "position"),
          Map.entry(MatchPolicy.class, "policy"),
          Map.entry(Map.class, "dict"),
          Map.entry(Object.class, "any"));

  @Test
  void thePageListsEveryRequest() throws IOException {
    String table =
        HEADER + NodeRequestTest.declared().map(RequestsPageTest::row).sorted().collect(joining());
    if ("write".equals(System.getProperty("page"))) {
      String old = "\\Q" + HEADER + "\\E(\\|.*\n)*";
      Files.writeString(
          PAGE, Files.readString(PAGE).replaceFirst(old, Matcher.quoteReplacement(table)));
    }

    assertThat(Files.readString(PAGE)).contains(table + "\n");
  }

  private static String row(Class<?> request) {
    RequestType type = RequestType.of(request);
    return "| `%s` | `%s` |%s|%s|\n"
        .formatted(type.name(), request.getSimpleName(), cell(request), cell(type.reply()));
  }

  private static String cell(Type type) {
    String text = RecordCodec.isRecord(type) ? fields(type) : shape(type);
    return text.isEmpty() ? " " : " `" + text + "` ";
  }

  private static String fields(Type record) {
    return Stream.of(RecordCodec.raw(record).getRecordComponents())
        .map(RequestsPageTest::field)
        .collect(joining(", "));
  }

  private static String field(RecordComponent field) {
    Type type = field.getGenericType();
    String name = RecordCodec.key(field);
    if (field.isAnnotationPresent(Spread.class)) {
      return RecordCodec.isRecord(type) ? fields(type) : "..." + name + ": " + shape(type);
    }
    return (field.isAnnotationPresent(Keywords.class) ? "**" : "")
        + name
        + (field.isAnnotationPresent(Trailing.class) ? "?: " : ": ")
        + shape(type);
  }

  private static String shape(Type type) {
    Class<?> raw = RecordCodec.raw(type);
    if (raw == List.class) {
      return shape(RecordCodec.parameter(type)) + "[]";
    }
    if (raw == Optional.class) {
      return shape(RecordCodec.parameter(type)) + "?";
    }
    if (RecordCodec.isRecord(type)) {
      return raw.isAnnotationPresent(Dict.class)
          ? "{" + fields(type) + "}"
          : "[" + fields(type) + "]";
    }
    assertThat(SCALARS).as("the types that a request can contain").containsKey(raw);
    return SCALARS.get(raw);
  }
}
