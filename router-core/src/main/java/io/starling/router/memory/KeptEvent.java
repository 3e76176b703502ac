package io.starling.router.memory;

import io.starling.router.heap.HeapSize;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.Fate;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.Passage;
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
 * A publication that is stored after its delivery. It references no session and no buffer that
 * needs releasing, so any thread can drop it at any time. Immutable.
 *
 * @param id the publication id
 * @param topic the topic published to
 * @param publisher the publisher's session id
 * @param excludePublisher whether the publisher's own session is excluded
 * @param receivers the black and white lists
 * @param disclosed the publisher's identity for subscribers, or null
 * @param trustlevel the publisher's trust level, or -1 if the realm assigns none
 * @param passthru payload passthru attributes, or null
 * @param attributes the custom attributes that the realm relays
 * @param payload the payload, {@linkplain Payload#onHeap() on the heap}
 * @param name the id by which a durable history recognizes a duplicate after a restart, or null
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
   * Converts a message from another node or from disk.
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

  /** Returns a copy with a deduplication id. */
  public KeptEvent named(Name given) {
    return copy(topic, given, addressedMillis);
  }

  /** Sets the publication time. Only an event with a list of eligible authids stores it. */
  public KeptEvent publishedAt(long unixMillis) {
    return receivers.eligibleAuthid() == null ? this : copy(topic, name, unixMillis);
  }

  /** Returns the event with the time of its retention, if it has one. */
  public KeptEvent retainedAs(@Nullable Retained how) {
    return how == null ? this : publishedAt(Stamps.unixMillis(how.stamp()));
  }

  /** Returns a copy that shares an existing, equal topic object to save memory. */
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
   * Converts it to a message that other nodes retain without delivering it.
   *
   * @param stamp orders it among the topic's changes
   * @param millis its time to live, or 0 for unlimited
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

  /** Returns whether a session may receive it, by the same rules as a live event. */
  public boolean isFor(long session, Principal principal) {
    return !(excludePublisher && session == publisher) && isAddressedTo(session, principal);
  }

  /** Like {@link #isFor}, but ignores {@code exclude_me}. */
  public boolean isAddressedTo(long session, Principal principal) {
    return principal.isAmong(receivers, session) && !predates(principal.createdMillis());
  }

  /**
   * Returns whether it was addressed to authids before a user was created. Such a user only shares
   * its name with the intended receiver.
   */
  public boolean predates(long createdMillis) {
    return receivers.eligibleAuthid() != null && addressedMillis < createdMillis;
  }

  /** Returns whether every session but the publisher's may receive it. */
  public boolean isUnrestricted() {
    return receivers.equals(Receivers.ALL);
  }

  /** Describes what happens to it at one receiver, for traces. */
  public Passage passage(Uri realm, Passage.Party to, Fate fate) {
    return Passage.ofStored(realm, topic, id, payload, to, fate);
  }

  /** Returns the event for a subscription, marked as retained. */
  public Event retained(long subscription, MatchPolicy match) {
    return event(subscription, match, true, attributes);
  }

  /** Returns the event for a subscription, with additional custom attributes. */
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

  /** Returns its approximate heap size in bytes. */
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
