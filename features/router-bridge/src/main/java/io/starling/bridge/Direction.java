package io.starling.bridge;

/** Which way something crosses, seen from the side that dials. */
enum Direction {
  /** Events go to the other side; procedures of this side can be called there. */
  OUT,
  /** Events come from the other side; procedures of the other side can be called here. */
  IN,
  BOTH;

  boolean isOut() {
    return this != IN;
  }

  boolean isIn() {
    return this != OUT;
  }
}
