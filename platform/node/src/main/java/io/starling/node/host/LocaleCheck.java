package io.starling.node.host;

import io.starling.settings.ProcessText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices a locale in which the node cannot open every file, such as a static file of a page. */
public final class LocaleCheck {

  private static final Logger LOG = LoggerFactory.getLogger(LocaleCheck.class);

  private LocaleCheck() {}

  /** Logs a warning if file names are not read as UTF-8. */
  public static void run() {
    ProcessText.localeProblem()
        .ifPresent(
            cause ->
                LOG.atWarn()
                    .addKeyValue("cause", cause)
                    .log("files with non-ASCII names cannot be opened or served"));
  }
}
