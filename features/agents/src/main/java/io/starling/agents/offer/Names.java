package io.starling.agents.offer;

import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the administrators of a realm have agents know its procedures and topics by.
 *
 * @param chosen who has the names that administrators have chosen
 * @param chosenUris who has the URIs of resources that they have chosen
 */
public record Names(Uri realm, Map<String, Subject> chosen, Map<String, Subject> chosenUris) {

  /** A procedure or topic. */
  record Subject(Uri uri, boolean isTopic) {}

  /**
   * Makes those of a realm.
   *
   * @param procedures what administrators have written of them
   * @param topics the same of topics
   */
  public static Names of(
      Uri realm, Map<Uri, Map<String, Object>> procedures, Map<Uri, Map<String, Object>> topics) {
    Names names = new Names(realm, new HashMap<>(), new HashMap<>());
    names.add(procedures, false);
    names.add(topics, true);
    return names;
  }

  /** Of those that are chosen twice, the first URI in the alphabet has the name, on all nodes. */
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
