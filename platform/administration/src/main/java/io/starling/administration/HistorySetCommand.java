package io.starling.administration;

import io.starling.router.port.HistorySettings;
import io.starling.security.document.ObjectForms;
import io.starling.wamp.uri.Uri;

/** Writes the command that gives a history its settings, or deletes it. */
public final class HistorySetCommand {

  private HistorySetCommand() {}

  /** The command repeats all settings, because the default limits could evict the events. */
  public static String of(Uri realm, HistorySettings history) {
    StringBuilder command = new StringBuilder("starling history set " + subject(realm, history));
    ObjectForms.history(history)
        .forEach(
            (key, value) -> {
              if (!key.equals("uri")) {
                command
                    .append(" --")
                    .append(key.replace('_', '-'))
                    .append(Boolean.TRUE.equals(value) ? "" : "=" + value);
              }
            });
    return command.toString();
  }

  static String deleting(Uri realm, HistorySettings history) {
    return "starling history delete "
        + subject(realm, history)
        + " --match="
        + history.match().wireName();
  }

  private static String subject(Uri realm, HistorySettings history) {
    return realm + " " + (history.uri().length() == 0 ? "\"\"" : history.uri());
  }
}
