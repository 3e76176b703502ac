package io.starling.bridge.document;

/** Which way something crosses, seen from the side that dials. */
public enum Direction {
  /** Events go to the other side; procedures of this side can be called there. */
  OUT,
  /** Events come from the other side; procedures of the other side can be called here. */
  IN,
  BOTH;

  public boolean isOut() {
    return this != IN;
  }

  public boolean isIn() {
    return this != OUT;
  }
}
