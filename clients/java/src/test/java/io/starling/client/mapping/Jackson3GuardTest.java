package io.starling.client.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.EnumNaming;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Values of an application that uses Jackson 3, as Spring Boot 4 does, are never garbled. */
class Jackson3GuardTest {

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record Named(String orderId) {}

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  interface SnakeCase {}

  record Inheriting(String orderId) implements SnakeCase {}

  record Quoted(@JsonSerialize(using = ToStringSerializer.class) Long id) {}

  record Envelope(JsonNode body) {}

  @EnumNaming(EnumNamingStrategies.LowerCaseStrategy.class)
  enum State {
    OPEN
  }

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  @com.fasterxml.jackson.databind.annotation.JsonNaming(
      com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy.class)
  record ForBoth(String orderId) {}

  static List<Object> values() {
    JsonNode tree = JsonNodeFactory.instance.objectNode().put("a", 1);
    return List.of(
        tree,
        tree.get("a"),
        new Envelope(tree),
        new Named("a"),
        new Inheriting("a"),
        new Quoted(1L),
        State.OPEN);
  }

  @ParameterizedTest
  @MethodSource("values")
  void sendingIsRefusedWithEitherMapper(Object value) {
    for (Optional<ObjectMapper> custom :
        List.of(Optional.<ObjectMapper>empty(), Optional.of(new ObjectMapper()))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> new Mapper(custom, SerializerFormat.JSON).encode(Payload.of(value)))
          .withMessageContaining("Jackson 3, but the client uses Jackson 2");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {JsonNode.class, Envelope.class, Named.class, State.class})
  void receivingIsRefused(Class<?> type) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Mapper.read(List.of(), Map.of("order_id", "a"), 0, type))
        .withMessageContaining("Jackson 3, but the client uses Jackson 2");
  }

  @Test
  void addingTheNamedAnnotationHelps() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Mapper.propertiesOf(new Named("a")))
        .withMessageContaining("Add @com.fasterxml.jackson.databind.annotation.JsonNaming");

    Map<String, Object> sent = Mapper.propertiesOf(new ForBoth("a"));
    assertThat(sent).isEqualTo(Map.of("order_id", "a"));
    assertThat(Mapper.read(List.of(), sent, 0, ForBoth.class)).isEqualTo(new ForBoth("a"));
  }
}
