package io.starling.router.port;

import io.starling.wamp.uri.Uri;

/**
 * The names that nodes use for realms among themselves. A realm that was deleted and created again
 * is called {@code URI#INCARNATION}, so a node that has missed the deletion cannot route between
 * the old and the new tenant. Links send a name once and then refer to it by a slot, so the suffix
 * adds nothing to a routed message.
 */
public final class ClusterNames {

  /** WAMP allows this character in no URI. */
  private static final char SEPARATOR = '#';

  private ClusterNames() {}

  /**
   * Returns a realm's name in the cluster.
   *
   * @param incarnation how often a realm with this URI was deleted
   */
  public static Uri of(Uri realm, int incarnation) {
    return incarnation == 0 ? realm : Uri.of(realm.text() + SEPARATOR + incarnation);
  }

  /** Returns the URI of the realm that a name refers to. */
  public static Uri realm(Uri name) {
    int separator = name.text().indexOf(SEPARATOR);
    return separator < 0 ? name : Uri.of(name.text().substring(0, separator));
  }
}
