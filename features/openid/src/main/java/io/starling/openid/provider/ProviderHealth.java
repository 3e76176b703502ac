package io.starling.openid.provider;

import io.starling.kit.Feature;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.wamp.text.FailureText;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One provider's counters and current failure on this node.
 *
 * <p>Threads: safe for all.
 */
public final class ProviderHealth {

  public static final Metrics METRICS = new Metrics("starling.openid");

  private static final Logger LOG = LoggerFactory.getLogger(ProviderHealth.class);
  private static final Metric LOGINS =
      METRICS.counter(
          "logins",
          "Logins at an OpenID provider that reached the callback, by outcome.",
          "realm",
          "provider",
          "outcome");
  private static final Metric REFRESHES =
      METRICS.counter(
          "refreshes",
          "Token refreshes at an OpenID provider, by outcome.",
          "realm",
          "provider",
          "outcome");

  /** The end of a login or a refresh. */
  public enum Outcome {
    ACCEPTED,
    /** The user or the request was refused. */
    REFUSED,
    /** The provider was unreachable, or its response was unusable. */
    FAILED
  }

  /** A request that can be refused. Anyone can cause a refusal, so none raises an alarm. */
  public enum Refusal {
    LOGIN,
    REFRESH,
    /** A back-channel logout. */
    LOGOUT;

    public String column() {
      return "refused_" + name().toLowerCase(Locale.ROOT);
    }
  }

  private record Failure(String reason, Instant at) {}

  private final Subject subject;
  private final InstantSource clock;
  private final Map<Outcome, Long> logins = new ConcurrentHashMap<>();
  private final Map<Outcome, Long> refreshes = new ConcurrentHashMap<>();
  private final Map<Refusal, Failure> refusals = new ConcurrentHashMap<>();
  private final Contact contact;

  ProviderHealth(Subject subject, InstantSource clock) {
    this.subject = subject;
    this.clock = clock;
    this.contact = Contact.onDemand(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()));
  }

  public void countLogin(Outcome outcome) {
    logins.merge(outcome, 1L, Long::sum);
  }

  public void countRefresh(Outcome outcome) {
    refreshes.merge(outcome, 1L, Long::sum);
  }

  public void succeeded() {
    contact.succeeded();
  }

  /** Records a failure. Only the first one of an outage is logged. */
  public void failed(Exception cause) {
    String reason = FailureText.of(cause);
    if (contact.problem() == null) {
      LOG.atWarn()
          .addKeyValue("realm", subject.realm())
          .addKeyValue("provider", subject.name())
          .addKeyValue("error", reason)
          .log("a request to an OpenID provider failed");
    }
    contact.failed(reason);
  }

  /** Records a refusal. At most one of each kind is logged per second. */
  public void refused(Refusal kind, String reason) {
    Failure latest =
        new Failure(
            reason.replaceAll("\\p{C}", " "), clock.instant().truncatedTo(ChronoUnit.SECONDS));
    Failure before = refusals.put(kind, latest);
    if (before == null || !before.at.equals(latest.at)) {
      LOG.atInfo()
          .addKeyValue("realm", subject.realm())
          .addKeyValue("provider", subject.name())
          .addKeyValue(kind.column(), latest.reason)
          .log("an OpenID request was refused");
    }
  }

  /**
   * Passes on the latest refusal of each kind. It starts with its time, so the newest sorts last.
   */
  public void forEachRefusal(BiConsumer<Refusal, String> action) {
    refusals.forEach((kind, latest) -> action.accept(kind, latest.at + " " + latest.reason));
  }

  public Status status() {
    return new Evidence().partner(contact).statusOf(subject);
  }

  public List<Feature.Measure> measures() {
    List<Feature.Measure> measures = new ArrayList<>();
    for (Outcome outcome : Outcome.values()) {
      String[] labels = {
        subject.realm().text(), subject.name(), outcome.name().toLowerCase(Locale.ROOT)
      };
      measures.add(LOGINS.of(logins.getOrDefault(outcome, 0L), labels));
      measures.add(REFRESHES.of(refreshes.getOrDefault(outcome, 0L), labels));
    }
    return measures;
  }
}
