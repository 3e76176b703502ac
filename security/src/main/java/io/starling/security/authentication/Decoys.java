package io.starling.security.authentication;

import io.starling.security.directory.Realm;
import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.User;
import io.starling.security.password.DeviceSecretHash;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.security.password.Passwords.Form;
import io.starling.wamp.uri.Uri;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Fake password records for users who do not exist or have no password. No password matches them.
 *
 * <p>Decoys look and cost like the realm's real records. Each name draws its function, cost and
 * lengths, weighted by how many users have them, so a rare shape does not reveal that a user
 * exists. The draw and the salt are derived from the secret and the name, and so are stable.
 * Weighted rendezvous hashing changes as few names as possible when the weights change.
 *
 * <p>A single sign-on user has the same salt in all realms. Decoys imitate this, for the same share
 * of names as among the realm's users.
 *
 * <p>Threads: safe for all.
 */
final class Decoys {

  private static final int HMAC_BYTES = 32;
  private static final int KEY_BYTES = 32;

  /** New salts are 16 bytes in Base64. */
  private static final int SALT_LENGTH = 24;

  private static final int SALT_PADDING = 2;

  /** The number of users sampled, which is enough to estimate the weights. */
  private static final int SAMPLE = 200;

  /** The limit of shapes kept for a realm's dynamic authenticator. */
  private static final int SHAPES_MAX = 16;

  private static final double TWO_TO_53 = 0x1p53;

  private final LoginSecret secret;
  private final PasswordSettings settings;
  private final Map<Uri, Habits> habits = new ConcurrentHashMap<>();

  /** The shapes that dynamic authenticators have returned, by realm. */
  private final Map<Uri, Map<Shape, Integer>> decided = new ConcurrentHashMap<>();

  /**
   * The properties of a password record that a client can see or time.
   *
   * @param form which method it is for
   * @param keyLength bytes of the derived key
   * @param saltLength characters of the salt, with padding
   * @param saltPadding characters of Base64 padding
   */
  private record Shape(Form form, Kdf kdf, int keyLength, int saltLength, int saltPadding) {

    static Shape of(PasswordRecord record) {
      return switch (record) {
        case PasswordRecord.Cra cra -> of(Form.CRA, cra.kdf(), cra.keyLength(), cra.salt());
        case PasswordRecord.Scram scram -> of(Form.SCRAM, scram.kdf(), KEY_BYTES, scram.salt());
        case PasswordRecord.AutobahnScram scram ->
            of(Form.AUTOBAHN_SCRAM, scram.kdf(), KEY_BYTES, scram.salt());
      };
    }

    private static Shape of(Form form, Kdf kdf, int keyLength, String salt) {
      int end = salt.length();
      while (end > 0 && salt.charAt(end - 1) == '=') {
        end--;
      }
      return new Shape(form, kdf, keyLength, salt.length(), salt.length() - end);
    }

    /** Returns the shape of new records. */
    static Shape ours(Form form, PasswordSettings settings) {
      return new Shape(form, settings.cost(form), KEY_BYTES, SALT_LENGTH, SALT_PADDING);
    }
  }

  /**
   * Counts of the sampled users, at one version of a realm.
   *
   * @param shapes by the shapes of their password records
   * @param cheapest by the form that verifies a plain password
   * @param kept by whether the single sign-on realm has their credentials
   */
  private record Habits(
      WeakReference<Realm> realm,
      long version,
      Map<Shape, Integer> shapes,
      Map<Form, Integer> cheapest,
      Map<Boolean, Integer> kept) {}

  /**
   * Creates the decoys.
   *
   * @param secret determines the salts
   */
  Decoys(LoginSecret secret, PasswordSettings settings) {
    this.secret = secret;
    this.settings = settings;
  }

  /** Returns a name's decoy record of a kind. */
  <T extends PasswordRecord> T password(Realm realm, String authid, Class<T> kind) {
    Realm keeper = keeperOf(realm, authid);
    return kind.cast(made(formOf(kind), habitsOf(keeper).shapes(), keeper.uri() + "\0" + authid));
  }

  /** Notes the shape of a dynamic authenticator's record, so that decoys imitate it. */
  void learn(Realm realm, PasswordRecord record) {
    Shape shape = Shape.of(record);
    Map<Shape, Integer> known =
        decided.computeIfAbsent(realm.uri(), _ -> new ConcurrentHashMap<>());
    if (known.size() < SHAPES_MAX || known.containsKey(shape)) {
      known.merge(shape, 1, (count, more) -> Math.min(count + more, SAMPLE));
    }
  }

  /** Returns a decoy record for a client that the dynamic authenticator has refused. */
  <T extends PasswordRecord> T decided(Realm realm, String authid, Class<T> kind) {
    Map<Shape, Integer> shapes = decided.getOrDefault(realm.uri(), Map.of());
    return kind.cast(made(formOf(kind), shapes, "decided\0" + realm.uri() + "\0" + authid));
  }

  /** Drops what is known about a deleted realm. */
  void removeRealm(Uri realm) {
    habits.remove(realm);
    decided.remove(realm);
  }

  private static Form formOf(Class<? extends PasswordRecord> kind) {
    return kind == PasswordRecord.Cra.class
        ? Form.CRA
        : kind == PasswordRecord.Scram.class ? Form.SCRAM : Form.AUTOBAHN_SCRAM;
  }

