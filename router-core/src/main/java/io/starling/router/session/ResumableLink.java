package io.starling.router.session;

import io.starling.router.loop.MemoryLease;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.resumption.SentMessages;
import io.starling.wamp.serializer.UnrepresentableException;
import org.jspecify.annotations.Nullable;

/**
 * The link of a resumable session, which outlives its transports. It buffers sent messages until
 * the client acknowledges them, and resends them on the next transport, after WELCOME.
 *
 * <p>While connected, a full buffer evicts its oldest messages, which the client may have received.
 * While detached, eviction would certainly lose them. The link then reports its queue as above
 * every limit, which ends the session.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class ResumableLink implements Link {

  private final Encoder encoder;
  private final SerializerFormat format;
  private final int messageSizeMax;
  private final SentMessages sent;
  private final ResumeMemory memory;

  private @Nullable Link transport;
  private boolean welcomed;
  private boolean paused;
  private boolean overflowed;
  private boolean ended;

  /** The bytes charged to the memory budget for buffered messages. */
  private long bytesCharged;

  /** The bytes counted towards the realm's limit for detached sessions. */
  private long bytesDetached;

  ResumableLink(
      Link transport,
      SerializerFormat format,
      Encoder encoder,
      long bytesMax,
      ResumeMemory memory) {
    this.transport = transport;
    this.format = format;
    this.messageSizeMax = transport.messageSizeMax();
    this.encoder = encoder;
    this.sent = new SentMessages(bytesMax);
    this.memory = memory;
  }

  // ------------------------------------------------------------------------------ transports

  SentMessages sent() {
    return sent;
  }

  /** Discards the messages up to a number, which the client has received. */
  void acknowledge(long number) {
    sent.acknowledge(number);
    updateCharge();
  }

  /** Returns whether another transport can carry the messages encoded for the first one. */
  boolean fits(Link other) {
    return other.format() == format && other.messageSizeMax() >= messageSizeMax;
  }

  /** Drops the transport. Returns false if there is no room for the buffered messages. */
  boolean detach() {
    if (!memory.detached().take(bytesCharged)) {
      return false;
    }
    if (!memory.limits().enter(sent.bytes())) {
      memory.detached().giveBack(bytesCharged);
      return false;
    }
    memory.connected().giveBack(bytesCharged);
    bytesDetached = sent.bytes();
    transport = null;
    welcomed = false;
    return true;
  }

  /** Switches to a new transport, even if the old one is still open. WELCOME must be sent next. */
  void attach(Link other) {
    if (transport == null) {
      memory.detached().giveBack(bytesCharged);
      memory.connected().overdraw(bytesCharged);
    }
    leaveDetached();
    transport = other;
    welcomed = false;
    if (paused) {
      other.pauseReading();
    }
  }

  /** Releases the buffer, because the session has ended. */
  void end() {
    leaveDetached();
    ended = true;
    sent.clear();
    updateCharge();
  }

  private void leaveDetached() {
    if (transport == null) {
      memory.limits().leave(bytesDetached);
    }
  }

  // --------------------------------------------------------------------------------- sending

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    if (message instanceof Welcome welcome) {
      return welcome(welcome);
    }
    return message.type().isOfSession() && !ended ? sendKept(message, frames) : pass(message);
  }

  /** Sends a message without numbering or buffering it. */
  private SendResult pass(Message message) {
    Link present = transport;
    return present == null ? SendResult.CLOSED : present.send(message, null);
  }

  /** Sends WELCOME, and then all buffered messages. */
  private SendResult welcome(Welcome message) {
    SendResult result = pass(message);
    Link present = transport;
    if (result == SendResult.SENT && present != null) {
      welcomed = true;
      sent.forEach(missed -> present.send(missed, null));
    }
    return result;
  }

  /** Buffers a message, and sends it if there is a transport. */
  private SendResult sendKept(Message message, @Nullable SharedFrames frames) {
    EncodedMessage encoded;
    try {
      encoded = encoder.encode(message, format, frames);
    } catch (UnrepresentableException unrepresentable) {
      return SendResult.UNREPRESENTABLE;
    }
    if (encoded.length() > messageSizeMax) {
      return SendResult.TOO_LONG;
    }
    Link present = transport;
    if (present == null) {
      countDetached(encoded);
    }
    sent.add(encoded);
    if (!updateCharge() && present == null) {
      overflowed = true;
    }
    if (welcomed && present != null) {
      present.send(encoded, frames);
    }
    return SendResult.SENT;
  }

  /**
   * Charges the memory budget for the kept messages. If it has no room for more, this evicts the
   * oldest ones and returns false.
   */
  private boolean updateCharge() {
    MemoryLease lease = transport == null ? memory.detached() : memory.connected();
    boolean fits = sent.bytes() <= bytesCharged || lease.take(sent.bytes() - bytesCharged);
    if (!fits) {
      sent.shrinkTo(bytesCharged);
    }
    if (sent.bytes() < bytesCharged) {
      lease.giveBack(bytesCharged - sent.bytes());
    }
    bytesCharged = sent.bytes();
    return fits;
  }

  private void countDetached(EncodedMessage message) {
    long cost = SentMessages.cost(message);
    if (sent.hasRoomFor(message) && memory.limits().grow(cost)) {
      bytesDetached += cost;
    } else {
      overflowed = true;
    }
  }

  @Override
  public @Nullable SerializerFormat format() {
    return format;
  }

  @Override
  public int messageSizeMax() {
    return messageSizeMax;
  }

  @Override
  public boolean isAttached() {
    return welcomed && transport != null;
  }

  @Override
  public long queuedBytes() {
    if (overflowed) {
      return Long.MAX_VALUE;
    }
    Link present = transport;
    return welcomed && present != null ? present.queuedBytes() : sent.bytes();
  }

  @Override
  public boolean isAbove(long queued) {
    Link present = transport;
    return (welcomed && !overflowed && present != null)
        ? present.isAbove(queued)
        : queuedBytes() > queued;
  }

  @Override
  public void pauseReading() {
    paused = true;
    if (transport != null) {
      transport.pauseReading();
    }
  }

  @Override
  public void resumeReading() {
    paused = false;
    if (transport != null) {
      transport.resumeReading();
    }
  }

  @Override
  public void close(CloseCause cause) {
    if (transport != null) {
      transport.close(cause);
    }
  }
}
