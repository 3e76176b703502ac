package io.starling.administration;

import io.starling.administration.Explainer.Steering;
import io.starling.administration.Explainer.Targets;
import io.starling.administration.WhyEvidence.Ending;
import io.starling.router.port.Fate;
import io.starling.router.port.Rejection;
import io.starling.security.model.Permission;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the callee that would receive a call, or the reason why there is none. */
record WhyCall(Uri procedure, WhyAccess access, WhyEvidence evidence, WhyReport report) {

  /** A callee's open calls are mentioned when the oldest has reached this age. */
  private static final Duration OVERDUE = Duration.ofSeconds(2);

  private static final String NO_RECEIVER = "nobody";

  /** Adds the checks to the report, and returns a description of the receiver. */
  String findReceiver(Explainer features, String caller, Set<String> groups) {
    Uri realm = access.realm().uri();
    Map<?, ?> route = evidence.route(procedure);
    if (route.get("callees") instanceof List<?> callees) {
      String policy = String.valueOf(route.get("invoke"));
      String registration = route.get("uri") + " (" + route.get("match") + ", " + policy + ")";
      report.require(
          Check.passes(
              "registration",
              "it matches "
                  + registration
                  + ", with "
                  + callees.size()
                  + (callees.size() == 1 ? " callee" : " callees")));
      Targets targets =
          new Targets(labelled(callees), Boolean.TRUE.equals(route.get("has_connector")));
      Steering steering = features.onCall(realm, procedure, caller, groups, targets);
      return steering == null ? choose(callees, policy) : steer(steering, callees, policy);
    }
    if (Boolean.TRUE.equals(route.get("is_of_router"))) {
      report.require(Check.passes("registration", "the router itself provides this procedure"));
      return "the router";
    }
    Steering steering =
        features.onCall(realm, procedure, caller, groups, new Targets(List.of(), false));
    if (steering != null) {
      note(steering);
    }
    List<Check> explanations = features.onMissingCallee(realm, procedure);
    explanations.forEach(report::require);
    if (explanations.stream().allMatch(Check::holds)) {
      report.require(missingCallee());
    }
    return NO_RECEIVER;
  }

  private static List<Explainer.Callee> labelled(List<?> callees) {
    return callees.stream()
        .map(each -> (Map<?, ?>) each)
        .map(
            callee ->
                new Explainer.Callee(
                    WhyEvidence.number(callee, "session"),
                    callee.get("labels") instanceof Map<?, ?> labels ? labels : Map.of()))
        .toList();
  }

  private String steer(Steering steering, List<?> callees, String policy) {
    note(steering);
    List<?> chosen =
        callees.stream()
            .filter(
                it -> steering.sessions().contains(WhyEvidence.number((Map<?, ?>) it, "session")))
            .toList();
    if (steering.reachesConnector()) {
      return chosen.stream().anyMatch(it -> ((Map<?, ?>) it).get("refusal") == null)
          ? choose(chosen, policy) + ", or to the connector"
          : "the connector";
    }
    if (chosen.isEmpty()) {
      report.require(
          Check.fails(
                  "policy",
                  "no callee has a label that the policy selects",
                  "start a callee with one of the policy's labels, or edit 'split' in the policy")
              .causedBy(Fate.UNAVAILABLE));
      return NO_RECEIVER;
    }
    return choose(chosen, policy);
  }

  private void note(Steering steering) {
    steering.checks().forEach(report::note);
    if (steering.waitTime() != null) {
      report.qualifyFailure(
          "after waiting for up to " + steering.waitTime() + ", unless this changes");
    }
  }

  private Check missingCallee() {
    String missing = report.notFound(Fate.NO_SUCH_PROCEDURE.text());
    Optional<Ending> last = evidence.ended(MessageType.REGISTER, procedure).findFirst();
    Optional<Ending> cause = last.filter(this::stillExplains);
    if (cause.isEmpty()) {
      last.filter(ending -> evidence.isConnected(Long.toString(ending.session())))
          .ifPresent(this::noteRevocation);
    }
    return cause
        .map(ending -> Check.fails("registration", missing + "; " + text(ending), ending.cause()))
        .or(() -> evidence.unsupportedRegistration(procedure).map(it -> unsupported(missing, it)))
        .orElse(Check.fails("registration", missing, Fate.NO_SUCH_PROCEDURE));
  }

