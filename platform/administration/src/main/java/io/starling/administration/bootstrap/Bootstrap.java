package io.starling.administration.bootstrap;

import io.starling.router.port.Authenticator;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.security.authentication.MasterAccess;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.User;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.settings.FileTrouble;
import io.starling.store.StoreException;
import io.starling.store.disk.SmallFile;
import io.starling.wamp.auth.DeviceSecret;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The login of the first administrator. There is no default password. While no member of the master
 * realm's group {@code administrators} can log in with a password or key, each start generates a
 * token for the user {@value #USER}. The token is written to a file that only the process's owner
 * can read.
 *
 * <p>A token is valid for one login, which writes a new token to the file before it is answered. An
 * observed token is therefore useless, and an operator who has not yet created an administrator
 * finds the next one in the same file. A failed login does not spend the token. The token is
 * deleted as soon as an administrator can log in, except in development. Each login is logged and
 * audited.
 *
 * <p>An operator who has lost the administrator's password can write a {@link DeviceSecret} to the
 * file. This <i>recovery token</i> is valid for one login, which deletes the file. Its session can
 * administer regardless of the realm's settings and grants.
 *
 * <p>Threads: safe for all.
 */
public final class Bootstrap {

  /** The user whose password is the token. */
  public static final String USER = "bootstrap";

  /** The file in the data directory that has the token. */
  public static final String FILE = "bootstrap-token";

  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);
  private static final int TOKEN_BYTES = 32;
  private static final int PAUSE_SECONDS = 5;

  /** A cheap hash is enough, because the token is random and cannot be guessed. */
  private static final Passwords CHEAP = new Passwords(PasswordSettings.DEFAULT.withPbkdf2(1));

  /** The only authentication methods that are accepted for the token. */
  private static final Set<String> PROOFS =
      Stream.of(AuthMethod.WAMPCRA, AuthMethod.PASSWORD, AuthMethod.TICKET)
          .map(AuthMethod::wireName)
          .collect(Collectors.toUnmodifiableSet());

  private final DurableDirectory durable;
  private final SecurityDirectory directory;
  private final Uri realm;
  private final MasterAccess access;
  private final Path file;
  private final Executor executor;
  private final Witness witness;
  private volatile @Nullable String token;
  private volatile BooleanSupplier keepsToken = () -> false;
  private @Nullable String recoveryToken;

  /** Observes logins with a token. */
  @FunctionalInterface
  public interface Witness {

    /** Called after a successful login. */
    void saw(Authenticator.Attempt attempt, Principal principal);
  }

  /**
   * Creates an instance that has no token until {@link #prepare}.
   *
   * @param file where the token is written
   * @param executor runs tasks that may block
   */
  public Bootstrap(
      DurableDirectory durable,
      SecurityDirectory directory,
      Uri realm,
      MasterAccess access,
      Path file,
      Executor executor,
      Witness witness) {
    this.durable = durable;
    this.directory = directory;
    this.realm = realm;
    this.access = access;
    this.file = file;
    this.executor = executor;
    this.witness = witness;
  }

  /**
   * Keeps a token even if there is an administrator, so that local commands need no login in
   * development. Call it before {@link #prepare}.
   */
  public void keepTokenWhile(BooleanSupplier isDevelopment) {
    keepsToken = isDevelopment;
  }

  /**
   * Generates a token if the administrators' group exists and no member can log in. On a full disk,
   * it retries until there is space.
   *
   * @throws UncheckedIOException if the file can never be written
   */
  public void prepare() {
    removeFile();
    begin();
  }

  private synchronized void begin() {
    if (!hasGroup() || isRetired()) {
      return;
    }
    String first = RandomBytes.base64Url(TOKEN_BYTES);
    try {
      writeFile(first);
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof FileSystemException) {
        throw e;
      }
      LOG.atWarn()
          .addKeyValue("error", e.getMessage())
          .log(
              "the first administrator cannot be created until there is disk space for a"
                  + " bootstrap token");
      CompletableFuture.delayedExecutor(PAUSE_SECONDS, TimeUnit.SECONDS, executor)
          .execute(this::begin);
      return;
    }
    putUser(first);
    token = first;
    directory.onChange(this::saw);
  }

  private void putUser(String password) {
    Set<String> groups = hasGroup() ? Set.of(MasterRealm.ADMINISTRATORS) : Set.of();
    durable.putTransientUser(
        realm, User.of(USER).withGroups(groups).withPasswords(formsOf(password)));
  }

  private boolean hasGroup() {
    Realm master = Objects.requireNonNull(directory.realm(realm));
    return master.effectiveGroup(MasterRealm.ADMINISTRATORS) != null;
  }

  /** Returns the token that is valid now, or null if there is none. */
  public @Nullable String token() {
    return token;
  }

  private static List<PasswordRecord> formsOf(String token) {
    return List.of(CHEAP.make(token, Passwords.Form.CRA));
  }

  // ---------------------------------------------------------------------------- logins

  /**
   * Returns an authenticator whose logins with the token spend it.
   *
   * @param recovery checks a recovery token, which must work whatever the realm's methods are
   */
  public Authenticator guard(Authenticator inner, Authenticator recovery) {
    return new Authenticator() {
      @Override
      public void begin(Attempt attempt, Consumer<Step> next) {
        if (!attempt.realm().equals(realm)) {
          inner.begin(attempt, next);
        } else if (USER.equals(attempt.hello().authid())) {
          executor.execute(() -> beginAsUser(attempt, next));
        } else {
          beginWith(inner, token, attempt, next);
        }
      }

      private void beginAsUser(Attempt attempt, Consumer<Step> next) {
        String written = loadRecoveryToken();
        if (written == null) {
          beginWith(inner, token, attempt, next);
        } else {
          beginWith(recovery, written, attempt, next);
        }
      }

      private void beginWith(
          Authenticator checker, @Nullable String good, Attempt attempt, Consumer<Step> next) {
        checker.begin(attempt, good == null ? next : step -> judge(attempt, good, step, next));
      }

      @Override
      public Principal current(Uri of, Principal principal) {
        return inner.current(of, principal);
      }

      @Override
      public @Nullable Uri defaultRealm(Origin origin) {
        return inner.defaultRealm(origin);
      }

      @Override
      public void loggedOut(Uri of, Principal principal) {
        inner.loggedOut(of, principal);
      }
    };
  }

  private void judge(
      Authenticator.Attempt attempt,
      String good,
      Authenticator.Step step,
      Consumer<Authenticator.Step> next) {
    switch (step) {
      case Authenticator.Accept accept when accept.principal().authid().equals(USER) ->
          executor.execute(() -> next.accept(spend(attempt, good, accept)));
      case Authenticator.Challenge challenge ->
          next.accept(
              new Authenticator.Challenge(
                  challenge.method(),
                  challenge.extra(),
                  (signature, extra, then) ->
                      challenge
                          .answer()
                          .judge(signature, extra, last -> judge(attempt, good, last, then))));
      case Authenticator.Accept _, Authenticator.Deny _, Authenticator.Postpone _ ->
          next.accept(step);
    }
  }

  /**
   * Accepts a login and spends its token, if that token is still valid.
   *
   * @param good the token that was valid when the login began
   */
  private synchronized Authenticator.Step spend(
      Authenticator.Attempt attempt, String good, Authenticator.Accept accept) {
    Principal principal = accept.principal();
    boolean isRecovery = good.equals(recoveryToken);
    boolean isValid = isRecovery || (good.equals(token) && !isRetired());
    if (!isValid || principal.credential() != null || !PROOFS.contains(principal.authmethod())) {
      LOG.atWarn()
          .addKeyValue("address", attempt.origin().address())
          .log("a login with an already used bootstrap token was refused");
      return new Authenticator.Deny(
          WampUris.AUTHENTICATION_DENIED,
          "this token has already been used; read the next one from the token file");
    }
    try {
      if (isRecovery) {
        removeFile();
        endRecovery();
      } else {
        renew();
      }
    } catch (UncheckedIOException e) {
      LOG.atWarn()
          .addKeyValue("error", e.getMessage())
          .log(
              "a login with the bootstrap token was refused: there is no disk space for the"
                  + " next token");
      return new Authenticator.Deny(
          WampUris.AUTHENTICATION_FAILED,
          "this token stays valid, and will be accepted once the next token can be saved: "
              + e.getMessage());
    } catch (StoreException.Failed _) {
      return new Authenticator.Deny(
          WampUris.AUTHENTICATION_FAILED,
          "the store has failed; read a new token from the token file when the node has restarted");
    }
    LOG.atWarn()
        .addKeyValue("session", attempt.session())
        .addKeyValue("address", attempt.origin().address())
        .addKeyValue("listener", attempt.origin().listener())
        .log("a client has logged in with the bootstrap token");
    witness.saw(attempt, principal);
    return accept;
  }

  /** Changes nothing if the next token cannot be written, because no operator could read it. */
  private void renew() {
    String next = RandomBytes.base64Url(TOKEN_BYTES);
    writeFile(next);
    setForms(formsOf(next));
    token = next;
  }

  /**
   * Sessions that the token opened stay. The old hashes are read inside the change, because a login
   * may be upgrading them.
   */
  private void setForms(List<PasswordRecord> forms) {
    durable.run(
        draft -> {
          Realm master = draft.realm(realm);
          User user = master == null ? null : master.user(USER);
          if (user != null) {
            draft.restatePasswords(realm, USER, user.passwords(), forms);
          }
        });
  }

  // ---------------------------------------------------------------------------- recovery

  /** Makes the file's recovery token the user's password. Returns null if there is none. */
  private synchronized @Nullable String loadRecoveryToken() {
    String written = readRecoveryToken();
    try {
      if (written == null) {
        endRecovery();
      } else if (!written.equals(recoveryToken)) {
        putUser(written);
        recoveryToken = written;
      }
    } catch (RuntimeException failure) { // The login must still get its answer.
      warnUnusable(FailureText.of(failure));
    }
    return recoveryToken;
  }

  private @Nullable String readRecoveryToken() {
    try {
      String written = Files.readString(file).strip();
      if (DeviceSecret.isOne(written)) {
        return written;
      }
      if (!written.equals(token)) {
        warnUnusable("it must be the output of 'starling user secret'");
      }
    } catch (NoSuchFileException _) {
      // No operator has asked for a recovery.
    } catch (IOException failure) {
      warnUnusable(FileTrouble.reason(failure));
    }
    return null;
  }

  private void warnUnusable(String reason) {
    LOG.atWarn()
        .addKeyValue("file", file)
        .addKeyValue("error", reason)
        .log("the recovery token cannot be used");
  }

  /** Revokes the recovery token, and generates a new bootstrap token if the node had one. */
  private void endRecovery() {
    if (recoveryToken != null) {
      setForms(List.of());
      recoveryToken = null;
      if (token != null) {
        renew();
      }
    }
  }

  // ---------------------------------------------------------------------------- the end

  private Stream<User> administrators() {
    Realm master = directory.realm(realm);
    return master == null
        ? Stream.empty()
        : master.users().stream()
            .filter(user -> user.groups().contains(MasterRealm.ADMINISTRATORS))
            .filter(user -> !user.username().equals(USER));
  }

  private boolean isRetired() {
    return hasAdministrator() && !keepsToken.getAsBoolean();
  }

  /** Returns whether an administrator other than {@value #USER} can log in. */
  public boolean hasAdministrator() {
    return administrators().anyMatch(Bootstrap::hasCredentials)
        && !access.dependsOn(USER, MasterRealm.ADMINISTRATORS);
  }

  private static boolean hasCredentials(User user) {
    return user.enabled()
        && (!user.passwords().isEmpty()
            || !user.authorizedKeys().isEmpty()
            || user.ssoRealmUri() != null);
  }

  private void saw(Change change) {
    if (token != null && change.realm().equals(realm) && isRetired()) {
      executor.execute(this::end);
    }
  }

  /** Revokes the token. Sessions that a token opened stay open. */
  private synchronized void end() {
    if (token != null) {
      token = null;
      setForms(List.of());
      removeFile();
      LOG.info("an administrator exists, so the bootstrap token was removed");
    }
  }

  private void writeFile(String text) {
    try {
      SmallFile.write(file, (text + "\n").getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be written: " + FileTrouble.reason(e), e);
    }
  }

  private void removeFile() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be removed: " + FileTrouble.reason(e), e);
    }
  }
}
