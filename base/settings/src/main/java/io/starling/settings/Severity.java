package io.starling.settings;

/** How serious a problem is. A stricter check must not stop a node that is upgraded. */
public enum Severity {
  /** The document cannot be used. */
  ERROR,
  /** An error, unless the document is stored already. */
  MISTAKE,
  /** Like {@link #MISTAKE}, but a stored document raises an alarm. */
  INEFFECTIVE,
  /** An error, unless the document is stored already or a node is starting with it. */
  UNUSABLE,
  /** An error only in a strict check. */
  WARNING,
  /** Harmless, such as a key that is a comment. */
  REMARK
}
