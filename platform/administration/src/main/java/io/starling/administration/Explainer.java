package io.starling.administration;

import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A feature's contribution to {@code starling why}, {@code diff} and {@code doctor}. A realm's
 * administrators see the checks, so they must not contain secrets or anything about other realms.
 *
 * <p>Threads: safe for all. The methods may block.
 */
public interface Explainer {

  /** Contributes nothing. */
  Explainer NONE = new Explainer() {};

  /**
   * What a feature's queue does with an event for one of a subscriber's clients.
   *
   * @param user whose permissions apply at delivery; null if the check covers them
   * @param session the open session that gets its events only through this queue, or 0
   * @param check holds if the queue takes the event
   * @param arrival the verb for the verdict if it does, such as "is queued for"
   */
  record Queue(@Nullable String user, long session, Check check, String arrival) {}

  /** A callee of the registration that a call matches. */
  record Callee(long session, Map<?, ?> labels) {}

  /**
   * What can serve a call.
   *
   * @param hasConnector whether a connector serves the procedure too
   */
  record Targets(List<Callee> callees, boolean hasConnector) {}

  /**
   * What a call policy does with a call.
   *
   * @param sessions the callees that the call can go to
   * @param reachesConnector whether the call can go to a connector
   * @param waitTime how long the call waits for one of them, as text; null if it does not wait
   */
  record Steering(
      List<Check> checks,
      Set<Long> sessions,
      boolean reachesConnector,
      @Nullable String waitTime) {}

  /**
   * Returns what a call policy does with a call, or null if none applies.
   *
   * @param groups the caller's groups from external logins
   */
  default @Nullable Steering onCall(
      Uri realm, Uri procedure, String caller, Set<String> groups, Targets targets) {
    return null;
  }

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

  /** Returns further checks for a call. */
  default List<Check> onCall(Uri realm, Uri procedure, String caller) {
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

  /**
   * Names the waiting data that is lost if some users are deleted, such as "3 queued MQTT messages
   * of user ann".
   *
   * @throws AdminException if this node cannot find out
   */
  default List<String> waitingFor(Uri realm, Set<String> users) {
    return List.of();
  }

  /**
   * Returns warnings about the whole cluster for {@code doctor}, which only the master realm has.
   */
  default List<String> risks() {
    return List.of();
  }

  /** Returns an explainer that asks this one, and then another. */
  default Explainer and(Explainer second) {
    Explainer first = this;
    return new Explainer() {
      @Override
      public List<String> risks() {
        return Stream.concat(first.risks().stream(), second.risks().stream()).toList();
      }

      @Override
      public List<String> waitingFor(Uri realm, Set<String> users) {
        return Stream.of(first, second)
            .flatMap(each -> each.waitingFor(realm, users).stream())
            .toList();
      }

      @Override
      public @Nullable Uri resolve(String name) {
        Uri resolved = first.resolve(name);
        return resolved == null ? second.resolve(name) : resolved;
      }

      @Override
      public @Nullable Steering onCall(
          Uri realm, Uri procedure, String caller, Set<String> groups, Targets targets) {
        Steering steering = first.onCall(realm, procedure, caller, groups, targets);
        return steering == null
            ? second.onCall(realm, procedure, caller, groups, targets)
            : steering;
      }

      @Override
      public List<Check> onEvent(Uri realm, Uri topic, String publisher, String subscriber) {
        return Stream.of(first, second)
            .flatMap(each -> each.onEvent(realm, topic, publisher, subscriber).stream())
            .toList();
      }

      @Override
      public List<Check> onCall(Uri realm, Uri procedure, String caller) {
        return Stream.of(first, second)
            .flatMap(each -> each.onCall(realm, procedure, caller).stream())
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
