package io.starling.router;

import io.starling.router.port.IngressEvent;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Validator;
import io.starling.router.port.Validator.Verdict;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates a batch of events from another system in order, and publishes the valid ones together.
 *
 * <p>Threads: one at a time. It starts on the caller's, and can continue on the validator's.
 */
final class IngressValidation {

  /** Publishes events, and reports each one's error or null. */
  interface Publisher {
    void accept(List<IngressEvent> events, Consumer<List<@Nullable Uri>> then);
  }

  private final Validator.Checks checks;
  private final List<IngressEvent> events;
  private final Publisher publisher;
  private final Consumer<List<@Nullable Uri>> then;
  private final List<IngressEvent> valid = new ArrayList<>();
  private final List<@Nullable Uri> errors = new ArrayList<>();

  private IngressValidation(
      Validator.Checks checks,
      List<IngressEvent> events,
      Publisher publisher,
      Consumer<List<@Nullable Uri>> then) {
    this.checks = checks;
    this.events = events;
    this.publisher = publisher;
    this.then = then;
  }

  /** Publishes events, after validating them if the realm has checks. */
  static void publish(
      Validator.@Nullable Checks checks,
      List<IngressEvent> events,
      Publisher publisher,
      Consumer<List<@Nullable Uri>> then) {
    if (checks == null) {
      publisher.accept(events, then);
    } else {
      new IngressValidation(checks, events, publisher, then).validateRest();
    }
  }

  static boolean isEnforced(Validator.@Nullable Checks checks, Uri topic) {
    Validator.Check check = checks == null ? null : checks.find(Validator.Part.EVENT, topic, null);
    return check != null && check.isEnforced();
  }

  private void validateRest() {
    while (errors.size() < events.size()) {
      Verdict verdict = validate(events.get(errors.size()));
      if (verdict == null) {
        return;
      }
      add(verdict);
    }
    publisher.accept(valid, this::report);
  }

  private @Nullable Verdict validate(IngressEvent event) {
    if (isHeldUp()) {
      return new Verdict(WampUris.UNAVAILABLE, "", "");
    }
    Validator.Check check = checks.find(Validator.Part.EVENT, event.topic(), null);
    if (check == null) {
      return Verdict.ACCEPTED;
    }
    String source = event.source();
    Party sender = source == null ? Party.ROUTER : new Party("", 0, source, null);
    boolean isOpaque = event.options().passthru() != null;
    return check.validate(
        new Validator.Input(event.topic(), event.payload(), isOpaque, sender),
        later -> {
          add(later);
          validateRest();
        });
  }

  /** Returns whether the sender will retry the previous event. */
  private boolean isHeldUp() {
    Uri previous = errors.isEmpty() ? null : errors.getLast();
    return previous != null
        && (isUnavailable(previous) || events.get(errors.size() - 1).waitsIfInvalid());
  }

  private static boolean isUnavailable(@Nullable Uri error) {
    return error != null && error.equals(WampUris.UNAVAILABLE);
  }

  private void add(Verdict verdict) {
    if (verdict.error() == null) {
      valid.add(events.get(errors.size()));
    }
    errors.add(verdict.error());
  }

  /** The sender retries everything after an unavailable event, so those results are not final. */
  private void report(List<@Nullable Uri> published) {
    int next = 0;
    List<@Nullable Uri> all = new ArrayList<>();
    Uri last = null;
    for (Uri error : errors) {
      if (!isUnavailable(last)) {
        last = error == null ? published.get(next++) : error;
      }
      all.add(last);
    }
    then.accept(all);
  }
}
