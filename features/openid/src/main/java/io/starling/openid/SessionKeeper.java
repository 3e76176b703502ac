package io.starling.openid;

import io.starling.openid.provider.ProviderSettings;
import io.starling.router.GoodbyeNotice;
import io.starling.router.Router;
import io.starling.router.port.Principal;
import io.starling.security.authentication.CookieLogins;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's sessions in step with their logins. It closes the sessions of logins that have
 * ended, applies changed groups, and records that the other logins are in use.
 *
 * <p>Threads: safe for all.
 */
final class SessionKeeper implements LoginTable.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);
  private static final GoodbyeNotice LOGIN_ENDED =
      GoodbyeNotice.of(Uri.of("starling.login.ended"), "the browser login has ended");

  /** A login's use is saved at most this many times per idle timeout. */
  private static final int SAVES_PER_TIMEOUT = 10;

  private final LoginValidity validity;
  private final LoginTable table;
  private final Map<String, BrowserLogin> used = new ConcurrentHashMap<>();
  private final AtomicBoolean isSaving = new AtomicBoolean();

  /** Read-locked while a session is admitted, so that a logout's check comes after the session. */
  private final ReadWriteLock admissions = new ReentrantReadWriteLock();

  private volatile @Nullable Router router;

  SessionKeeper(LoginValidity validity) {
    this.validity = validity;
    this.table = validity.table();
  }

  void start(Router started) {
    router = started;
  }

  /** Passes on a login if it is valid, and returns whether it was. */
  boolean admit(Uri realm, String id, Consumer<CookieLogins.Login> then) {
    admissions.readLock().lock();
    try {
      CookieLogins.Login login = use(realm, id);
      if (login != null) {
        then.accept(login);
      }
      return login != null;
    } finally {
      admissions.readLock().unlock();
    }
  }

  /** Closes the sessions of ended logins, and marks the logins of the others as used. */
  @Override
  public void loginsEnded(Uri realm) {
    Router started = router;
    if (started == null) {
      return;
    }
    admissions.writeLock().lock();
    try {
      started.closeSessions(realm, principal -> hasEnded(realm, principal), LOGIN_ENDED);
    } finally {
      admissions.writeLock().unlock();
    }
  }

  @Override
  public void groupsChanged(Uri realm) {
    loginsEnded(realm);
    Router started = router;
    if (started != null) {
      started.rightsChanged(realm);
    }
  }

  /** Notices the logins that have ended with time, and saves recent uses. It does not block. */
  void sweep(Set<Uri> realms) {
    realms.forEach(this::loginsEnded);
    if ((!used.isEmpty() || table.hasOversized()) && isSaving.compareAndSet(false, true)) {
      Thread.startVirtualThread(this::save);
    }
  }

  /**
   * A session that has logged in with a password does not depend on the login that remembers it.
   */
  private boolean hasEnded(Uri realm, Principal principal) {
    String id = CookieLogins.idOf(principal);
    return id != null && principal.authmethod().equals("cookie") && use(realm, id) == null;
  }

  private CookieLogins.@Nullable Login use(Uri realm, String id) {
    BrowserLogin login = table.find(realm, id);
    CookieLogins.Login current = login == null ? null : validity.resolve(login);
    if (login != null && current != null && isUseOutdated(login)) {
      used.put(id, login);
    }
    return current;
  }

  private boolean isUseOutdated(BrowserLogin login) {
    ProviderSettings provider = validity.providerOf(login);
    return provider != null
        && validity
            .clock()
            .instant()
            .isAfter(
                table
                    .lastUse(login)
                    .plus(provider.lifetimes().idle().dividedBy(SAVES_PER_TIMEOUT)));
  }

  private void save() {
    try {
      if (table.hasOversized()) {
        table.endOversized();
      }
      List<BrowserLogin> batch = List.copyOf(used.values());
      table.saveUse(batch, validity.clock().instant());
      batch.forEach(login -> used.remove(login.id()));
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(failure))
          .log("recent activity of browser logins was not saved, so they may expire as idle");
    } finally {
      isSaving.set(false);
    }
  }
}
