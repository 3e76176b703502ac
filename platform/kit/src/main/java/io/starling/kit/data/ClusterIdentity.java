package io.starling.kit.data;

import io.starling.security.authentication.LoginSecret;
import java.util.HexFormat;

/**
 * Marks the resources outside a cluster that only this cluster may use, such as backup files and
 * outbox tables. A restored copy has another identity than its original.
 *
 * @param id eight hexadecimal digits. An empty node has an id of its own until it joins its cluster
 * @param generation differs after each restore; 0 if the cluster was never restored
 */
public record ClusterIdentity(String id, long generation) {

  /** The names of existing backup files depend on this string. */
  private static final String PURPOSE = "backup.schedule";

  /** Derives the identity from the secret that all members share, and that a restore keeps. */
  public static ClusterIdentity of(LoginSecret secret, long generation) {
    byte[] hash = secret.hmac(generation == 0 ? PURPOSE : PURPOSE + " " + generation);
    return new ClusterIdentity(HexFormat.of().formatHex(hash, 0, Integer.BYTES), generation);
  }

  /** Returns whether the cluster started with a backup. */
  public boolean isRestored() {
    return generation != 0;
  }
}
