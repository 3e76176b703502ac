package io.starling.router.diagnostics.traffic;

import io.starling.router.port.UriPatterns;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** Selects procedures that get their own metrics. */
public record ProcedureSelection(
    @Key(doc = "The procedure or pattern.") Uri uri,
    @Key(fallback = "exact", doc = "How `uri` is matched.") MatchPolicy match,
    @Key(unset = "all realms", doc = "The realm of the procedures.") @Nullable Uri realm) {

  /** Refuses a URI that could never match. */
  public ProcedureSelection {
    String mistake = UriPatterns.mistake(match, uri);
    if (mistake != null) {
      throw ConfigException.of("uri", mistake);
    }
  }
}
