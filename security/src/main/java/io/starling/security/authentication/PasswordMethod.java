package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.model.PasswordRecord;
import io.starling.security.password.Passwords;
import io.starling.wamp.auth.DeviceSecret;
import java.util.Map;
import java.util.function.Consumer;

/** {@code password}: the client sends the plain password. {@code ticket} also uses this class. */
final class PasswordMethod implements Method {

  /** Longer passwords are refused, because hashing megabytes is slow. */
  private static final int LENGTH_MAX = 4096;

  private final LoginPool pool;

  PasswordMethod(LoginPool pool) {
    this.pool = pool;
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    next.accept(
        new Challenge(
            claim.method().wireName(),
            Map.of(),
            (password, _, then) -> judge(claim, password, then)));
  }

  /**
   * Checks a device secret at once, and queues any other password. The path depends only on what
   * the client sent, so it reveals nothing about the user.
   */
  void judge(Claim claim, String password, Consumer<Step> then) {
    if (DeviceSecret.isOne(password)) {
      then.accept(
          claim.hasDeviceSecret(password)
              ? claim.proven(Map.of())
              : claim.disproven("wrong device secret"));
    } else {
      Claim guessable = claim.byPassword();
      pool.judge(guessable, password, then, () -> judgeNow(guessable, password, then));
    }
  }

  private static void judgeNow(Claim claim, String password, Consumer<Step> then) {
    Step step = judge(claim, password);
    then.accept(step);
    if (step instanceof Accept) {
      claim.seen(password);
    }
  }

  private static Step judge(Claim claim, String password) {
    PasswordRecord record = claim.anyPassword();
    String judged = password.length() > LENGTH_MAX ? "" : password;
    return Passwords.verify(judged, record) && !judged.isEmpty()
        ? claim.proven(Map.of())
        : claim.disproven("wrong password");
  }
}
