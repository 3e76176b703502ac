package io.starling.security.model;

import io.starling.router.port.HistorySettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What tells one history of a realm from another: how it matches, and its topic or pattern. */
public final class Histories {

  private Histories() {}

  /** Returns the name of a history, such as {@code prefix com.shop.}. */
  public static String name(MatchPolicy match, Uri uri) {
    return match.wireName() + " " + uri;
  }

  /** Returns histories by their names, in their order. */
  public static Map<String, HistorySettings> byName(List<HistorySettings> histories) {
    Map<String, HistorySettings> all = new LinkedHashMap<>();
    histories.forEach(history -> all.put(name(history.match(), history.uri()), history));
    return all;
  }

  /** Returns the history of exactly this topic or pattern, or null. */
  public static @Nullable HistorySettings find(
      List<HistorySettings> histories, MatchPolicy match, Uri uri) {
    return histories.stream()
        .filter(one -> one.match() == match && one.uri().equals(uri))
        .findAny()
        .orElse(null);
  }
}
