package io.starling.connectors.openapi;

/** A part of a description cannot become a part of a connector. The message says why. */
final class Inexpressible extends RuntimeException {

  private static final long serialVersionUID = 1;

  Inexpressible(String reason) {
    super(reason, null, false, false);
  }
}
