package io.starling.security.model;

import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Somebody who can log in.
 *
 * @param username unique in the realm, case-sensitive; the authid of their sessions
 * @param passwords the stored forms of their one password, at most one of each kind; empty when
 *     they has none
 * @param authorizedKeys their Ed25519 keys, each 64 hexadecimal digits in lower case
 * @param groups the groups that they are a member of
 * @param aliases further names that they can log in by
 * @param enabled whether they can log in
 * @param meta what people keep with them and their sessions are told; the router does not read it
 * @param ssoRealmUri the realm that keeps their passwords and keys, or null for their own
 */
public record User(
    String username,
    List<PasswordRecord> passwords,
    Set<String> authorizedKeys,
    Set<String> groups,
    Set<String> aliases,
    boolean enabled,
    Map<String, Object> meta,
    @Nullable Uri ssoRealmUri) {

  /** Copies its arguments. */
  public User {
    passwords = List.copyOf(passwords);
    authorizedKeys = Copies.ofSet(authorizedKeys);
    groups = Copies.ofSet(groups);
    aliases = Copies.ofSet(aliases);
    meta = Copies.ofMap(meta);
  }

  /** Returns a user who cannot prove anything, in no group. */
  public static User of(String username) {
    return new User(username, List.of(), Set.of(), Set.of(), Set.of(), true, Map.of(), null);
  }

  /** Returns this user with other stored forms of a password. */
  public User withPasswords(List<PasswordRecord> passwords) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  /** Returns this user with other keys. */
  public User withAuthorizedKeys(Set<String> keys) {
    return new User(username, passwords, keys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  /** Returns this user in other groups. */
  public User withGroups(Set<String> groups) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  /** Returns this user with other further names. */
  public User withAliases(Set<String> aliases) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  /** Returns this user, able to log in or not. */
  public User withEnabled(boolean enabled) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }
}
