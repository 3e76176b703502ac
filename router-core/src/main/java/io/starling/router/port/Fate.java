package io.starling.router.port;

import static java.util.Map.entry;

import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Locale;
import java.util.Map;

/** What happened to a message, with a cause and a remedy if it was lost. */
public enum Fate {
  /** The router has accepted it. */
  RECEIVED,
  /** It was handed to the connection of its receiver. */
  DELIVERED,
  /** It was sent to another node. */
  FORWARDED,
  /** It was added to the queue of a receiver that has no connection, such as a consumer. */
  QUEUED,

  NO_SUBSCRIPTION(
      "the topic has no subscribers",
      "check the topic and match policy against `starling subscription list`"),
  REPEATED(
      "it is a duplicate: the publisher has already used this deduplication id",
      "give each new publication a unique `x_id`"),
  PUBLISHER_EXCLUDED(
      "a publisher does not receive its own events", "publish with the option `exclude_me: false`"),
  NOT_LISTED(
      "the publisher's receiver lists exclude this session",
      "check the publisher's `eligible...` and `exclude...` options"),
  /** A durable history has skipped it. Its eligible sessions still get it live. */
  NOT_STORED(
      "the durable event was only delivered live, because `eligible` names sessions",
      "to store it, publish with `eligible_authid` or `eligible_authrole` instead"),
  /** Current subscribers get it, but later ones do not. */
  NOT_RETAINED(
      "the event was only delivered live, because there was no room to retain it",
      "raise `limits.retained-events` or `limits.retained-size`, or retain at most eight events"
          + " with receiver lists for each topic"),
  HIDDEN(
      "the meta event is about a URI that this session has no permission for",
      "grant the user a permission on that URI, or add a grant for the prefix `wamp.`"),
  /** The receiver's outbound queue is over its soft limit. */
  SLOW_READER(
      "the client reads events more slowly than they arrive",
      "speed up its handlers, subscribe to fewer topics, or raise `limits.outbound-soft`"),
  TOO_LONG(
      "the message exceeds the receiver's maximum size",
      "send smaller messages, or raise the maximum size that the receiver announces"),
  NOT_SERIALIZABLE(
      "the receiver's serializer cannot represent a value in the message",
      "avoid such values, or switch the receiver to MessagePack or CBOR"),
  /** An MQTT message was still queued for the receiver when its expiry interval ended. */
  EXPIRED(
      "the MQTT message expired while it was queued for the client",
      "speed up the client, or raise the message expiry interval"),
  /** The mailbox of the receiver's loop is full. */
  NODE_BUSY(
      "the node is overloaded", "find the source of the load with `starling top`, or add nodes"),
  /** The queue for another node is full. */
  LINK_BUSY(
      "the link to another node cannot keep up with the events",
      "check `queued_bytes` in `starling cluster status`, and check the network"),

  /** The router closed the sender's connection, because a message exceeded the size limit. */
  OVERSIZED(
      "the connection was closed because the client sent an oversized message",
      "send smaller messages, or raise `limits.message-size`"),
  /** The router closed the receiver's connection, and discarded its outbound queue. */
  QUEUE_FULL(
      "the connection was closed because its outbound queue was full",
      "make the client read faster or request less at a time, or raise `limits.outbound-hard`"),
  /** The router ended a subscription or registration after a change of permissions. */
  REVOKED(
      "the subscription or registration was revoked, because the user no longer has"
          + " permission",
      "restore the grant, then make the client subscribe or register again"),
  /** A registration ended with the session of the bridge that had made it. */
  BRIDGE_DISCONNECTED(
      "the bridge that offered the procedure has disconnected",
      "run `starling bridge status` on the router where the bridge is defined"),

  NOT_AUTHORIZED(
      "the user lacks permission",
      "find the rule with `starling grant explain`, then grant the permission on the URI"),
  AUTHORIZATION_FAILED(
      "the dynamic authorizer failed or did not respond",
      "check the `dynamic_authorizer` procedure"),
  INVALID_URI("the URI is malformed, or reserved for the router", "correct the URI"),
  OPTION_DISALLOWED("the realm forbids an option", "omit `disclose_me`"),
  RATE_LIMITED("a rate limit was exceeded", "send less, or raise the limit named in the error"),
  LIMIT_EXCEEDED(
      "a limit was reached",
      "release some of the limited resource, or raise the limit named in the error"),
  PAYLOAD_SIZE_EXCEEDED(
      "the payload exceeds a limit or the receiver's maximum size",
      "send smaller payloads, or raise the limit"),
  /** It cannot be parsed, or has an invalid option or argument. */
  INVALID_ARGUMENT("the message is not valid WAMP", "fix the client"),
  /** Its payload does not match a contract that the realm enforces. */
  CONTRACT_VIOLATION(
      "the payload violates its contract",
      "correct the sender or the contract; `starling contract violations` lists the senders"),

