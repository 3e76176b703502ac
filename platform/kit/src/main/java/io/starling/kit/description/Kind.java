package io.starling.kit.description;

import java.util.Locale;

/** How agents see a procedure or topic. */
public enum Kind {
  /** An action that a model can invoke. */
  TOOL,
  /** A template with which a user can start a conversation. */
  PROMPT,
  /** Readable data. */
  RESOURCE,
  /** Hidden from agents; only people and programs see it. */
  NONE;

  /** Returns the value of the key {@code kind}. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
