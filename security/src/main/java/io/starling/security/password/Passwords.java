package io.starling.security.password;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.document.PasswordMaker;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.auth.DeviceSecret;
import io.starling.wamp.auth.Pbkdf2;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.auth.SaslPrep;
import io.starling.wamp.auth.Scram;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Hashes and verifies passwords. Each operation takes tens of milliseconds and, with Argon2id,
 * megabytes: never on an event loop.
 *
 * <p>Threads: safe for all.
 */
public final class Passwords implements PasswordMaker {

  private static final int SALT_BYTES = 16;
  private static final int CRA_KEY_BYTES = 32;
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  private final PasswordSettings settings;

  /** The kinds of password record, the cheapest to verify first. */
  public enum Form {
    /** What {@code wampcra} needs. */
    CRA,
    /** What {@code wamp-scram} needs. */
    SCRAM,
    /** What Autobahn's {@code scram} needs. */
    AUTOBAHN_SCRAM;

    /** The form of a record. */
    public static Form of(PasswordRecord record) {
      return switch (record) {
        case PasswordRecord.Cra _ -> CRA;
        case PasswordRecord.Scram _ -> SCRAM;
        case PasswordRecord.AutobahnScram _ -> AUTOBAHN_SCRAM;
      };
    }
  }

  public Passwords(PasswordSettings settings) {
    this.settings = settings;
  }

  /**
   * Validates a new password.
   *
   * @throws IllegalArgumentException with a reason that does not contain the password
   */
  public void check(String password) {
    int length = password.codePointCount(0, password.length());
    if (length < settings.lengthMin() || length > PasswordSettings.LENGTH_MAX) {
      throw new IllegalArgumentException(
          "has "
              + length
              + " characters; allowed: "
              + settings.lengthMin()
              + " to "
              + PasswordSettings.LENGTH_MAX);
    }
    SaslPrep.prepare(password);
  }

  /**
   * Creates records with new salts. A device secret gets only its fast hash.
   *
   * @throws IllegalArgumentException as {@link #check}
   */
  public List<PasswordRecord> makeForms(String password, List<Form> forms) {
    if (DeviceSecret.isOne(password)) {
      return List.of(DeviceSecretHash.of(password));
    }
    check(password);
    List<PasswordRecord> records = new ArrayList<>();
    forms.forEach(form -> records.add(make(password, form)));
    return records;
  }

  /**
   * Creates one record with a new salt.
   *
   * @throws IllegalArgumentException if the password has characters that the form does not allow
   */
  public PasswordRecord make(String password, Form form) {
    byte[] salt = RandomBytes.of(SALT_BYTES);
    return switch (form) {
      case CRA -> cra(password, settings.cra(), BASE64.encodeToString(salt));
      case SCRAM -> scram(password, settings.scram(), salt);
      case AUTOBAHN_SCRAM -> autobahnScram(password, settings.autobahnScram(), salt);
    };
  }

  /** Creates the records that a realm's methods need, or else one for {@code wampcra}. */
  @Override
  public List<PasswordRecord> make(String password, List<AuthMethod> methods) {
    return makeForms(password, List.copyOf(formsFor(methods)));
  }

  @Override
  public PasswordMaker forComparison() {
    return new Passwords(settings.withoutCost());
  }

  /** Returns the forms that a realm's methods need; never empty. */
  public static Set<Form> formsFor(List<AuthMethod> methods) {
    Set<Form> forms = EnumSet.noneOf(Form.class);
    if (methods.contains(AuthMethod.WAMP_SCRAM)) {
      forms.add(Form.SCRAM);
    }
    if (methods.contains(AuthMethod.SCRAM)) {
      forms.add(Form.AUTOBAHN_SCRAM);
    }
    if (methods.contains(AuthMethod.WAMPCRA) || forms.isEmpty()) {
      forms.add(Form.CRA);
    }
    return forms;
  }

  /** Returns whether a method needs a record of its own form. */
  public static boolean needsHash(AuthMethod method) {
    return method == AuthMethod.WAMPCRA
        || method == AuthMethod.WAMP_SCRAM
        || method == AuthMethod.SCRAM;
  }

  /**
   * Returns whether a password has no record for a method that needs one. Device secrets and
   * unsalted secrets are meant for certain methods only, so they lack nothing.
   */
  public static boolean lacksHash(List<PasswordRecord> records, AuthMethod method) {
    if (!needsHash(method) || records.isEmpty()) {
      return false;
    }
    Set<Form> needed = formsFor(List.of(method));
    return records.stream()
        .noneMatch(
            record ->
                record.isPlainSecret()
                    || DeviceSecretHash.isIn(record)
                    || (needed.contains(Form.of(record)) && !MosquittoHash.isIn(record)));
  }

  /** Returns whether records have exactly the forms that {@link #make} creates for the methods. */
  public static boolean areFor(List<AuthMethod> methods, List<PasswordRecord> records) {
    return records.stream().map(Form::of).collect(Collectors.toSet()).equals(formsFor(methods));
  }

