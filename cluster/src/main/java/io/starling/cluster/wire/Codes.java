package io.starling.cluster.wire;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The numbers that stand for constants between nodes: they stay as they are when constants are
 * added or change places.
 */
final class Codes<E extends Enum<E>> {

  private final Class<E> type;
  private final List<E> constants;
  private final int[] codes;

  /**
   * Gives all constants numbers from 0, in this order; it must never change but at its end.
   *
   * @throws IllegalArgumentException when one is missing: it would be sent as another one
   */
  @SuppressWarnings("EnumOrdinal") // Only the place in a table of this process.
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

  /** Returns a set of constants, a bit for each. */
  long bits(Set<E> set) {
    long bits = 0;
    for (E constant : set) {
      bits |= 1L << of(constant);
    }
    return bits;
  }

  /** Returns the set of constants that another node sent; bits that are not known are left out. */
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
