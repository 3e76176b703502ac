package io.starling.cluster.wire;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The wire codes of an enum's constants. They stay stable when constants are added or reordered.
 */
final class Codes<E extends Enum<E>> {

  private final Class<E> type;
  private final List<E> constants;
  private final int[] codes;

  /**
   * Numbers the constants from 0, in list order. Only ever append to that list.
   *
   * @throws IllegalArgumentException if a constant is missing, because it would be sent as another
   */
  @SuppressWarnings("EnumOrdinal") // Only an index within this process.
  Codes(Class<E> type, List<E> constants) {
    this.type = type;
    this.constants = constants;
    codes = new int[type.getEnumConstants().length];
    if (!EnumSet.allOf(type).equals(Set.copyOf(constants))) {
      throw new IllegalArgumentException("the list of wire codes omits a constant of " + type);
    }
    for (int code = 0; code < constants.size(); code++) {
      codes[constants.get(code).ordinal()] = code;
    }
  }

  /** Returns the number of a constant. */
  @SuppressWarnings("EnumOrdinal")
  int of(E constant) {
    return codes[constant.ordinal()];
  }

  /** Returns the constant of a number that another node sent. */
  E constant(long code) {
    if (code < 0 || code >= constants.size()) {
      throw new WireViolation(
          "expected a code from 0 to "
              + (constants.size() - 1)
              + " for "
              + type.getSimpleName()
              + ", found "
              + code);
    }
    return constants.get((int) code);
  }

  /** Encodes a set of constants as a bit mask. */
  long bits(Set<E> set) {
    long bits = 0;
    for (E constant : set) {
      bits |= 1L << of(constant);
    }
    return bits;
  }

  /** Decodes a bit mask, and ignores unknown bits. */
  Set<E> set(long bits) {
    Set<E> set = EnumSet.noneOf(type);
    for (int code = 0; code < constants.size(); code++) {
      if ((bits >>> code & 1) != 0) {
        set.add(constants.get(code));
      }
    }
    return Collections.unmodifiableSet(set);
  }
}
