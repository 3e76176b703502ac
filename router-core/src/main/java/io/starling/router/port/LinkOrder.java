package io.starling.router.port;

import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Failed;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Rejected;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.NodeMessage.Released;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.wamp.uri.Uri;

/**
 * Decides which messages between two nodes may overtake each other. WAMP orders messages only
 * within a realm, so each realm has a queue. Messages without a realm share one.
 *
 * <p>A queue's key is a hash of the realm's URI, and is part of the cluster protocol. Two realms
 * with the same key keep their order, and only delay each other. A message that names no realm has
 * the key in the number of its call, question or relay:
 *
 * <pre>
 *   bit 62   set, to show that the number has a key
 *   20 bits  the key
 *   36 bits  a count, which wraps around
 *    6 bits  the loop that has chosen the number
 * </pre>
 */
public final class LinkOrder {

  /** The queue of messages without a realm. */
  public static final int NO_REALM = 0;

  /** Waits for all earlier messages, and later ones may overtake it. */
  public static final int FLUSH = -1;

  /** Overtakes no message, and is not overtaken. For a number without a key. */
  public static final int BARRIER = -2;

  /** Without a realm, this request waits for all earlier messages of its connection. */
  public static final String FLUSH_REQUEST = "starling.nodes.flush";

  /** The request that reports dropped events. */
  public static final String DROPPED_REQUEST = "starling.nodes.dropped";

  private static final Uri FLUSH_URI = Uri.of(FLUSH_REQUEST);
  private static final Uri DROPPED_URI = Uri.of(DROPPED_REQUEST);

  private static final int LOOP_BITS = 6;
  private static final int COUNT_BITS = 36;
  private static final int KEY_BITS = 20;
  private static final long HAS_KEY = 1L << (KEY_BITS + COUNT_BITS + LOOP_BITS);
  private static final int MIX = 0x9E3779B9;

  /** The count in a number wraps around after this value. */
  public static final long COUNT_MAX = (1L << COUNT_BITS) - 1;

  private LinkOrder() {}

  /** Returns the key of a realm's queue, given its URI or one of its {@link ClusterNames}. */
  public static int keyOf(Uri realm) {
    return (ClusterNames.realm(realm).text().hashCode() * MIX) >>> (Integer.SIZE - KEY_BITS);
  }

  /** Returns the key of a message's queue, {@link #FLUSH} or {@link #BARRIER}. */
  public static int keyOf(NodeMessage message) {
    return switch (message) {
      case Published event -> keyOf(event.realm());
      case Offered offered -> keyOf(offered.realm());
      case Asked asked -> flushesAllRealms(asked) ? FLUSH : keyOf(asked.realm());
      case Continued continued -> keyIn(continued.call());
      case Released released -> keyIn(released.call());
      case Accepted accepted -> keyIn(accepted.call());
      case Rejected rejected -> keyIn(rejected.call());
      case Yielded yielded -> keyIn(yielded.call());
      case Failed failed -> keyIn(failed.call());
      case Replied replied -> isIgnored(replied) ? NO_REALM : keyIn(replied.question());
      case Relayed relayed -> keyIn(relayed.relay());
    };
  }

  private static boolean flushesAllRealms(Asked asked) {
    return asked.procedure().equals(FLUSH_URI) && asked.realm().text().isEmpty();
  }

  /** Returns whether a reply's request expects none. Such a request has its loop as its number. */
  public static boolean isIgnored(Replied reply) {
    return reply.question() == loopOf(reply.question());
  }

  /** Returns the key in a number, or {@link #BARRIER} if it has none. */
  public static int keyIn(long number) {
    return number < HAS_KEY ? BARRIER : (int) ((number - HAS_KEY) >>> (COUNT_BITS + LOOP_BITS));
  }

  /** Returns the number for a new call, question or relay. */
  public static long number(int key, long count, int loop) {
    long wrapped = count & COUNT_MAX;
    return HAS_KEY | ((long) key << (COUNT_BITS + LOOP_BITS)) | (wrapped << LOOP_BITS) | loop;
  }

  /** Returns the loop that has chosen a number. */
  public static int loopOf(long number) {
    return (int) (number & ((1 << LOOP_BITS) - 1));
  }

  /** Returns whether a message is still handled after its link has ended. */
  public static boolean outlastsLink(NodeMessage message) {
    return message instanceof Published
        || (message instanceof Asked asked && asked.procedure().equals(DROPPED_URI));
  }

  /**
   * Returns whether an overloaded node may refuse a message that has arrived. The sender of a
   * retained or awaited event relies on its arrival.
   */
  public static boolean mayBeRefused(NodeMessage message) {
    return message instanceof Offered
        || (message instanceof Published event
            && event.retained() == null
            && event.awaited() == null);
  }
}
