package io.starling.security.password;

import io.starling.security.model.AuthMethod;
import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import io.starling.security.password.Passwords.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Upgrades a password's records. It replaces those that are cheaper to crack than new ones, and
 * adds those that the realm's methods lack. It never weakens a record, and never drops one, because
 * another realm may need it.
 *
 * <p>Threads: safe for all; {@link #of} takes as long as {@link Passwords}.
 */
public final class Improvement {

  private static final int KEY_BYTES = 32;

  private final PasswordSettings settings;
  private final Passwords passwords;

  public Improvement(PasswordSettings settings) {
    this.settings = settings;
    this.passwords = new Passwords(settings);
  }

  /** Returns whether records need an upgrade. */
  public boolean isNeeded(List<PasswordRecord> stored, List<AuthMethod> methods) {
    Set<Form> wanted = Passwords.formsFor(methods);
    return stored.stream()
            .noneMatch(PasswordRecord::isPlainSecret) // Its clients cannot use a salt.
        && Arrays.stream(Form.values()).anyMatch(form -> isNeeded(of(stored, form), form, wanted));
  }

  private boolean isNeeded(Optional<PasswordRecord> stored, Form form, Set<Form> wanted) {
    return stored.isPresent() ? isWeak(stored.get()) : wanted.contains(form);
  }

  private boolean isWeak(PasswordRecord record) {
    return MosquittoHash.isIn(record)
        || (record instanceof PasswordRecord.Cra cra && cra.keyLength() < KEY_BYTES)
        || isWeaker(record.kdf(), settings.cost(Form.of(record)));
  }

  /** Returns whether {@code one} costs less in some respect, and more in none. */
  private static boolean isWeaker(Kdf one, Kdf other) {
    return switch (one) {
      case Kdf.Pbkdf2(int iterations) ->
          !(other instanceof Kdf.Pbkdf2(int more)) || iterations < more;
      case Kdf.Argon2id argon ->
          other instanceof Kdf.Argon2id better
              && argon.iterations() <= better.iterations()
              && argon.memory() <= better.memory()
              && !argon.equals(better);
    };
  }

  /**
   * Upgrades records.
   *
   * @param password the verified password
   * @param stored its records
   * @param methods the realm's login methods
   * @return the adequate records of {@code stored}, and new ones for the rest
   */
  public List<PasswordRecord> of(
      String password, List<PasswordRecord> stored, List<AuthMethod> methods) {
    Set<Form> wanted = Passwords.formsFor(methods);
    List<PasswordRecord> improved = new ArrayList<>();
    for (Form form : Form.values()) {
      Optional<PasswordRecord> present = of(stored, form);
      if (isNeeded(present, form, wanted)) {
        made(password, form).or(() -> present).ifPresent(improved::add);
      } else {
        present.ifPresent(improved::add);
      }
    }
    return improved;
  }

  /** Empty if the form forbids the password's characters, so that it could never be used. */
  private Optional<PasswordRecord> made(String password, Form form) {
    try {
      return Optional.of(passwords.make(password, form));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static Optional<PasswordRecord> of(List<PasswordRecord> stored, Form form) {
    return stored.stream().filter(record -> Form.of(record) == form).findFirst();
  }
}
