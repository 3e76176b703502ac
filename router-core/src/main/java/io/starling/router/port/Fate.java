package io.starling.router.port;

import static java.util.Map.entry;

import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Locale;
import java.util.Map;

/** What has become of a message, and what to do when it did not reach whom it was for. */
public enum Fate {
  /** The router has taken it. */
  RECEIVED,
  /** It was handed to the connection of its receiver. */
  DELIVERED,
  /** It went on to another node. */
  FORWARDED,

  /** Nobody gets events of its topic. */
  NO_SUBSCRIPTION(
      "nobody has subscribed to the topic",
      "compare the topic with those of `starling subscription list`, and how they match"),
  /** It has the name of an earlier publication. */
  REPEATED(
      "its publisher has published it before, under the same name",
      "give each new publication a name of its own"),
  /** Its publisher has subscribed to the topic as well. */
  PUBLISHER_EXCLUDED(
      "a publisher does not get its own events", "publish with the option `exclude_me: false`"),
  /** The publisher has chosen who gets it. */
  NOT_LISTED(
      "the publisher's lists leave this session out",
      "look at the options `eligible...` and `exclude...` of the publisher"),
  /** It tells of something that the receiver may not use. */
  HIDDEN("it tells of a URI that this session may not use", "grant the URI, or `wamp.` by name"),
  /** Too much waits for the receiver. */
  SLOW_READER(
      "the client reads more slowly than events come",
      "make its handlers faster, subscribe to less, or raise `limits.outbound-soft`"),
  /** It is longer than the receiver takes. */
  TOO_LONG(
      "it is longer than its receiver takes",
      "send less at a time, or raise the message size that the receiver announces"),
  /** The receiver's serializer has no form for a value in it. */
  NOT_SERIALIZABLE(
      "it has a value that its receiver's serializer cannot express",
      "avoid such values, or have the receiver use MessagePack or CBOR"),
  /** Too much waits for the thread that has the receiver's session. */
  NODE_BUSY(
      "the node has more to do than it can",
      "see what takes its time: `starling top`, or add nodes"),
  /** Too much waits for the network to another node. */
  LINK_BUSY(
      "the link to another node is slower than events come",
      "look at `queued_bytes` of `starling cluster status`, and at the network"),

  /** The sender lacks the right. */
  NOT_AUTHORIZED(
      "the user may not do that", "`starling grant explain` names the rule; then grant the URI"),
  /** Nobody can tell whether the sender has the right. */
  AUTHORIZATION_FAILED(
      "whoever decides on rights does not answer", "look at the procedure that authorizes"),
  /** The URI is malformed, or the router's own. */
  INVALID_URI("the URI is malformed, or reserved for the router", "correct the URI"),
  /** The realm forbids an option. */
  OPTION_DISALLOWED("the realm forbids an option", "leave out `disclose_me`"),
  /** A rate was exceeded. */
  RATE_LIMITED("more is sent than a rate allows", "send less, or raise the limit that it names"),
  /** A number was exceeded. */
  LIMIT_EXCEEDED(
      "there are as many as a limit allows", "end some, or raise the limit that it names"),
  /** Too large for a limit or a receiver. */
  PAYLOAD_SIZE_EXCEEDED(
      "the payload is larger than a limit or its receiver allows",
      "send less at a time, or raise the limit"),
  /** It cannot be read, or asks for what does not go. */
  INVALID_ARGUMENT("the message is not what WAMP says", "correct the client"),

  /** No callee has registered the procedure. */
  NO_SUCH_PROCEDURE(
      "no callee has registered the procedure",
      "start the service, and compare the URI with those of `starling registration list`"),
  /** Another callee has the procedure. */
  PROCEDURE_ALREADY_EXISTS(
      "another callee has registered the procedure",
      "end that one, or have all of them register with the same `invoke` other than `single`"),
  /** No callee can take the call now, or there is no room for the event. */
  UNAVAILABLE(
      "nobody can take it now",
      "for a call, add callees, or have them work on more calls at a time; for an event,"
          + " `starling alarm list` names what has no room"),
  /** The callee did not announce what the call needs. */
  FEATURE_NOT_SUPPORTED("a client lacks a feature that this needs", "use a newer client library"),
  /** The callee's node cannot be reached, or the bridge to it has broken. */
  NETWORK_FAILURE(
      "a node or a bridge cannot be reached",
      "`starling cluster status` or `starling bridge status` names it; look at it and its network"),
  /** The callee did not answer in time. */
  TIMEOUT(
      "the callee has not answered in time", "see what the callee does, or raise the time limit"),
  /** The call was ended before its answer. */
  CANCELED("the call was ended before its answer", "see why its caller or callee has left"),
  /** A bug. */
  FAILED("the router failed", "report the error in the log");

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
          entry(WampUris.CANCELED, CANCELED));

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

  /** Returns what an error of the router means for the message that it answers. */
  public static Fate of(Uri error) {
    return OF_ERRORS.getOrDefault(error, FAILED);
  }

  /** Returns whether the message did not reach whom it was for. */
  public boolean isLoss() {
    return !text.isEmpty();
  }

  /** Returns its name for programs. */
  public String label() {
    return label;
  }

  /** Returns why the message was lost, for people. */
  public String text() {
    return text;
  }

  /** Returns what to do about it, for people. */
  public String remedy() {
    return remedy;
  }
}
