package io.starling.contract.partner;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** The job and the partner of one {@link Cell}. */
interface PartnerJob extends Closeable {

  /** Returns what the node's configuration needs, each as {@code key=value}. */
  default List<String> settings() {
    return List.of();
  }

  /** Loads the job's document, which has the cell's name. */
  void load(Member node);

  /** Gives the job one item to send. A job that only receives gets no help. */
  default void send(Member node, WampClient client) throws IOException {}

  /** Returns whether the partner has accepted work since the last {@link #set}. */
  boolean hasWorked();

  /** Makes the partner fail, or repairs it with {@link Failure#NONE}. */
  void set(Failure failure) throws IOException;

  /** Returns a regular expression for how the partner refuses a login, an action or a target. */
  String refusal(Failure failure);
}
