package io.starling.administration;

import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A feature's contribution to {@code starling why}. A realm's administrators see the checks, so
 * they must not contain secrets or anything about other realms.
 *
 * <p>Threads: safe for all. The methods may block.
 */
public interface Explainer {

  /** Contributes nothing. */
  Explainer NONE = new Explainer() {};

  /**
   * What a feature's queue does with an event for one of a subscriber's clients.
   *
   * @param user whose permissions apply at delivery
   * @param session the open session that gets its events only through this queue, or 0
   * @param check holds if the queue takes the event
   * @param arrival the verb for the verdict if it does, such as "is queued for"
   */
  record Queue(String user, long session, Check check, String arrival) {}

  /** Returns the URI for a name in the feature's own syntax, or null if it is no such name. */
  default @Nullable Uri resolve(String name) {
    return null;
  }

  /**
   * Returns further checks for an event. The first one that fails becomes the verdict, unless the
   * publisher is refused.
   *
   * @param subscriber a user name or a session id
   */
  default List<Check> onEvent(Uri realm, Uri topic, String publisher, String subscriber) {
    return List.of();
  }

  /** Returns the subscriber's queues, which the router's subscriptions do not show. */
  default List<Queue> queues(Uri realm, Uri topic, String subscriber, Receivers receivers) {
    return List.of();
  }

  /** Returns why a connected subscriber lacks a subscription that the feature has stored. */
  default List<Check> onMissingSubscription(Uri realm, Uri topic, String subscriber) {
    return List.of();
  }

  /** Returns why a procedure that the feature should provide has no callee. */
  default List<Check> onMissingCallee(Uri realm, Uri procedure) {
    return List.of();
  }

  /** Returns an explainer that asks this one, and then another. */
  default Explainer and(Explainer second) {
    Explainer first = this;
    return new Explainer() {
      @Override
      public @Nullable Uri resolve(String name) {
        Uri resolved = first.resolve(name);
        return resolved == null ? second.resolve(name) : resolved;
      }

      @Override
      public List<Check> onEvent(Uri realm, Uri topic, String publisher, String subscriber) {
        return Stream.of(first, second)
            .flatMap(each -> each.onEvent(realm, topic, publisher, subscriber).stream())
            .toList();
      }

      @Override
      public List<Queue> queues(Uri realm, Uri topic, String subscriber, Receivers receivers) {
        return Stream.of(first, second)
            .flatMap(each -> each.queues(realm, topic, subscriber, receivers).stream())
            .toList();
      }

      @Override
      public List<Check> onMissingSubscription(Uri realm, Uri topic, String subscriber) {
        return Stream.of(first, second)
            .flatMap(each -> each.onMissingSubscription(realm, topic, subscriber).stream())
            .toList();
      }

      @Override
      public List<Check> onMissingCallee(Uri realm, Uri procedure) {
        return Stream.of(first, second)
            .flatMap(each -> each.onMissingCallee(realm, procedure).stream())
            .toList();
      }
    };
  }
}