  /** Verifies a password against the cheapest of its records. */
  public static boolean verify(String password, List<PasswordRecord> records) {
    return cheapest(records).map(record -> verify(password, record)).orElse(false);
  }

  /** Returns the record that is cheapest to verify. */
  public static Optional<PasswordRecord> cheapest(List<PasswordRecord> records) {
    return records.stream()
        .filter(record -> !record.isPlainSecret())
        .min(Comparator.comparing(Form::of));
  }

  /** Returns the record for {@code wampcra}, whose salt is a string. */
  static PasswordRecord.Cra cra(String password, Kdf.Pbkdf2 kdf, String salt) {
    byte[] key = derive(password, salt.getBytes(UTF_8), kdf, CRA_KEY_BYTES);
    return new PasswordRecord.Cra(kdf, CRA_KEY_BYTES, salt, BASE64.encodeToString(key));
  }

  /** Returns the form for {@code wamp-scram}. */
  static PasswordRecord.Scram scram(String password, Kdf kdf, byte[] salt) {
    byte[] salted = derive(SaslPrep.prepare(password), salt, kdf, Scram.KEY_BYTES);
    return new PasswordRecord.Scram(
        kdf,
        BASE64.encodeToString(salt),
        BASE64.encodeToString(Scram.storedKey(Scram.clientKey(salted))),
        BASE64.encodeToString(Scram.serverKey(salted)));
  }

  /** Returns the record for Autobahn's {@code scram}, which does not apply SASLprep. */
  static PasswordRecord.AutobahnScram autobahnScram(
      String password, Kdf.Argon2id kdf, byte[] salt) {
    byte[] salted = autobahnSalted(password, salt, kdf);
    return new PasswordRecord.AutobahnScram(
        kdf,
        BASE64.encodeToString(salt),
        BASE64.encodeToString(Scram.storedKey(Scram.clientKey(salted))),
        BASE64.encodeToString(Scram.serverKey(salted)));
  }

  private static byte[] autobahnSalted(String password, byte[] salt, Kdf.Argon2id kdf) {
    return BASE64.withoutPadding().encode(argon2id(password, salt, kdf, Scram.KEY_BYTES));
  }

  /** Verifies a password against a record. A wrong password takes as long as the right one. */
  public static boolean verify(String password, PasswordRecord record) {
    return switch (record) {
      case PasswordRecord.Cra cra when cra.isPlainSecret() -> false;
      case PasswordRecord.Cra cra when DeviceSecretHash.isIn(cra) ->
          DeviceSecretHash.verify(password, List.of(cra));
      case PasswordRecord.Cra cra when MosquittoHash.isIn(cra) ->
          MosquittoHash.verify(password, cra);
      case PasswordRecord.Cra cra -> {
        byte[] key = derive(password, cra.salt().getBytes(UTF_8), cra.kdf(), cra.keyLength());
        yield MessageDigest.isEqual(BASE64.encode(key), cra.saltedPassword().getBytes(US_ASCII));
      }
      case PasswordRecord.Scram scram -> {
        byte[] salt = Base64.getDecoder().decode(scram.salt());
        byte[] salted = derive(prepared(password), salt, scram.kdf(), Scram.KEY_BYTES);
        yield MessageDigest.isEqual(
            Scram.storedKey(Scram.clientKey(salted)),
            Base64.getDecoder().decode(scram.storedKey()));
      }
      case PasswordRecord.AutobahnScram scram -> {
        byte[] salt = Base64.getDecoder().decode(scram.salt());
        byte[] salted = autobahnSalted(password, salt, scram.kdf());
        yield MessageDigest.isEqual(
            Scram.storedKey(Scram.clientKey(salted)),
            Base64.getDecoder().decode(scram.storedKey()));
      }
    };
  }

  /** A password that SASLprep rejects is wrong, but is still hashed to keep the timing equal. */
  private static String prepared(String password) {
    try {
      return SaslPrep.prepare(password);
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  private static byte[] derive(String password, byte[] salt, Kdf kdf, int length) {
    return switch (kdf) {
      case Kdf.Pbkdf2 pbkdf2 -> Pbkdf2.key(password, salt, pbkdf2.iterations(), length);
      case Kdf.Argon2id argon2 -> argon2id(password, salt, argon2, length);
    };
  }

  private static byte[] argon2id(String password, byte[] salt, Kdf.Argon2id kdf, int length) {
    Argon2BytesGenerator generator = new Argon2BytesGenerator();
    generator.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withParallelism(1)
            .withIterations(kdf.iterations())
            .withMemoryAsKB(kdf.memory())
            .withSalt(salt)
            .build());
    byte[] key = new byte[length];
    generator.generateBytes(password.getBytes(UTF_8), key);
    return key;
  }
}