  NO_SUCH_PROCEDURE(
      "no callee has registered the procedure",
      "check the URI against `starling registration list`, and start the service; if it is across a"
          + " bridge, check `starling bridge status`"),
  PROCEDURE_ALREADY_EXISTS(
      "another callee has registered the procedure",
      "stop the other callee, or register all callees with the same shared `invoke` policy"),
  /** No callee can take the call now, or there is no room for the event. */
  UNAVAILABLE(
      "a node is stopping, or there is no capacity for the message right now",
      "if a node was stopping, only retry; otherwise add callees or raise their concurrency for a"
          + " call, and check `starling alarm list` for an event"),
  /** The callee did not announce what the call needs. */
  FEATURE_NOT_SUPPORTED(
      "a client does not support a required feature", "use a newer client library"),
  /** The callee's node is unreachable, or the bridge to it has disconnected. */
  NETWORK_FAILURE(
      "a node or bridge is unreachable",
      "find it with `starling cluster status` or `starling bridge status`, then check it and its"
          + " network"),
  TIMEOUT(
      "the callee did not respond in time",
      "find out why the callee is slow, or raise the timeout"),
  CANCELED("the call was canceled before it completed", "find out why the caller or callee left"),
  /** The router answered with an error that no other constant covers. */
  REFUSED(
      "the router refused the request", "read the error's description, and correct the request"),
  /** A bug. */
  FAILED("the router failed", "find the error in the node's log, and report it as a bug");

  private static final Map<Uri, Fate> OF_ERRORS =
      Map.ofEntries(
          entry(WampUris.NOT_AUTHORIZED, NOT_AUTHORIZED),
          entry(WampUris.AUTHORIZATION_FAILED, AUTHORIZATION_FAILED),
          entry(WampUris.INVALID_URI, INVALID_URI),
          entry(WampUris.OPTION_DISALLOWED_DISCLOSE_ME, OPTION_DISALLOWED),
          entry(WampUris.RATE_LIMITED, RATE_LIMITED),
          entry(WampUris.LIMIT_EXCEEDED, LIMIT_EXCEEDED),
          entry(WampUris.PAYLOAD_SIZE_EXCEEDED, PAYLOAD_SIZE_EXCEEDED),
          entry(WampUris.INVALID_ARGUMENT, INVALID_ARGUMENT),
          entry(WampUris.NO_SUCH_PROCEDURE, NO_SUCH_PROCEDURE),
          entry(WampUris.PROCEDURE_ALREADY_EXISTS, PROCEDURE_ALREADY_EXISTS),
          entry(WampUris.UNAVAILABLE, UNAVAILABLE),
          entry(WampUris.NO_AVAILABLE_CALLEE, UNAVAILABLE),
          entry(WampUris.FEATURE_NOT_SUPPORTED, FEATURE_NOT_SUPPORTED),
          entry(WampUris.NETWORK_FAILURE, NETWORK_FAILURE),
          entry(WampUris.TIMEOUT, TIMEOUT),
          entry(WampUris.CANCELED, CANCELED),
          entry(WampUris.INTERNAL_ERROR, FAILED));

  private final String label = name().toLowerCase(Locale.ROOT);
  private final String text;
  private final String remedy;

  Fate() {
    this("", "");
  }

  Fate(String text, String remedy) {
    this.text = text;
    this.remedy = remedy;
  }

  /** Returns the fate of a message that the router answers with this error. */
  public static Fate of(Uri error) {
    return OF_ERRORS.getOrDefault(error, REFUSED);
  }

  /** Returns whether the message failed to reach its receiver. */
  public boolean isLoss() {
    return !text.isEmpty();
  }

  /** Returns the machine-readable name. */
  public String label() {
    return label;
  }

  /** Returns a human-readable cause of the loss. */
  public String text() {
    return text;
  }

  /** Returns advice on how to prevent the loss. */
  public String remedy() {
    return remedy;
  }
}
