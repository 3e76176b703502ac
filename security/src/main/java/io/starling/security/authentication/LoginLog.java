package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.OperatorEvents;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs lock-outs and refused logins, with the reasons that clients do not see. Clients can trigger
 * these lines, so they are limited to {@value #PER_SECOND} per second.
 *
 * <p>Threads: safe for all.
 */
final class LoginLog {

  private static final Logger LOG = LoggerFactory.getLogger(RealmAuthenticator.class);
  private static final int PER_SECOND = 20;
  private static final int NAME_LENGTH = 100;

  /** A reason may name what is missing for each of a realm's methods. */
  private static final int REASON_LENGTH = 2_000;

  /** Line breaks and terminal control characters. */
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\u2028\u2029]");

  private final LongSupplier nanoTime;
  private final RefusedLogins remembered;
  private volatile OperatorEvents events = OperatorEvents.NONE;
  private long second;
  private int written;
  private long suppressed;

  LoginLog(LongSupplier nanoTime, RefusedLogins remembered) {
    this.nanoTime = nanoTime;
    this.remembered = remembered;
  }

  void reportTo(OperatorEvents operators) {
    events = operators;
  }

  void refused(Attempt attempt, @Nullable String method, Refusal refusal, String why) {
    String authid = printable(attempt.hello().authid());
    String text = printable(why, REASON_LENGTH);
    remembered.add(
        new RefusedLogins.Kind(
            attempt.realm().text(), authid, attempt.origin().address(), method, refusal, text));
    Map<String, Object> fields = clientOf(attempt);
    if (method != null) {
      fields.put("method", method);
    }
    fields.put("reason", refusal.label());
    fields.put("text", text);
    events.publish(attempt.realm(), "login.refused", fields);
    if (!mayWrite()) {
      return;
    }
    LOG.atLevel(Level.INFO)
        .addKeyValue("realm", attempt.realm())
        .addKeyValue("authid", authid)
        .addKeyValue("address", attempt.origin().address())
        .addKeyValue("method", method)
        .addKeyValue("reason", refusal.label())
        .log("login refused: {}", text);
  }

  void locked(Attempt attempt, Lockouts.Lock lock) {
    Map<String, Object> fields = clientOf(attempt);
    fields.put("by", lock.by().label());
    fields.put("duration_ms", lock.length().toMillis());
    events.publish(attempt.realm(), "login.locked", fields);
    if (!mayWrite()) {
      return;
    }
    LOG.atWarn()
        .addKeyValue("realm", attempt.realm())
        .addKeyValue("authid", printable(attempt.hello().authid()))
        .addKeyValue("address", attempt.origin().address())
        .log("logins are locked out by {} for {}", lock.by().label(), lock.length());
  }

  private static Map<String, Object> clientOf(Attempt attempt) {
    Map<String, Object> fields = new LinkedHashMap<>();
    String authid = printable(attempt.hello().authid());
    if (authid != null) {
      fields.put("authid", authid);
    }
    String address = attempt.origin().address();
    if (address != null) {
      fields.put("address", address);
    }
    return fields;
  }

  private synchronized boolean mayWrite() {
    long now = nanoTime.getAsLong();
    if (now - second >= TimeUnit.SECONDS.toNanos(1)) {
      if (suppressed > 0) {
        LOG.atInfo()
            .addKeyValue("number", suppressed)
            .log("more logins were refused; they are not logged individually");
      }
      second = now;
      written = 0;
      suppressed = 0;
    }
    if (written == PER_SECOND) {
      suppressed++;
      return false;
    }
    written++;
    return true;
  }

  /** Truncates a client's string, and replaces its control characters. */
  static @Nullable String printable(@Nullable String text) {
    return text == null ? null : printable(text, NAME_LENGTH);
  }

  private static String printable(String text, int length) {
    String cut =
        text.codePointCount(0, text.length()) > length
            ? text.substring(0, text.offsetByCodePoints(0, length)) + "..."
            : text;
    return CONTROL.matcher(cut).replaceAll("?");
  }
}
