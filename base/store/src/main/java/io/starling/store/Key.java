package io.starling.store;

/**
 * The name of an entry. Keys are ordered by realm, type and id, each as {@link String#compareTo}
 * does.
 *
 * @param realm what the entry is dropped with; the empty string for what belongs to no realm
 * @param type what kind of object it is, such as {@code user}
 * @param id which of its kind
 */
public record Key(String realm, String type, String id) implements Comparable<Key> {

  @Override
  public int compareTo(Key other) {
    // Realms and types are mostly the same objects, which equals sees at once.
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
