package io.starling.contract;

import io.starling.router.port.Descriptions;
import io.starling.router.port.Outlet;
import io.starling.router.port.Validator;
import io.starling.router.port.Validator.Verdict;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Makes a node refuse the next publication on one topic, with any error. */
final class Faults implements Outlet, Validator.Check {

  static final Uri REALM = Uri.of("refusing");
  static final Uri TOPIC = Uri.of("com.refused");

  /** When the node refuses a publication. */
  enum Moment {
    /** Before routing, as a contract does. The error has no keyword arguments. */
    EARLY,
    /** After routing, as a queue does. */
    LATE
  }

  private final AtomicInteger attempts = new AtomicInteger();
  private volatile Moment moment;
  private volatile Failure failure;

  /** Takes the place of the realm's contracts, because a node can have only one validator. */
  @SuppressWarnings("unchecked") // The type of the field.
  void validateFor(Member node) throws ReflectiveOperationException {
    Validator validator =
        node.context()
            .features()
            .extensions()
            .get(Descriptions.class, Descriptions.NONE)
            .validator();
    Field checks = validator.getClass().getDeclaredField("checks");
    checks.setAccessible(true);
    ((Map<Uri, Validator.Checks>) checks.get(validator))
        .put(REALM, (_, uri, _) -> uri.equals(TOPIC) ? this : null);
  }

  void refuseOnce(Moment when, Failure error) {
    moment = when;
    failure = error;
    attempts.set(0);
  }

  /** Returns how often the publication has reached the point at which it was refused. */
  int attempts() {
    return attempts.get();
  }

  private boolean refuses(Moment now) {
    return now == moment && attempts.incrementAndGet() == 1;
  }

  @Override
  public Verdict validate(Validator.Input input, Consumer<Verdict> later) {
    return validateNow(input);
  }

  @Override
  public Verdict validateNow(Validator.Input input) {
    return refuses(Moment.EARLY)
        ? new Verdict(failure.error(), failure.reason(), failure.reason())
        : Verdict.ACCEPTED;
  }

  @Override
  public boolean isEnforced() {
    return true;
  }

  @Override
  public boolean wants(Uri realm, Uri topic) {
    return realm.equals(REALM) && topic.equals(TOPIC);
  }

  @Override
  public boolean wantsRelayed(Uri realm, Uri topic) {
    return wants(realm, topic);
  }

  @Override
  public Taken take(Outgoing event, Consumer<Failure> then) {
    then.accept(refuses(Moment.LATE) ? failure : null);
    return Taken.LATER;
  }
}
