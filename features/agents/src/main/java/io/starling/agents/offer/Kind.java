package io.starling.agents.offer;

import java.util.Locale;

/** What a procedure or topic is to an agent. */
enum Kind {
  /** Something that a model may have done. */
  TOOL,
  /** Something that a user may begin a conversation with. */
  PROMPT,
  /** Something that can be read. */
  RESOURCE,
  /** Nothing: only people and programs are told. */
  NONE;

  String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
