package io.starling.client.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.testing.Seeds;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects that are mapped from and to bytes equal those that are mapped through lists and maps. */
class TypedBytesTest {

  private static final String REFUSED = "refused";

  private static final List<Object> SCALARS =
      Arrays.asList(
          null,
          true,
          0L,
          -33L,
          1L << 31,
          1L << 53,
          Long.MIN_VALUE,
          BigInteger.ONE.shiftLeft(63),
          5e9,
          12345678.5,
          0.0005,
          "",
          "7",
          "a\0b",
          "Grüße \uD83D\uDC26",
          "long ".repeat(1000),
          List.of(),
          Map.of());

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
  interface Payment {}

  record Card(String number) implements Payment {}

  record Order(
      Integer count,
      Long id,
      BigInteger sum,
      Double weight,
      BigDecimal price,
      String note,
      byte[] signature,
      Map<Integer, Boolean> flags,
      Payment payment,
      List<Order> parts) {}

  private final Serializers serializers = new Serializers();

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void readingFromBytesEqualsReadingThroughMaps(SerializerFormat format) {
    Seeds.run(
        300,
        random -> {
          Payload payload = serializers.of(format).read(message(format, random)).payload();
          ReceivedArguments received = new ReceivedArguments(payload, mapper(format));

          assertThat(typed(received, received.keywords()))
              .isEqualTo(typed(parsed(payload).args(), parsed(payload).kwargs()));
        });
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void damagedBytesAreRefusedAtOnceOrGiveTheSameValues(SerializerFormat format) {
    Seeds.run(
        2000,
        random -> {
          ByteBuf bytes = message(format, random);
          bytes.setByte(random.nextInt(bytes.writerIndex()), random.nextInt(256));
          Payload payload;
          try {
            payload = serializers.of(format).read(bytes).payload();
          } catch (ProtocolViolation notAMessage) {
            return;
          }
          Arguments expected;
          try {
            expected = parsed(payload);
          } catch (ProtocolViolation unreadable) {
            assertThatThrownBy(() -> new ReceivedArguments(payload, mapper(format)))
                .hasMessage(unreadable.getMessage());
            return;
          }
          ReceivedArguments received = new ReceivedArguments(payload, mapper(format));

          assertThat(text(received)).isEqualTo(text(expected.args()));
          assertThat(text(received.keywords())).isEqualTo(text(expected.kwargs()));
          String typed = typed(received, received.keywords());
          // Jackson's own parsers refuse a little more, such as an unusual CBOR tag.
          if (format == SerializerFormat.MSGPACK || !typed.equals(REFUSED)) {
            assertThat(typed).isEqualTo(typed(expected.args(), expected.kwargs()));
          }
        });
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void writingObjectsEqualsWritingTheirValues(SerializerFormat format) {
    record Box(Object content) {}
    Seeds.run(
        200,
        random -> {
          Object value = value(random, 3);

          Payload payload = mapper(format).encode(Payload.of(new Box(value)));

          assertThat(text(parsed(payload).args()))
              .isEqualTo(text(List.of(Collections.singletonMap("content", value))));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {15, 16, 65_535, 65_536})
  void aMessagePackContainerGetsTheHeadThatItsSizeNeeds(int size) {
    Card card = new Card("42");
    List<Long> list = Collections.nCopies(size, 1L);

    Payload payload = mapper(SerializerFormat.MSGPACK).encode(Payload.of(list, card));

    assertThat(parsed(payload).args())
        .isEqualTo(List.of(list, Map.of("kind", "card", "number", "42")));
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void aNegativeBigIntegerKeepsItsValue(SerializerFormat format) {
    record Balance(BigInteger amount) {}
    BigInteger debt = BigInteger.valueOf(-5);

    Payload payload = mapper(format).encode(Payload.of(new Balance(debt)));

    assertThat(parsed(payload).args()).hasToString("[{amount=-5}]");
    assertThat(
            Mapper.read(new ReceivedArguments(payload, mapper(format)), Map.of(), 0, Balance.class))
        .isEqualTo(new Balance(debt));
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void aSerializerCanWriteNullAsABigNumber(SerializerFormat format) {
    Payload payload = mapper(format).encode(Payload.of(new NullNumbers()));

    assertThat(parsed(payload).args()).hasToString("[[null, null]]");
  }

  private static final class NullNumbers extends JsonSerializable.Base {
    @Override
    public void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
      out.writeStartArray();
      out.writeNumber((BigInteger) null);
      out.writeNumber((BigDecimal) null);
      out.writeEndArray();
    }

    @Override
    public void serializeWithType(
        JsonGenerator out, SerializerProvider provider, TypeSerializer type) {}
  }

  @Test
  void keywordsAreSerializable() throws IOException {
    Payload payload = Payload.of(List.of(), Map.of("k", 1L));
    Map<String, Object> eager = Collections.unmodifiableMap(parsed(payload).kwargs());

    assertThat(serialized(new ReceivedArguments(payload, mapper(SerializerFormat.JSON)).keywords()))
        .isEqualTo(serialized(eager));
  }

  private static byte[] serialized(Object value) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    }
    return bytes.toByteArray();
  }

  @Test
  void anObjectThatWouldGiveMalformedMessagePackIsRefused() {
    record Raw(@JsonRawValue String json) {}
    record Node(List<Node> next) {}
    Node cycle = new Node(new ArrayList<>());
    cycle.next().add(cycle);

    for (Object value : List.of(new Raw("{}"), cycle, new Unfinished())) {
      assertThatIllegalArgumentException()
          .isThrownBy(
              () ->
                  mapper(SerializerFormat.MSGPACK)
                      .encode(Payload.of(List.of(), Map.of("k", value))));
    }
  }

  private static final class Unfinished extends JsonSerializable.Base {
    @Override
    public void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
      out.writeStartObject();
    }

    @Override
    public void serializeWithType(
        JsonGenerator out, SerializerProvider provider, TypeSerializer type) {}
  }

  private record Arguments(List<Object> args, Map<String, Object> kwargs) {}

  private Arguments parsed(Payload payload) {
    Serializer any = serializers.of(SerializerFormat.JSON);
    return new Arguments(any.args(payload), any.kwargs(payload));
  }

  private static Mapper mapper(SerializerFormat format) {
    return new Mapper(Optional.empty(), format);
  }

  /** Returns the last positional argument, or else the keywords, as the text of an order. */
  private static String typed(List<?> args, Map<String, ?> kwargs) {
    try {
      return text(Mapper.read(args, kwargs, Math.max(0, args.size() - 1), Order.class));
    } catch (IllegalArgumentException e) {
      return REFUSED;
    }
  }

  /** Shows types and bytes, so that equal texts mean equal values. */
  private static String text(Object value) {
    return switch (value) {
      case null -> "null";
      case byte[] bytes -> "0x" + HexFormat.of().formatHex(bytes);
      case Order order -> text(Mapper.propertiesOf(order));
      case BigDecimal number -> number.stripTrailingZeros().toString();
      case Map<?, ?> map ->
          "map" + text(List.copyOf(map.keySet())) + text(new ArrayList<>(map.values()));
      case List<?> list -> list.stream().map(TypedBytesTest::text).toList().toString();
      default -> value.getClass().getSimpleName() + " " + value;
    };
  }

  private ByteBuf message(SerializerFormat format, RandomGenerator random) {
    Payload payload =
        random.nextBoolean()
            ? Payload.of(value(random, 1), order(random, 2))
            : Payload.of(List.of(), order(random, 2));
    ByteBuf bytes = Unpooled.buffer();
    serializers.of(format).write(new Result(1, ResultDetails.DEFAULT, payload), bytes);
    return bytes;
  }

  /** Most fields fit their type. */
  private static Map<String, Object> order(RandomGenerator random, int depth) {
    Map<String, Object> order = new LinkedHashMap<>();
    order.put("count", (long) random.nextInt() >> random.nextInt(32));
    order.put("id", random.nextBoolean() ? (Object) 5e9 : random.nextLong());
    order.put("sum", random.nextLong() >> random.nextInt(64));
    order.put("weight", random.nextDouble());
    order.put("unknown", value(random, 1));
    order.put("price", random.nextInt(10_000) / 100.0);
    order.put("note", "Grüße " + random.nextInt());
    order.put("signature", new byte[] {0, (byte) random.nextInt()});
    order.put("flags", Map.of("7", random.nextBoolean()));
    Map<String, Object> card = new LinkedHashMap<>(Map.of("number", "42"));
    card.put("kind", "card"); // Jackson has to buffer what precedes the type's name.
    order.put("payment", card);
    order.put("parts", some(depth == 0 ? 0 : random.nextInt(3), () -> order(random, depth - 1)));
    if (random.nextInt(4) == 0) {
      List<String> names = List.copyOf(order.keySet());
      order.put(names.get(random.nextInt(names.size())), scalar(random));
    }
    order.keySet().removeIf(name -> random.nextInt(10) == 0);
    return order;
  }

  private static Object value(RandomGenerator random, int depth) {
    int size = random.nextInt(random.nextInt(8) == 0 ? 20 : 3);
    return switch (depth == 0 ? 0 : random.nextInt(4)) {
      case 0 -> scalar(random);
      case 1 -> new byte[size];
      case 2 -> some(size, () -> value(random, depth - 1));
      default -> {
        Map<String, Object> map = new LinkedHashMap<>();
        some(size, () -> map.put("é" + map.size(), value(random, depth - 1)));
        yield map;
      }
    };
  }

  private static Object scalar(RandomGenerator random) {
    return SCALARS.get(random.nextInt(SCALARS.size()));
  }

  private static List<Object> some(int size, Supplier<Object> element) {
    return Stream.generate(element).limit(size).toList();
  }
}
