package io.starling.administration;

import io.starling.router.port.HistorySettings;
import io.starling.security.document.ObjectForms;
import io.starling.wamp.uri.Uri;

/** Writes the command that brings a removed history back. */
public final class HistorySetCommand {

  private HistorySetCommand() {}

  /** The command repeats all settings, because the default limits could evict the events. */
  public static String of(Uri realm, HistorySettings history) {
    StringBuilder command =
        new StringBuilder(
            "starling history set "
                + realm
                + " "
                + (history.uri().length() == 0 ? "\"\"" : history.uri()));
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
}
