package io.starling.kit.endpoint;

/**
 * Names the logger that the gateway writes its requests to, and that {@code log.access} enables.
 */
public final class AccessLog {

  /** The logger's name. Its lines have the level {@code info}. */
  public static final String LOGGER = "io.starling.access";

  private AccessLog() {}
}
