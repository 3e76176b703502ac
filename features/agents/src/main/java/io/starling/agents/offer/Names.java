package io.starling.agents.offer;

import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The names and resource URIs that a realm's administrators have chosen in their descriptions.
 *
 * @param chosen the procedure or topic of each name
 * @param chosenUris the procedure or topic of each resource URI
 */
public record Names(Uri realm, Map<String, Subject> chosen, Map<String, Subject> chosenUris) {

  /** A procedure or topic. */
  record Subject(Uri uri, boolean isTopic) {}

  /**
   * Collects the names from a realm's descriptions.
   *
   * @param procedures the administrators' procedure descriptions
   * @param topics their topic descriptions
   */
  public static Names of(
      Uri realm, Map<Uri, Map<String, Object>> procedures, Map<Uri, Map<String, Object>> topics) {
    Names names = new Names(realm, new HashMap<>(), new HashMap<>());
    names.add(procedures, false);
    names.add(topics, true);
    return names;
  }

  /** If a name is chosen twice, the alphabetically first URI wins, so that all nodes agree. */
  private void add(Map<Uri, Map<String, Object>> written, boolean areTopics) {
    written.entrySet().stream()
        .sorted(Comparator.comparing(entry -> entry.getKey().text()))
        .forEach(
            entry -> {
              Subject subject = new Subject(entry.getKey(), areTopics);
              choose(chosen, entry.getValue().get("name"), subject);
              choose(chosenUris, entry.getValue().get("uri"), subject);
            });
  }

  private static void choose(
      Map<String, Subject> chosen, @Nullable Object wanted, Subject subject) {
    if (wanted instanceof String text) {
      chosen.putIfAbsent(text, subject);
    }
  }

  /** Returns whether an administrator has chosen a name for this offer. */
  boolean isNameOf(String name, Offer offer) {
    return new Subject(offer.uri, offer.isTopic).equals(chosen.get(name));
  }

  /** Returns whether an administrator has chosen the URI of a resource for this offer. */
  boolean isUriOf(String uri, Offer offer) {
    return new Subject(offer.uri, offer.isTopic).equals(chosenUris.get(uri));
  }
}