  private PasswordRecord made(Form form, Map<Shape, Integer> shapes, String name) {
    Map<Shape, Integer> ofForm = new HashMap<>(shapes);
    ofForm.keySet().removeIf(shape -> shape.form() != form);
    Shape shape = draw(ofForm, form + "\0" + name, Shape.ours(form, settings));
    return switch (form) {
      case CRA -> cra(shape, name);
      case SCRAM -> scram(shape, name);
      case AUTOBAHN_SCRAM -> autobahn(shape, name);
    };
  }

  /** Returns a decoy for the record that would be cheapest to verify. */
  PasswordRecord anyPassword(Realm realm, String authid) {
    Realm keeper = keeperOf(realm, authid);
    Form form =
        draw(
            habitsOf(keeper).cheapest(),
            "cheapest\0" + keeper.uri() + "\0" + authid,
            Passwords.formsFor(keeper.effectiveMethods()).iterator().next());
    return switch (form) {
      case CRA -> password(realm, authid, PasswordRecord.Cra.class);
      case SCRAM -> password(realm, authid, PasswordRecord.Scram.class);
      case AUTOBAHN_SCRAM -> password(realm, authid, PasswordRecord.AutobahnScram.class);
    };
  }

  private PasswordRecord.Cra cra(Shape shape, String name) {
    return new PasswordRecord.Cra(
        (Kdf.Pbkdf2) shape.kdf(),
        shape.keyLength(),
        salt("cra salt\0" + name, shape),
        // An unsalted secret has no key length, and its decoy must not be guessable either.
        base64(bytes("cra\0" + name, shape.saltLength() == 0 ? KEY_BYTES : shape.keyLength())));
  }

  private PasswordRecord.Scram scram(Shape shape, String name) {
    return new PasswordRecord.Scram(
        shape.kdf(),
        salt("scram salt\0" + name, shape),
        base64(bytes("stored\0" + name, KEY_BYTES)),
        base64(bytes("server\0" + name, KEY_BYTES)));
  }

  private PasswordRecord.AutobahnScram autobahn(Shape shape, String name) {
    return new PasswordRecord.AutobahnScram(
        (Kdf.Argon2id) shape.kdf(),
        salt("autobahn salt\0" + name, shape),
        base64(bytes("autobahn stored\0" + name, KEY_BYTES)),
        base64(bytes("autobahn server\0" + name, KEY_BYTES)));
  }

  private String salt(String purpose, Shape shape) {
    int length = shape.saltLength();
    if (length == 0) {
      return "";
    }
    if (length % 4 == 0) {
      return base64(bytes(purpose, Math.max(1, length / 4 * 3 - shape.saltPadding())));
    }
    return base64(bytes(purpose, length)).substring(0, length);
  }

  // ---------------------------------------------------------------------------- drawing

  private Realm keeperOf(Realm realm, String authid) {
    Realm sso = realm.ssoRealm();
    if (sso == null) {
      return realm;
    }
    return draw(habitsOf(realm).kept(), "kept\0" + realm.uri() + "\0" + authid, true) ? sso : realm;
  }

  /** Makes a weighted choice that is stable for the same purpose. */
  private <T> T draw(Map<T, Integer> weights, String purpose, T otherwise) {
    T drawn = otherwise;
    double best = Double.POSITIVE_INFINITY;
    for (Map.Entry<T, Integer> weight : weights.entrySet()) {
      long random = ByteBuffer.wrap(secret.hmac(purpose + "\0" + weight.getKey())).getLong() >>> 11;
      double score = -Math.log((random + 1) / TWO_TO_53) / weight.getValue();
      if (score < best) {
        best = score;
        drawn = weight.getKey();
      }
    }
    return drawn;
  }

  private Habits habitsOf(Realm realm) {
    Habits known = habits.get(realm.uri());
    long version = realm.version();
    if (known != null && known.version() == version && known.realm().refersTo(realm)) {
      return known;
    }
    Habits made = look(realm, version);
    habits.put(realm.uri(), made);
    return made;
  }

  private static Habits look(Realm realm, long version) {
    Habits found =
        new Habits(
            new WeakReference<>(realm), version, new HashMap<>(), new HashMap<>(), new HashMap<>());
    realm.users().stream()
        .filter(user -> user.passwords().stream().noneMatch(DeviceSecretHash::isIn))
        .limit(SAMPLE)
        .forEach(user -> count(user, found));
    return found;
  }

  private static void count(User user, Habits found) {
    found.kept().merge(user.ssoRealmUri() != null, 1, Integer::sum);
    user.passwords().forEach(record -> found.shapes().merge(Shape.of(record), 1, Integer::sum));
    Passwords.cheapest(user.passwords())
        .ifPresent(record -> found.cheapest().merge(Form.of(record), 1, Integer::sum));
  }

  // ---------------------------------------------------------------------------- bytes

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private byte[] bytes(String purpose, int length) {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    for (int block = 0; bytes.hasRemaining(); block++) {
      byte[] more = secret.hmac(block + "\0" + purpose);
      bytes.put(more, 0, Math.min(HMAC_BYTES, bytes.remaining()));
    }
    return bytes.array();
  }
}
