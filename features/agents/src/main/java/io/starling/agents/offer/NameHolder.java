package io.starling.agents.offer;

/**
 * Distinguishes a user from a deleted one of the same name, also in a realm that was created again.
 *
 * @param realmIncarnation how often the realm was deleted
 * @param createdMillis when the user was created; 0 for an anonymous or external user
 */
public record NameHolder(int realmIncarnation, long createdMillis) {

  /** Returns the form that a sealed state contains. */
  String text() {
    return realmIncarnation + " " + createdMillis;
  }
}
