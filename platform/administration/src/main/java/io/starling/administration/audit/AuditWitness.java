package io.starling.administration.audit;

import static io.starling.administration.AdminException.NOT_AUTHORIZED;

import io.starling.administration.AdminAct;
import io.starling.administration.AdminAct.Caller;
import io.starling.administration.audit.Refusals.Limit;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.ServiceCall;
import io.starling.security.authentication.CookieLogins;
import io.starling.settings.FileTrouble;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes administrative acts to the audit log: the caller, their origin, the procedure, and the
 * object before and after.
 *
 * <p>An act is written after it was performed, so it stays in effect if the write fails. The
 * failure is logged and counted. Once the log is writable again, a line records the number of
 * missing acts. The operator decides whether the caller gets an error, and whether changes are
 * refused until then.
 *
 * <p>Refused calls get a limited number of lines, and one more line counts the rest. Calls without
 * permission have limits of their own, because any client can make them.
 *
 * <p>Threads: safe for all; waits for the disk, except in {@link #sawDenial}.
 */
public final class AuditWitness implements AdminAct.Witness, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AuditWitness.class);

  /** The procedure name in a line for a login. */
  private static final String LOGIN = "login";

  /** The procedure name in a line that counts refused calls. */
  private static final String REFUSED = "refused";

  /** The procedure name in a line that counts unwritten acts. */
  private static final String MISSING = "missing";

  private static final List<Limit> FAILURES_PER_MINUTE = List.of(new Limit(100, "all"));

  // Lines per hour.
  private static final int DENIALS_PER_USER = 10;
  private static final int DENIALS_PER_REALM = 30;
  private static final int DENIALS_OF_ALL_TENANTS = 100;

  private final AuditLog log;
  private final Uri masterRealm;
  private final boolean isRequired;
  private final LongSupplier nanoTime;
  private final BiConsumer<Duration, Runnable> scheduler;
  private final AtomicLong failures = new AtomicLong();

  /** The number of unwritten acts since the last line. */
  private long missing;

  private final Refusals failed = new Refusals(Duration.ofMinutes(1), this::writeRestLater);
  private final Refusals denied = new Refusals(Duration.ofHours(1), this::writeRestLater);

  /** The lines of {@link #sawDenial} that are not written yet. */
  private final Queue<Map<String, @Nullable Object>> queued = new ConcurrentLinkedQueue<>();

  /**
   * Creates a witness. The caller still owns the log.
   *
   * @param isRequired whether changes are refused while the log cannot be written
   */
  public AuditWitness(AuditLog log, Uri masterRealm, boolean isRequired) {
    this(
        log,
        masterRealm,
        isRequired,
        System::nanoTime,
        (delay, task) ->
            CompletableFuture.delayedExecutor(
                    delay.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                .execute(task));
  }

  AuditWitness(
      AuditLog log,
      Uri masterRealm,
      boolean isRequired,
      LongSupplier nanoTime,
      BiConsumer<Duration, Runnable> scheduler) {
    this.log = log;
    this.masterRealm = masterRealm;
    this.isRequired = isRequired;
    this.nanoTime = nanoTime;
    this.scheduler = scheduler;
  }

  /** Returns how many acts could not be written. */
  public long failures() {
    return failures.get();
  }

  @Override
  public boolean refuses() {
    return isRequired && !(log.isOpen() && notesMissing());
  }

  @Override
  public boolean saw(AdminAct act) {
    ServiceCall call = act.call();
    Caller caller = new Caller(call.realm(), call.principal(), call.session(), call.origin());
    boolean isDone = act.topic() != null;
    if (!isDone
        && act.error() != null
        && !takeLine(caller, call.procedure(), act.object(), act.error())) {
      return true;
    }
    String object = isDone && act.object().isEmpty() ? act.realm().text() : act.object();
    Map<String, @Nullable Object> line =
        line(caller, call.procedure().text(), act.realm(), object, act.error());
    line.put("arguments", act.arguments());
    line.put("before", act.before());
    line.put("after", act.after());
    return append(line, act.procedure(), call.principal().authid()) || !isRequired;
  }

  @Override
  public void sawDenial(Caller caller, Uri procedure) {
    if (takeLine(caller, procedure, "", NOT_AUTHORIZED)) {
      queued.add(line(caller, procedure.text(), caller.realm(), "", NOT_AUTHORIZED));
      scheduler.accept(Duration.ZERO, this::writeQueued);
    }
  }

  private boolean takeLine(Caller caller, Uri procedure, String object, String error) {
    if (!error.equals(NOT_AUTHORIZED)) {
      return failed.takeLine(nanoTime.getAsLong(), FAILURES_PER_MINUTE);
    }
    List<?> user = List.of(caller.realm(), AuditSearch.shortened(caller.principal().authid()));
    return denied.takeLine(
        nanoTime.getAsLong(),
        List.of(
            new Limit(1, List.of(user, procedure, AuditSearch.shortened(object))),
            new Limit(DENIALS_PER_USER, user),
            new Limit(DENIALS_PER_REALM, caller.realm()),
            new Limit(DENIALS_OF_ALL_TENANTS, caller.realm().equals(masterRealm))));
  }

  private synchronized void writeQueued() {
    while (!queued.isEmpty()) {
      append(queued.remove(), REFUSED, null);
    }
  }

  private void writeRestLater(Refusals refusals) {
    scheduler.accept(refusals.period(), () -> writeRest(refusals));
  }

  /** Writes how many refused calls have no line. */
  private void writeRest(Refusals refusals) {
    long number = refusals.takeRest();
    if (number > 0) {
      append(summary(REFUSED, number), REFUSED, null);
    }
  }

  private static Map<String, @Nullable Object> summary(String procedure, long number) {
    Map<String, @Nullable Object> line = new LinkedHashMap<>();
    line.put("procedure", procedure);
    line.put("number", number);
    return line;
  }

  /** Writes the number of missing acts, if any. Returns false if that write fails. */
  private synchronized boolean notesMissing() {
    if (missing == 0) {
      return true;
    }
    try {
      log.append(summary(MISSING, missing));
    } catch (IOException notYet) {
      return false;
    }
    LOG.atWarn().addKeyValue("missing", missing).log("the audit log is writable again");
    missing = 0;
    return true;
  }

  /** Flushes pending lines and counts. Call it before closing the log. */
  @Override
  public void close() {
    writeQueued();
    writeRest(failed);
    writeRest(denied);
    notesMissing();
  }

  /** Audits a login with a bootstrap or recovery token. */
  public void sawLogin(Authenticator.Attempt attempt, Principal principal) {
    Caller caller = new Caller(attempt.realm(), principal, attempt.session(), attempt.origin());
    String authid = principal.authid();
    append(line(caller, LOGIN, attempt.realm(), authid, null), LOGIN, authid);
  }

  private synchronized boolean append(
      Map<String, @Nullable Object> line, String what, @Nullable String authid) {
    notesMissing();
    try {
      log.append(line);
      return true;
    } catch (IOException e) {
      failures.incrementAndGet();
      missing++;
      LOG.atError()
          .addKeyValue("error", FileTrouble.withFile(e))
          .addKeyValue("procedure", what)
          .addKeyValue("authid", authid)
          .log("An administrative action is missing from the audit log");
      return false;
    }
  }

  /** The caller can choose some names, so those in a refused call's line are shortened. */
  private static Map<String, @Nullable Object> line(
      Caller caller, String procedure, Uri realm, String object, @Nullable String error) {
    Map<String, @Nullable Object> who = who(caller);
    if (error != null) {
      who.replaceAll(
          (_, value) -> value instanceof String name ? AuditSearch.shortened(name) : value);
    }
    Map<String, @Nullable Object> line = new LinkedHashMap<>();
    line.put("who", who);
    line.put("procedure", procedure);
    line.put("realm", realm.text());
    line.put("object", error == null ? object : AuditSearch.shortened(object));
    line.put("error", error);
    line.put("before", null);
    line.put("after", null);
    return line;
  }

  private static Map<String, @Nullable Object> who(Caller caller) {
    Principal principal = caller.principal();
    Origin origin = caller.origin();
    Map<String, @Nullable Object> who = new LinkedHashMap<>();
    who.put("realm", caller.realm().text());
    who.put("authid", principal.authid());
    who.put("authrole", principal.authrole());
    who.put("authmethod", principal.authmethod());
    if (CookieLogins.idOf(principal) != null
        && principal.authextra().get("name") instanceof String name) {
      who.put("name", name); // The authid of an OpenID user does not identify a person to a reader.
    }
    who.put("session", caller.session());
    who.put("address", origin.address());
    who.put("transport", origin.transport());
    who.put("listener", origin.listener());
    return who;
  }
}
