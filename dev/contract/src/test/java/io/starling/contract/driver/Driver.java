package io.starling.contract.driver;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.contract.Exceptions;
import io.starling.contract.node.Tenant;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * Connects one way of carrying messages to the traffic rules. A driver knows its protocol, and the
 * rules know nothing else about it. Every message is one value.
 */
public interface Driver extends AutoCloseable {

  /** What a rule can need. A driver has every trait that {@link Exceptions} does not rule out. */
  enum Trait {
    /** Messages wait for a receiver that is offline. */
    BACKLOG,
    /** A backlog is on disk, and belongs to one receiver. */
    STORAGE,
    /** One client can have many subscriptions, and gets a message once for each. */
    MULTIPLEXING,
    /** A publisher's receiver lists decide who gets a message. */
    RECEIVER_LISTS,
    /** Messages travel with the role and the permissions of the inbox's user. */
    USER,
    /** A dynamic authorizer can give that user the permissions. */
    AUTHORIZER,
    /** A message that a receiver rejects is published on {@link Tenant#DEAD_LETTERS}. */
    DEAD_LETTERS,
    /** The node holds secrets with which it logs in to a partner. */
    SECRETS;

    public boolean appliesTo(Driver driver) {
      return !Exceptions.in("drivers without " + name().toLowerCase(Locale.ROOT))
          .contains(driver.name());
    }
  }

  /** A client or partner that gets the messages. */
  interface Receiver {

    /** Goes offline. */
    void disconnect() throws IOException;

    /** Returns after {@link #disconnect}, and continues where it was. */
    void reconnect() throws IOException;

    /** Returns how many messages wait for the offline receiver, as the node reports it. */
    default long waiting() {
      throw new UnsupportedOperationException("a driver with a backlog must report it");
    }

    /** Changes a setting that does not affect delivery, if the receiver has settings. */
    default void edit() {}

    /** Deletes what the node keeps for the offline receiver, if it keeps anything. */
    default void delete() {}
  }

  /** A client or partner that sends messages. */
  @FunctionalInterface
  interface Sender {

    /** Sends a message, and returns whether the node has accepted it. */
    boolean send(Object value) throws IOException;

    static Sender ofService(Tenant tenant) {
      return value -> {
        tenant.publish(value);
        return true;
      };
    }
  }

  /** Returns the name in test reports. */
  String name();

  /** Returns the name of the {@code FeatureProvider} that this driver tests. */
  String feature();

  /**
   * Returns the column of the table in {@code docs/conventions.md} that describes what receivers
   * get.
   */
  String valueFormat();

  /** Returns how many subscriptions with a backlog of 1 MB the limits allow one client. */
  default int backlogsPerClient() {
    return Integer.MAX_VALUE;
  }

  /** Returns YAML that the node's configuration needs. */
  default String configuration() {
    return "";
  }

  /** Adds a receiver that is online, and puts what it gets into the inbox. */
  Receiver add(Tenant tenant, Inbox inbox) throws IOException;

  /** Returns the name under which {@code starling why event} finds an inbox's receiver. */
  default String subscriber(Inbox inbox) {
    return inbox.user();
  }

  /** Returns whether this machine has the programs that {@link #sender} needs. */
  default boolean canSend() {
    return true;
  }

  /** Reports the current test as skipped unless {@link #canSend}. */
  default void assumeCanSend() {
    assumeTrue(canSend(), name() + " is missing; run dev/e2e/setup.sh");
  }

  /** Returns a sender that uses the feature's own way in, or else WAMP. */
  default Sender sender(Tenant tenant) throws IOException {
    return Sender.ofService(tenant);
  }

  /** Returns another sender if the feature never passes its own messages to its receivers. */
  default Sender senderToOwnReceivers(Tenant tenant) throws IOException {
    return sender(tenant);
  }

  /**
   * Puts the secret into every field that can hold one, and waits until a partner has echoed it.
   *
   * @return what ordinary clients were told meanwhile
   */
  default List<Object> leakSecrets(Tenant tenant) throws IOException {
    throw new UnsupportedOperationException("a driver with secrets must plant them");
  }

  @Override
  default void close() {}
}
