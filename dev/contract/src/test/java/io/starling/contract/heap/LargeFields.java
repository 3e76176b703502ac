package io.starling.contract.heap;

import static java.util.stream.Collectors.joining;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Derives large inputs from a record's declaration, so that a new field is tested at once.
 *
 * @param length of a string; other values take about as much memory
 */
record LargeFields(int length) {

  /** A load uses the first of these that the node accepts. */
  static final List<LargeFields> SIZES =
      Stream.of(50_000, 10_000, 900, 40).map(LargeFields::new).toList();

  /** The largest of them that fits into a URI. */
  static final LargeFields URI = SIZES.get(2);

  /** One wide character doubles the memory of the whole string. */
  String text() {
    return "€" + ascii();
  }

  String ascii() {
    return "x".repeat(length);
  }

  /** Empty objects take the most memory for their encoded size. */
  Map<String, Object> structure(int number) {
    return Map.of(
        "_number",
        number,
        "_custom",
        Collections.nCopies(count(400), Map.of("", List.of(Map.of()))));
  }

  List<String> names() {
    return IntStream.range(0, count(2_000)).mapToObj(i -> "n" + i).toList();
  }

  /** Scales a number of items that suits the largest size. */
  int count(int most) {
    return Math.ceilDiv(most * length, SIZES.getFirst().length);
  }

  static String nameOf(List<RecordComponent> path) {
    return path.stream().map(RecordComponent::getName).collect(joining("."));
  }

  /** Returns the path of every field that can grow, including those of nested records. */
  static Stream<List<RecordComponent>> paths(Class<?> type) {
    return Arrays.stream(type.getRecordComponents())
        .flatMap(
            field ->
                field.getType().isRecord()
                    ? paths(field.getType())
                        .map(rest -> Stream.concat(Stream.of(field), rest.stream()).toList())
                    : Stream.of(List.of(field)).filter(_ -> canGrow(field.getType())));
  }

  private static boolean canGrow(Class<?> type) {
    return !type.isPrimitive() && !type.isEnum() && type != PeerRoles.class;
  }

  /** Returns a copy of a record with one large field. A null record stands for the smallest one. */
  Object grow(Object record, List<RecordComponent> path, int number) {
    RecordComponent grown = path.getFirst();
    RecordComponent[] fields = grown.getDeclaringRecord().getRecordComponents();
    Object[] values = new Object[fields.length];
    try {
      for (int i = 0; i < fields.length; i++) {
        values[i] =
            record == null ? smallest(fields[i].getType()) : fields[i].getAccessor().invoke(record);
        if (fields[i].getName().equals(grown.getName())) {
          values[i] =
              path.size() == 1
                  ? large(grown, number)
                  : grow(values[i], path.subList(1, path.size()), number);
        }
      }
      Class<?>[] types =
          Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
      return grown.getDeclaringRecord().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  private static Object smallest(Class<?> type) {
    return Map.<Class<?>, Object>of(String.class, "x_a", boolean.class, false, long.class, 0L)
        .get(type);
  }

  private Object large(RecordComponent field, int number) {
    return switch (field.getType().getSimpleName()) {
      case "String" -> "x_" + number + text();
      case "Uri" -> Uri.of("com." + number + text());
      case "Map" -> structure(number);
      case "List" -> names();
      case "Set" ->
          Set.copyOf(
              field.getGenericType().getTypeName().contains("Long")
                  ? LongStream.range(1_000, 1_000L + count(2_000)).boxed().toList()
                  : names());
      case "Payload" -> Payload.of(text(), structure(number));
      default -> throw new AssertionError("there is no large value for " + field);
    };
  }
}
