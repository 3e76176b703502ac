package io.starling.cluster.simulation;

import io.starling.cluster.plane.Plane;
import java.util.List;

/** What runs on a simulated node, from its start to its end. */
public interface Program {

  /** Makes the program when a node starts, from what its last life has left behind. */
  @FunctionalInterface
  interface Maker {
    Program start(SimulatedNode node);
  }

  /** Its planes; those of equal places in the lists of two nodes talk to each other. */
  List<Plane<?>> planes();

  /** A plane was told something and has answered: the place to keep state and check invariants. */
  void settled();

  /** Returns the size of one of its messages on the wire, for {@link Traffic}. */
  default int sizeOf(Object message) {
    return 0;
  }
}
