package io.starling.store;

/**
 * The name of an entry. Keys are ordered by realm, type and id, each by {@link String#compareTo}.
 *
 * @param realm the realm whose drop removes the entry; empty if it belongs to no realm
 * @param type the kind of object, such as {@code user}
 * @param id unique within the realm and type
 */
public record Key(String realm, String type, String id) implements Comparable<Key> {

  @Override
  public int compareTo(Key other) {
    // Realms and types are usually identical objects, for which equals is fast.
    if (!realm.equals(other.realm)) {
      return realm.compareTo(other.realm);
    }
    return type.equals(other.type) ? id.compareTo(other.id) : type.compareTo(other.type);
  }

  @Override
  public String toString() {
    return realm + "/" + type + "/" + id;
  }
}
