package io.starling.router.meta;

import io.starling.wamp.uri.MatchPolicy;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Registration or subscription ids grouped by match policy, for the list procedures. */
public final class IdsByMatch {

  private final Map<MatchPolicy, List<Long>> ids = new EnumMap<>(MatchPolicy.class);

  public IdsByMatch() {
    for (MatchPolicy match : MatchPolicy.choices()) {
      ids.put(match, new ArrayList<>());
    }
  }

  public void add(MatchPolicy match, long id) {
    ids.computeIfAbsent(match, _ -> new ArrayList<>()).add(id);
  }

  /** Returns one page across all lists, keyed by policy name. */
  public Map<String, List<Long>> page(Page page) {
    Set<Long> shown = new HashSet<>(page.ofParts(List.copyOf(ids.values())));
    Map<String, List<Long>> named = new LinkedHashMap<>();
    ids.forEach(
        (match, all) ->
            named.put(match.wireName(), page.of(all).stream().filter(shown::contains).toList()));
    return named;
  }

  /**
   * Returns the option {@code match} of a dict argument. It defaults to exact.
   *
   * @throws Refusal if it is not a match policy
   */
  public static MatchPolicy matchOption(MetaCall call, int index) {
    Object name = call.dict(index).get("match");
    MatchPolicy match = name == null ? MatchPolicy.EXACT : MatchPolicy.of(String.valueOf(name));
    if (match == null) {
      throw Refusal.invalidArgument("match: expected exact, prefix or wildcard");
    }
    return match;
  }
}
