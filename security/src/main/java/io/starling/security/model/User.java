package io.starling.security.model;

import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An account in a realm.
 *
 * @param username unique in the realm, case-sensitive; the authid of its sessions
 * @param passwords the records of its one password, at most one of each kind; empty for no password
 * @param authorizedKeys its Ed25519 keys, each 64 hexadecimal digits in lower case
 * @param groups the groups that it is a member of
 * @param aliases other login names
 * @param enabled whether it can log in
 * @param meta free-form data that its sessions receive; the router does not read it
 * @param ssoRealmUri the realm that stores its password and keys, or null for its own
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

  public User {
    passwords = List.copyOf(passwords);
    authorizedKeys = Copies.ofSet(authorizedKeys);
    groups = Copies.ofSet(groups);
    aliases = Copies.ofSet(aliases);
    meta = Copies.ofMap(meta);
  }

  /** Returns a user without credentials or groups. */
  public static User of(String username) {
    return new User(username, List.of(), Set.of(), Set.of(), Set.of(), true, Map.of(), null);
  }

  public User withPasswords(List<PasswordRecord> passwords) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  public User withAuthorizedKeys(Set<String> keys) {
    return new User(username, passwords, keys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  public User withGroups(Set<String> groups) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  public User withAliases(Set<String> aliases) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }

  public User withEnabled(boolean enabled) {
    return new User(
        username, passwords, authorizedKeys, groups, aliases, enabled, meta, ssoRealmUri);
  }
}