  /** A client that has returned since a registration ended could have registered again. */
  private boolean stillExplains(Ending ending) {
    return ending.cause() == Fate.REVOKED
        ? ending.isStillRefused(access, Permission.REGISTER, procedure)
        : !evidence.isConnected(ending.authid());
  }

  /** Few clients register again by themselves when their permission returns. */
  private void noteRevocation(Ending ending) {
    String remedy = "make session " + ending.session() + " register again";
    report.note(Check.fails("callee", text(ending) + ", and is still connected", remedy));
  }

  private static Check unsupported(String missing, Map<?, ?> refusal) {
    String text =
        missing
            + "; session "
            + refusal.get("from")
            + " tried to register it at "
            + WhyEvidence.timeOf(refusal)
            + ", but "
            + refusal.get("text");
    return Check.fails("registration", text, "upgrade that client, or send it events instead")
        .causedBy(Fate.NO_SUCH_PROCEDURE);
  }

  private static String text(Ending ending) {
    return ending.cause() == Fate.REVOKED
        ? ending.authid() + " lost the permission to register the procedure at " + ending.time()
        : "the bridge that offered the procedure (logged in as "
            + ending.authid()
            + ") disconnected at "
            + ending.time();
  }

  private String choose(List<?> callees, String policy) {
    List<String> ready = new ArrayList<>();
    Check obstacle = refusal("callees", "", Rejection.GONE);
    for (Object each : callees) {
      Map<?, ?> callee = (Map<?, ?>) each;
      String name = name(callee);
      if (callee.get("refusal") instanceof String label) {
        Rejection rejection = Rejection.valueOf(label.toUpperCase(Locale.ROOT));
        report.note(refusal("callee", name + " is not accepting calls: ", rejection));
        obstacle = refusal("callees", "", rejection);
      } else if (Boolean.TRUE.equals(callee.get("is_unserved"))) {
        obstacle = unserved(name);
        report.note(obstacle);
      } else {
        ready.add(name + remark(callee));
        report.note(Check.passes("callee", "calls are accepted by " + ready.getLast()));
      }
    }
    if (ready.isEmpty()) {
      report.concludeWith(obstacle);
      return NO_RECEIVER;
    }
    return ready.size() == 1
        ? ready.getFirst()
        : "one of " + ready.size() + " sessions, chosen by " + policy;
  }

  private static String name(Map<?, ?> callee) {
    String session =
        "session "
            + callee.get("session")
            + (callee.get("node") == null ? "" : " on node " + callee.get("node"));
    return isBridge(callee) ? "a bridge (" + session + ")" : session;
  }

  private static boolean isBridge(Map<?, ?> callee) {
    return Boolean.TRUE.equals(callee.get("is_bridge"));
  }

  private static String remark(Map<?, ?> callee) {
    Duration oldest = Duration.ofMillis(WhyEvidence.number(callee, "oldest_ms"));
    long open = WhyEvidence.number(callee, "open");
    if (oldest.compareTo(OVERDUE) >= 0) {
      return ", which has not answered "
          + (open == 1 ? "1 call for " : open + " calls for up to ")
          + oldest.toSeconds()
          + " s";
    }
    return isBridge(callee) ? ", which needs a callee on its other side" : "";
  }

  private static Check unserved(String bridge) {
    return Check.fails(
            "callee",
            "calls are routed to "
                + bridge
                + ", but the last one found no callee on the other side of the bridge",
            "run `starling why call` on the other side, and start the service there")
        .causedBy(Fate.NO_SUCH_PROCEDURE);
  }

  private static Check refusal(String rule, String prefix, Rejection why) {
    Fate cause = why == Rejection.UNREACHABLE ? Fate.NETWORK_FAILURE : Fate.of(why.error());
    return Check.fails(rule, prefix + why.text(), cause);
  }
}
