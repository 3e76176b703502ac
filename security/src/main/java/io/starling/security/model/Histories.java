package io.starling.security.model;

import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Names a realm's histories by their match policy and their topic or pattern. */
public final class Histories {

  private Histories() {}

  /** Returns the name of a history, such as {@code prefix com.shop.}. */
  public static String name(MatchPolicy match, Uri uri) {
    return HistoryList.name(match, uri);
  }

  /** Returns histories by their names, in their order. */
  public static Map<String, HistorySettings> byName(List<HistorySettings> histories) {
    Map<String, HistorySettings> all = new LinkedHashMap<>();
    histories.forEach(history -> all.put(name(history.match(), history.uri()), history));
    return all;
  }
}
