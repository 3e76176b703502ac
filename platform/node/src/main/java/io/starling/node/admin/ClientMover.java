package io.starling.node.admin;

/** Moves a node's clients away before {@code cluster leave} moves its data. */
public interface ClientMover {

  /**
   * Refuses new clients, and drains the connected ones, except for administrators. It blocks, and
   * does nothing if the clients have no other node.
   *
   * @return false if the node has begun to stop
   */
  boolean moveClients();

  /** Accepts clients again after {@link #moveClients}, because the node stays. */
  void acceptClients();
}
