package io.starling.administration;

import io.starling.administration.Explainer.Queue;
import io.starling.administration.WhyEvidence.Ending;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.Fate;
import io.starling.security.directory.Realm;
import io.starling.security.model.Permission;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ReceiverLists;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the sessions of one subscriber that would receive an event, or the reason why none would.
 *
 * @param subscriber a user name, a session id or an MQTT client id
 */
record WhyEvent(
    Uri topic, String subscriber, WhyAccess access, WhyEvidence evidence, WhyReport report) {

  /** One subscription of a session, as its node has described it. */
  private record Subscribed(
      String text, boolean matches, boolean isWithheld, boolean isLiveMap, boolean hasPosition) {

    static List<Subscribed> allOf(Map<?, ?> session) {
      return ((List<?>) Objects.requireNonNull(session.get("subscriptions")))
          .stream().map(row -> of((List<?>) row)).toList();
    }

    private static Subscribed of(List<?> row) {
      String text = row.get(0) + " (" + row.get(1) + ")";
      return new Subscribed(text, flag(row, 2), flag(row, 3), flag(row, 4), flag(row, 5));
    }

    /** An older node sends shorter rows. */
    private static boolean flag(List<?> row, int index) {
      return index < row.size() && Boolean.TRUE.equals(row.get(index));
    }
  }

  /**
   * Adds the checks to the report, and returns the end of the verdict for an event that arrives.
   *
   * @param options the options of PUBLISH
   */
  String explain(String publisher, Map<?, ?> options, Explainer features) {
    Receivers receivers = receivers(options);
    Map<?, ?> found = evidence.subscribers(topic, subscriber);
    if (!Boolean.TRUE.equals(found.get("is_open"))) {
      report.require(Check.fails("topic", Fate.INVALID_URI.text(), Fate.INVALID_URI));
    }
    List<?> open = found.get("sessions") instanceof List<?> all ? all : List.of();
    boolean isUser = access.knows(subscriber) || !open.isEmpty();
    List<Queue> queues =
        features.queues(realm().uri(), topic, subscriber, receivers).stream()
            .filter(queue -> !isUser || !isUnrelated(queue))
            .toList();
    List<?> sessions =
        open.stream().filter(session -> !isExplainedBy(queues, (Map<?, ?>) session)).toList();
    if (queues.isEmpty()
        && !sessions.isEmpty()
        && sessions.stream().noneMatch(WhyEvent::isSubscribed)) {
      explainLostPermission(String.valueOf(((Map<?, ?>) sessions.getFirst()).get("authid")));
      features.onMissingSubscription(realm().uri(), topic, subscriber).forEach(report::require);
    }
    boolean isRetained = Boolean.TRUE.equals(options.get("retain"));
    List<Fate> fates =
        sessions.stream().map(each -> check((Map<?, ?>) each, receivers, isRetained)).toList();
    int served = (int) fates.stream().filter(Fate.DELIVERED::equals).count();
    Optional<Fate> dropped = fates.stream().filter(it -> it != Fate.NO_SUBSCRIPTION).findFirst();
    String arrival = "reaches " + subscriber + (served > 1 ? ", in " + served + " sessions" : "");
    queues.forEach(queue -> report.note(queue.check()));
    Optional<Queue> taking = queues.stream().filter(queue -> queue.check().holds()).findFirst();
    if (served == 0 && taking.isPresent()) {
      String user = taking.get().user();
      if (user != null) {
        report.require(access.login(user));
        checkPermission(user);
      }
      arrival = taking.get().arrival() + " " + subscriber;
    } else if (dropped.isEmpty() && !queues.isEmpty()) {
      report.concludeWith(queues.getFirst().check());
    } else if (sessions.isEmpty()) {
      explainAbsence();
    } else if (dropped.isEmpty()) {
      String text = report.notFound(subscriber + " has not subscribed to the topic");
      report.concludeWith(Check.fails("subscription", text, Fate.NO_SUBSCRIPTION));
    } else if (served == 0) {
      report.concludeWith(Check.fails("session", dropped.get().text(), dropped.get()));
    } else if (excludesPublisher(options, publisher, sessions)) {
      report.note(
          Check.fails("publisher", Fate.PUBLISHER_EXCLUDED.text(), Fate.PUBLISHER_EXCLUDED));
    }
    noteHistory();
    return arrival;
  }

  /** Returns whether a queue belongs to no user, and reads another topic. */
  private static boolean isUnrelated(Queue queue) {
    return queue.user() == null && queue.check().cause() == Fate.NO_SUBSCRIPTION;
  }

  /**
   * Returns whether a queue explains a session. A group's member receives events without a
   * subscription in the router.
   */
  private static boolean isExplainedBy(List<Queue> queues, Map<?, ?> session) {
    long id = WhyEvidence.number(session, "session");
    return queues.stream()
        .anyMatch(
            queue -> queue.session() == id || (queue.check().holds() && !isSubscribed(session)));
  }

  private Realm realm() {
    return access.realm();
  }

  private void explainAbsence() {
    boolean isSession = subscriber.matches("[0-9]+") && !access.knows(subscriber);
    List<String> elsewhere = evidence.otherRealms(subscriber);
    if (!isSession) {
      report.require(access.login(subscriber));
      checkPermission(subscriber);
    }
    String absent =
        report.notFound(
            isSession ? "there is no session " + subscriber : subscriber + " has no open session");
    Optional<Check> failure = latestFailure(absent);
    failure.ifPresent(report::require);
    if (!elsewhere.isEmpty()) {
      report.require(
          Check.fails(
              "realm",
              subscriber + " has joined " + String.join(" and ", elsewhere) + ", not " + realm(),
              "make the publisher and the subscriber join the same realm"));
    } else if (failure.isEmpty()) {
      report.require(
          Check.fails(
              "session",
              absent,
              isSession
                  ? "a client gets a new session id when it reconnects: name its user instead"
                  : "start the client, and check that it joins " + realm()));
    }
  }

  /** Returns the subscriber's last closed connection or refused login, whichever is more recent. */
  private Optional<Check> latestFailure(String absent) {
    Ending closed =
        evidence.closedConnections().filter(it -> it.isOf(subscriber)).findFirst().orElse(null);
    Map<?, ?> login = evidence.refusedLogin(subscriber).orElse(null);
    if (login != null && (closed == null || WhyEvidence.timeOf(login).isAfter(closed.time()))) {
      String refusal = WhyEvidence.timeOf(login) + " a login was refused: " + login.get("text");
      return Optional.of(
          Check.fails(
              "session", absent + "; at " + refusal, "see `starling why login " + realm() + "`"));
    }
    return Optional.ofNullable(closed)
        .map(
            it ->
                Check.fails(
                    "session", absent + "; at " + it.time() + " " + it.cause().text(), it.cause()));
  }

  private static boolean isSubscribed(Object session) {
    return Subscribed.allOf((Map<?, ?>) session).stream().anyMatch(Subscribed::matches);
  }

  /** These checks come before the sessions' subscriptions, so the first advice is the right one. */
  private void explainLostPermission(String user) {
    evidence
        .ended(MessageType.SUBSCRIBE, topic)
        .filter(ending -> ending.isOf(subscriber))
        .findFirst()
        .filter(
            ending ->
                evidence.isConnected(Long.toString(ending.session()))
                    || ending.isStillRefused(access, Permission.SUBSCRIBE, topic))
        .map(
            ending ->
                Check.fails(
                    "subscription",
                    user
                        + " lost the permission to subscribe, so the subscription ended at "
                        + ending.time(),
                    ending.cause()))
        .ifPresent(report::require);
    checkPermission(user);
  }

  private void checkPermission(String user) {
    if (!realm().isSecurityEnabled()) {
      return;
    }
    for (Check check : access.permissions(user, Permission.SUBSCRIBE, topic)) {
      String text = user + (check.holds() ? " may subscribe: " : " may not subscribe: ");
      report.require(check.withText(text + check.text()));
    }
  }

  /** Returns what would happen to the event for one session. */
  private Fate check(Map<?, ?> session, Receivers receivers, boolean isRetained) {
    Object clientId = session.get("client_id");
    String name =
        "session "
            + session.get("session")
            + (clientId == null ? "" : " (client " + clientId + ")");
    List<String> others = new ArrayList<>();
    String matching = null;
    String filtered = null;
    boolean waitsForClient = false;
    for (Subscribed each : Subscribed.allOf(session)) {
      if (!each.matches) {
        others.add(each.text);
      } else if (each.isLiveMap && !isRetained) {
        others.add("a live map of " + each.text + " that needs the PUBLISH option `retain`");
      } else if (each.isWithheld) {
        filtered = each.text;
      } else {
        matching = each.text;
        waitsForClient |= each.isLiveMap || each.hasPosition;
      }
    }
    if (matching == null && filtered != null) {
      String text = name + " has subscribed to " + filtered + ", but may not receive the topic";
      return misses("right", text, Fate.NOT_AUTHORIZED);
    }
    if (matching == null) {
      String has = others.isEmpty() ? "nothing" : String.join(", ", others);
      return misses("subscription", name + " has subscribed to " + has, Fate.NO_SUBSCRIPTION);
    }
    report.note(Check.passes("subscription", name + " has subscribed to " + matching));
    if (!receivers.include(
        WhyEvidence.number(session, "session"),
        String.valueOf(session.get("authid")),
        String.valueOf(session.get("authrole")),
        session.get("declined_groups") instanceof List<?> groups
            ? groups.stream().map(String::valueOf).toList()
            : List.of())) {
      return misses("lists", name + " is excluded by the PUBLISH options", Fate.NOT_LISTED);
    }
    return !waitsForClient && Boolean.TRUE.equals(session.get("is_slow"))
        ? misses("queue", "too many messages are queued for " + name, Fate.SLOW_READER)
        : Fate.DELIVERED;
  }

  private Fate misses(String rule, String text, Fate cause) {
    report.note(Check.fails(rule, text, cause));
    return cause;
  }

  /**
   * Returns whether {@code exclude_me} can exclude one of these sessions. It is unknown which of
   * the user's sessions would publish.
   */
  private static boolean excludesPublisher(Map<?, ?> options, String publisher, List<?> sessions) {
    return !Boolean.FALSE.equals(options.get("exclude_me"))
        && sessions.stream()
            .map(session -> (Map<?, ?>) session)
            .filter(session -> !session.containsKey("client_id")) // MQTT delivers own messages.
            .filter(
                session ->
                    Subscribed.allOf(session).stream().anyMatch(it -> it.matches && !it.isLiveMap))
            .anyMatch(session -> publisher.equals(session.get("authid")));
  }

  private void noteHistory() {
    realm().definition().histories().stream()
        .filter(history -> TopicMatch.matches(history.match(), history.uri(), topic))
        .findFirst()
        .ifPresent(
            history ->
                report.note(
                    Check.passes(
                        "history",
                        "events of the topic are stored, so offline subscribers can read them"
                            + " later: "
                            + history.uri())));
  }

  private static Receivers receivers(Map<?, ?> options) {
    try {
      return ReceiverLists.ofClient(options);
    } catch (IllegalArgumentException invalid) {
      throw AdminException.invalid("options." + invalid.getMessage());
    }
  }
}
