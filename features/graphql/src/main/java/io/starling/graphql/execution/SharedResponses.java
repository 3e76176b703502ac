package io.starling.graphql.execution;

import io.netty.buffer.ByteBufUtil;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets the subscribers of one schema execute an event once, if their requests are equal.
 *
 * <p>The router decides who receives an event. A subscriber gets a shared response only for an
 * event that it has received itself. The response is kept, and charged once, while that event waits
 * for any subscriber. Beyond a limit the oldest responses are evicted, so that a slow subscriber
 * executes its events itself instead of filling the realm's memory.
 *
 * <p>Threads: safe for all.
 */
public final class SharedResponses {

  /** The memory overhead of a kept response. */
  private static final int ENTRY_BYTES = 200;

  /**
   * The payload of a {@code next} message.
   *
   * @param extensions those in the JSON. A subscriber that needs others cannot use the response.
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared or changed.
  public record Response(byte[] json, Map<String, Object> extensions) {}

  /** Has the query's text, because concurrent requests are validated into different operations. */
  private record Selection(
      String query,
      @Nullable String operationName,
      Map<String, @Nullable Object> variables,
      Uri topic) {}

  /** An event. Subscribers can have separate copies of its payload, so the bytes are compared. */
  private record Content(long publication, EventDetails details, Payload payload) {

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Content that
          && publication == that.publication
          && details.equals(that.details)
          && (payload.equals(that.payload) || haveSameBytes(payload, that.payload));
    }

    @Override
    public int hashCode() {
      return Long.hashCode(publication);
    }

    private static boolean haveSameBytes(Payload first, Payload second) {
      return first instanceof EncodedPayload a
          && second instanceof EncodedPayload b
          && a.format() == b.format()
          && a.argsLength() == b.argsLength()
          && a.kwargsLength() == b.kwargsLength()
          && ByteBufUtil.equals(a.buffer(), 0, b.buffer(), 0, a.size());
    }
  }

  private final MemoryAccount account;
  private final long keptBytesMax;
  private final Map<Selection, Audience> audiences = new ConcurrentHashMap<>();

  /** Oldest first. Its lock also guards {@link #keptBytes}. */
  private final SequencedMap<Slot, Reservation> kept = new LinkedHashMap<>();

  private long keptBytes;

  SharedResponses(MemoryAccount account, long keptBytesMax) {
    this.account = account;
    this.keptBytesMax = keptBytesMax;
  }

  /** Adds a subscriber to the audience of its request. {@link Audience#leave} must follow. */
  public Audience join(Request request, Uri topic) {
    return Objects.requireNonNull(
        audiences.compute(
            new Selection(request.query(), request.operationName(), request.variables(), topic),
            (selection, present) -> {
              Audience audience = present == null ? new Audience(selection) : present;
              audience.members.incrementAndGet();
              return audience;
            }));
  }

  private void keep(Slot slot, Response response) {
    long bytes = (long) ENTRY_BYTES + response.json().length;
    Reservation reservation = account.open();
    if (bytes > keptBytesMax || !reservation.canGrow(bytes)) {
      slot.response.set(null);
      return;
    }
    reservation.resize(bytes);
    // Closing a reservation runs the budget's waiters, so it must not happen under the lock.
    List<Reservation> unused = new ArrayList<>();
    synchronized (kept) {
      if (slot.holders.get() == 0) {
        unused.add(reservation);
      } else {
        kept.put(slot, reservation);
        keptBytes += bytes;
      }
      while (keptBytes > keptBytesMax) {
        unused.add(Objects.requireNonNull(evict(kept.firstEntry().getKey())));
      }
    }
    unused.forEach(Reservation::close);
  }

  /** Removes a slot's response, and returns its reservation; null if none was kept. */
  private @Nullable Reservation evict(Slot slot) {
    synchronized (kept) {
      Reservation reservation = kept.remove(slot);
      if (reservation != null) {
        keptBytes -= reservation.bytes();
        slot.response.set(null);
      }
      return reservation;
    }
  }

  /** The subscribers whose requests are equal. */
  public final class Audience {

    private final Selection selection;
    private final AtomicInteger members = new AtomicInteger();
    private final Map<Content, Slot> slots = new ConcurrentHashMap<>();

    private Audience(Selection selection) {
      this.selection = selection;
    }

    /**
     * Notes that an event waits for a member. {@link Slot#release} must follow.
     *
     * @param payload a copy from {@link Payload#onHeap}
     * @return null if there is no other member
     */
    public @Nullable Slot hold(long publication, EventDetails details, Payload payload) {
      if (members.get() == 1) {
        return null;
      }
      return slots.compute(
          new Content(publication, details, payload),
          (content, present) -> {
            Slot slot = present == null ? new Slot(this, content) : present;
            slot.holders.incrementAndGet();
            return slot;
          });
    }

    /** Removes a member. */
    public void leave() {
      audiences.compute(selection, (_, _) -> members.decrementAndGet() == 0 ? null : this);
    }
  }

  /** The response to one event, for one audience. */
  public final class Slot {

    private final Audience audience;
    private final Content content;
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicReference<@Nullable CompletableFuture<Optional<Response>>> response =
        new AtomicReference<>();

    private Slot(Audience audience, Content content) {
      this.audience = audience;
      this.content = content;
    }

    /**
     * Offers to execute the event for all members. A response is empty if each member must execute
     * the event itself.
     *
     * @return an earlier member's response, or null if the caller must complete its offer
     */
    public @Nullable CompletableFuture<Optional<Response>> offer(
        CompletableFuture<Optional<Response>> own) {
      CompletableFuture<Optional<Response>> earlier = response.compareAndExchange(null, own);
      if (earlier == null) {
        var _ = own.thenAccept(it -> it.ifPresent(shared -> keep(this, shared)));
      }
      return earlier;
    }

    /** Notes that the event has left a member's queue. */
    public void release() {
      if (audience.slots.compute(content, (_, _) -> holders.decrementAndGet() == 0 ? null : this)
          == null) {
        Reservation reservation = evict(this);
        if (reservation != null) {
          reservation.close();
        }
      }
    }
  }
}
