package io.starling.security.document;

import io.starling.security.directory.IneffectiveLogins;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.OddCharacter;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Users as documents. */
final class UserDocument {

  @DocumentKeys(unknown = Unknown.WARNING)
  record Keys(
      @Key(min = "1", doc = "Unique in the realm.") String username,
      @Key(
              unset = "none",
              as = PasswordDocument.Keys.class,
              doc = "A password, a named secret, or hashes.")
          @Nullable Object password,
      @Key(fallback = "[]", doc = "Ed25519 public keys.") List<String> authorizedKeys,
      @Key(fallback = "[]", doc = "The user's groups.") List<String> groups,
      @Key(fallback = "[]", doc = "Further login names.") List<String> aliases,
      @Key(fallback = "true", doc = "Whether the user can log in.") boolean enabled,
      @Key(fallback = "{}", doc = "Your own data.") Map<String, Object> meta,
      @Key(unset = "none", doc = "The realm with the user's credentials.")
          @Nullable String ssoRealmUri) {}

  private static final int NAME_LENGTH = 254;
  private static final int KEY_DIGITS = 64;
  private static final int ALIASES_MAX = 5;

  private UserDocument() {}

  /** Reads a user; null if it has no valid name, which is reported. */
  static @Nullable User read(
      Location user, Uri realm, Names among, List<AuthMethod> methods, PasswordMaker maker) {
    Keys keys = user.bind(Keys.class);
    String username = name(keys.username(), user, "username");
    Set<String> groups =
        new LinkedHashSet<>(user.convert("groups", keys.groups(), among::existing));
    Set<String> aliases =
        new LinkedHashSet<>(
            user.convert("aliases", keys.aliases(), alias -> checked(user, "aliases", alias)));
    if (aliases.size() > ALIASES_MAX) {
      user.error("aliases", "are " + aliases.size() + "; allowed: " + ALIASES_MAX);
    }
    User read =
        new User(
            username,
            PasswordDocument.read(user, "password", methods, maker.of(realm, username)),
            new LinkedHashSet<>(
                user.convert("authorized_keys", keys.authorizedKeys(), UserDocument::publicKey)),
            groups,
            aliases,
            keys.enabled(),
            keys.meta(),
            RealmDocuments.uri(keys.ssoRealmUri(), user, "sso_realm_uri"));
    IneffectiveLogins.ofUser(read).forEach(it -> user.report(Severity.REMARK, "sso_realm_uri", it));
    return username.isEmpty() ? null : read;
  }

  /** Returns the name of a user or group; empty if it is invalid. */
  static String name(String name, Location section, String key) {
    return Objects.requireNonNullElse(
        section.child(key).attempt(() -> checked(section, key, name)), "");
  }

  private static String checked(Location section, String key, String name) {
    OddCharacter.in(name)
        .ifPresent(odd -> section.report(Severity.REMARK, key, "'" + name + "' " + odd));
    if (Role.RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException("'" + name + "' is reserved");
    }
    if (name.isEmpty()
        || name.length() > NAME_LENGTH
        || name.contains("/")
        || name.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not a valid name; allowed: up to "
              + NAME_LENGTH
              + " characters without /");
    }
    return name;
  }

  private static String publicKey(String text) {
    if (text.length() != KEY_DIGITS || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw new IllegalArgumentException(
          "is not an Ed25519 key; write its " + KEY_DIGITS + " hexadecimal digits");
    }
    return text.toLowerCase(Locale.ROOT);
  }
}
