package io.starling.administration;

import io.starling.router.memory.TopicMatch;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Fate;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks all nodes about the current state and the recent failures of one realm. */
final class WhyEvidence {

  private static final Uri CALLEES = Uri.of("starling.nodes.callees");
  private static final Uri SUBSCRIBERS = Uri.of("starling.nodes.subscribers");
  private static final Uri REALMS_JOINED = Uri.of("starling.nodes.realms_joined");

  /**
   * A subscription, registration or connection that ended against its client's wish.
   *
   * @param time truncated to seconds
   */
  record Ending(Fate cause, long session, String authid, Instant time) {

    boolean isOf(String userOrSession) {
      return userOrSession.equals(authid) || userOrSession.equals(Long.toString(session));
    }

    /** Returns whether its user is known to lack a permission now. */
    boolean isStillRefused(WhyAccess access, String permission, Uri uri) {
      return access.realm().isSecurityEnabled()
          && !access.permissions(authid, permission, uri).stream().allMatch(Check::holds);
    }
  }

  private final MetaApi meta;
  private final Uri realm;
  private final boolean coversAllRealms;
  private final WhyReport report;

  /**
   * Creates the evidence for one request.
   *
   * @param coversAllRealms whether the caller may learn about other realms
   * @param report records the nodes that do not answer
   */
  WhyEvidence(MetaApi meta, Uri realm, boolean coversAllRealms, WhyReport report) {
    this.meta = meta;
    this.realm = realm;
    this.coversAllRealms = coversAllRealms;
    this.report = report;
  }

  /** Returns the registration that matches a procedure, with its callees. */
  Map<?, ?> route(Uri procedure) {
    return reported(ask(CALLEES, procedure.text()));
  }

  /** Returns the sessions of a user, with their subscriptions. */
  Map<?, ?> subscribers(Uri topic, String userOrSession) {
    return reported(ask(SUBSCRIBERS, topic.text(), userOrSession));
  }

  /** Returns whether a user or session id has an open session. */
  boolean isConnected(String userOrSession) {
    return ((Map<?, ?>) ask(SUBSCRIBERS, realm.text(), userOrSession).args().getFirst())
                .get("sessions")
            instanceof List<?> all
        && !all.isEmpty();
  }

  /** Returns the other realms that a user has joined; empty if the caller may not know them. */
  List<String> otherRealms(String userOrSession) {
    if (!coversAllRealms) {
      return List.of();
    }
    return ((List<?>) ask(REALMS_JOINED, userOrSession).args().getFirst())
        .stream().map(String::valueOf).filter(uri -> !uri.equals(realm.text())).toList();
  }

  /** Returns a user's latest refused login. */
  Optional<Map<?, ?>> refusedLogin(String user) {
    return remembered(TraceProcedures.LOGINS)
        .filter(login -> user.equals(login.get("authid")))
        .findFirst();
  }

  /** Returns the connections that the router has closed, the latest first. */
  Stream<Ending> closedConnections() {
    return endings(remembered(TraceProcedures.LOSSES), Fate.OVERSIZED, Fate.QUEUE_FULL);
  }

  /** Returns the ended subscriptions or registrations that matched a URI, the latest first. */
  Stream<Ending> ended(MessageType request, Uri uri) {
    return endings(lossesOf(request, uri), Fate.REVOKED, Fate.BRIDGE_DISCONNECTED);
  }

  /** Returns the latest matching registration that was refused as an unsupported feature. */
  Optional<Map<?, ?>> unsupportedRegistration(Uri procedure) {
    return lossesOf(MessageType.REGISTER, procedure)
        .filter(loss -> Fate.FEATURE_NOT_SUPPORTED.label().equals(loss.get("cause")))
        .findFirst();
  }

  private Stream<Map<?, ?>> lossesOf(MessageType request, Uri uri) {
    return remembered(TraceProcedures.LOSSES)
        .filter(loss -> request.name().equals(loss.get("type")) && matches(loss, uri));
  }

  private static boolean matches(Map<?, ?> loss, Uri uri) {
    MatchPolicy match =
        Arrays.stream(MatchPolicy.values())
            .filter(policy -> policy.wireName().equals(loss.get("match")))
            .findFirst()
            .orElse(MatchPolicy.EXACT);
    return loss.get("uri") instanceof String pattern
        && TopicMatch.matches(match, Uri.of(pattern), uri);
  }

  private static Stream<Ending> endings(Stream<Map<?, ?>> losses, Fate... causes) {
    return losses.flatMap(
        loss ->
            Arrays.stream(causes)
                .filter(cause -> cause.label().equals(loss.get("cause")))
                .map(
                    cause ->
                        new Ending(
                            cause,
                            number(loss, "to_session"),
                            String.valueOf(loss.get("to_authid")),
                            timeOf(loss))));
  }

  /** Returns the time of a loss or a refused login, truncated to seconds. */
  static Instant timeOf(Map<?, ?> entry) {
    return Instant.ofEpochMilli(number(entry, "time")).truncatedTo(ChronoUnit.SECONDS);
  }

  /** Returns a number in a node's answer; 0 if the node did not send it. */
  static long number(Map<?, ?> entry, String key) {
    return entry.get(key) instanceof Number number ? number.longValue() : 0;
  }

  /** Returns this realm's entries in a list that each node keeps, the latest first. */
  private Stream<Map<?, ?>> remembered(Uri list) {
    return ((List<?>) ask(list).args().getFirst())
        .stream()
            .flatMap(node -> ((List<?>) ((List<?>) node).getLast()).stream())
            .<Map<?, ?>>map(entry -> (Map<?, ?>) entry)
            .filter(entry -> realm.text().equals(entry.get("realm")))
            .sorted(Comparator.<Map<?, ?>>comparingLong(entry -> number(entry, "time")).reversed());
  }

  private Map<?, ?> reported(CallOutcome outcome) {
    if (outcome.kwargs().get("unreachable") instanceof List<?> silent) {
      silent.forEach(node -> report.addSilentNode(String.valueOf(node)));
    }
    return (Map<?, ?>) outcome.args().getFirst();
  }

  private CallOutcome ask(Uri procedure, Object... args) {
    CallOutcome outcome = meta.call(realm, procedure, List.of(args), Map.of());
    if (outcome instanceof CallOutcome.Failure failure) {
      throw AdminException.of(failure);
    }
    return outcome;
  }
}
