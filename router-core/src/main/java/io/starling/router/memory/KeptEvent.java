package io.starling.router.memory;

import io.starling.router.heap.HeapSize;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.Principal;
import io.starling.router.port.Retained;
import io.starling.router.port.Told;
import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A publication that is remembered after its delivery. It refers to no session and to no buffer
 * that somebody has to release, so it may be forgotten at any time and by anybody. Immutable.
 *
 * @param id the publication id
 * @param topic the topic published to
 * @param publisher the session id of the publisher
 * @param excludePublisher whether the publisher's own session is left out
 * @param receivers the black and white lists
 * @param disclosed who published, for subscribers to see, or null
 * @param trustlevel how far the realm trusted who published, -1 when it does not say
 * @param passthru payload passthru attributes, or null
 * @param attributes the custom attributes that the realm relays
 * @param payload the payload, {@linkplain Payload#onHeap() on the heap}
 * @param name what a history on disk recognises a repetition by after a restart, or null
 * @param addressedMillis when it was published to a list of authids, in milliseconds since 1970; 0
 *     for an event without such a list
 */
public record KeptEvent(
    long id,
    Uri topic,
    long publisher,
    boolean excludePublisher,
    Receivers receivers,
    @Nullable Discloser disclosed,
    long trustlevel,
    @Nullable Passthru passthru,
    Map<String, Object> attributes,
    Payload payload,
    @Nullable Name name,
    long addressedMillis) {

  private static final int BYTES_OF_EVENT = 256;
  private static final int BYTES_OF_ENTRY = 64;
  private static final int ORDINARY_OPTION_BYTES = 1 << 10;

  /** Creates an event whose publication time is not known yet; see {@link #publishedAt}. */
  public KeptEvent(
      long id,
      Uri topic,
      long publisher,
      boolean excludePublisher,
      Receivers receivers,
      @Nullable Discloser disclosed,
      long trustlevel,
      @Nullable Passthru passthru,
      Map<String, Object> attributes,
      Payload payload,
      @Nullable Name name) {
    this(
        id,
        topic,
        publisher,
        excludePublisher,
        receivers,
        disclosed,
        trustlevel,
        passthru,
        attributes,
        payload,
        name,
        0);
  }

  /**
   * Returns the event that another node has told, or this one has written down.
   *
   * @param message with a payload {@linkplain Payload#onHeap() on the heap}
   */
  public static KeptEvent of(Published message) {
    Retained how = message.retained();
    long publisher = how == null ? 0 : how.publisher();
    Told told = message.told();
    return new KeptEvent(
            message.id(),
            message.topic(),
            publisher,
            publisher != 0,
            message.receivers(),
            told.disclosed(),
            told.trustlevel(),
            told.passthru(),
            told.attributes(),
            message.payload(),
            null)
        .retainedAs(how);
  }

  /** Returns the same with a name. */
  public KeptEvent named(Name given) {
    return copy(topic, given, addressedMillis);
  }

  /** Returns the event with its publication time, which only an event for some authids keeps. */
  public KeptEvent publishedAt(long unixMillis) {
    return receivers.eligibleAuthid() == null ? this : copy(topic, name, unixMillis);
  }

  /** Returns the event with the time of its retention, if it has one. */
  public KeptEvent retainedAs(@Nullable Retained how) {
    return how == null ? this : publishedAt(Stamps.unixMillis(how.stamp()));
  }

  /** Returns the event with an equal topic object that is kept anyway. */
  KeptEvent sharing(Uri equalTopic) {
    return copy(equalTopic, name, addressedMillis);
  }

  private KeptEvent copy(Uri equalTopic, @Nullable Name otherName, long otherMillis) {
    return new KeptEvent(
        id,
        equalTopic,
        publisher,
        excludePublisher,
        receivers,
        disclosed,
        trustlevel,
        passthru,
        attributes,
        payload,
        otherName,
        otherMillis);
  }

  /**
   * Returns the same for other nodes, which have had it or only keep it.
   *
   * @param stamp its place among others
   * @param millis for how long it is retained, 0 for ever
   */
  public Published toNodes(Uri realm, long stamp, long millis) {
    return new Published(
        realm,
        id,
        topic,
        receivers,
        Told.of(disclosed, trustlevel, passthru, attributes),
        new Retained(stamp, millis, excludePublisher ? publisher : 0, false),
        null,
        payload);
  }

  /**
   * Returns whether a session may receive it: the rules of a publication that is delivered at once.
   */
  public boolean isFor(long session, Principal principal) {
    return !(excludePublisher && session == publisher) && isAddressedTo(session, principal);
  }

  /** Like {@link #isFor}, but ignores {@code exclude_me}. */
  public boolean isAddressedTo(long session, Principal principal) {
    return principal.isAmong(receivers, session) && !predates(principal.createdMillis());
  }

  /**
   * Returns whether it was addressed to authids before a user was created. That user inherits only
   * the name of the intended receiver.
   */
  public boolean predates(long createdMillis) {
    return receivers.eligibleAuthid() != null && addressedMillis < createdMillis;
  }

  /** Returns whether every session but the publisher's may receive it. */
  public boolean isUnrestricted() {
    return receivers.equals(Receivers.ALL);
  }

  /** Returns the event for a subscription, marked as retained. */
  public Event retained(long subscription, MatchPolicy match) {
    return event(subscription, match, true, attributes);
  }

  /** Returns the event for a subscription, with more custom attributes than it came with. */
  public Event with(Map<String, Object> more, long subscription, MatchPolicy match) {
    if (attributes.isEmpty()) {
      return event(subscription, match, false, more);
    }
    Map<String, Object> all = new LinkedHashMap<>(attributes);
    all.putAll(more);
    return event(subscription, match, false, all);
  }

  private Event event(
      long subscription, MatchPolicy match, boolean retained, Map<String, Object> told) {
    return new Event(
        subscription,
        id,
        EventDetails.of(
            match == MatchPolicy.EXACT ? null : topic,
            disclosed,
            trustlevel,
            retained,
            passthru,
            told),
        payload);
  }

  /** About how many bytes of memory it takes. */
  public long bytes() {
    long nominal = nominalOptionBytes();
    return bytesWithoutOptions()
        + (nominal <= ORDINARY_OPTION_BYTES
            ? nominal
            : HeapSize.of(passthru) + HeapSize.of(attributes));
  }

  /**
   * Returns the size for {@code retained-size}. It must never grow between releases, or a full
   * realm would lose stored events in an upgrade.
   */
  long nominalBytes() {
    return bytesWithoutOptions() + nominalOptionBytes();
  }

  private long bytesWithoutOptions() {
    return BYTES_OF_EVENT + topic.byteLength() + ValueSize.of(payload) + bytes(receivers);
  }

  private long nominalOptionBytes() {
    return bytes(passthru) + (attributes.isEmpty() ? 0 : ValueSize.of(attributes));
  }

  private static long bytes(@Nullable Passthru passthru) {
    return passthru == null
        ? 0
        : ValueSize.of(
            Arrays.asList(
                passthru.scheme(), passthru.serializer(), passthru.cipher(), passthru.keyId()));
  }

  private static long bytes(Receivers receivers) {
    return receivers.equals(Receivers.ALL)
        ? 0
        : bytesOfIds(receivers.exclude())
            + bytesOfIds(receivers.eligible())
            + bytesOfNames(receivers.excludeAuthid())
            + bytesOfNames(receivers.excludeAuthrole())
            + bytesOfNames(receivers.eligibleAuthid())
            + bytesOfNames(receivers.eligibleAuthrole());
  }

  private static long bytesOfIds(@Nullable Set<Long> ids) {
    return ids == null ? 0 : BYTES_OF_ENTRY * (long) ids.size();
  }

  private static long bytesOfNames(@Nullable Set<String> names) {
    long bytes = 0;
    if (names != null) {
      for (String name : names) {
        bytes += BYTES_OF_ENTRY + name.length();
      }
    }
    return bytes;
  }
}
