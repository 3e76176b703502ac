package io.starling.settings;

import java.util.List;

/**
 * Supplies the keys of an {@linkplain Key#inline inline} map at run time. Implement it as an enum.
 */
public interface KeySource {

  /** Returns the keys. Each has a {@linkplain Key#name name}. */
  List<Key> keys();

  /** Returns the value of a key for display, without its secrets. */
  Object withoutSecrets(String key, Object value);
}
