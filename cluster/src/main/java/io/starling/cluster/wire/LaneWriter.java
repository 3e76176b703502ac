package io.starling.cluster.wire;

import static io.starling.cluster.wire.Frames.AWAITED;
import static io.starling.cluster.wire.Frames.DURABLE_EXCLUSION;
import static io.starling.cluster.wire.Frames.ERROR;
import static io.starling.cluster.wire.Frames.INTERRUPT;
import static io.starling.cluster.wire.Frames.MORE;
import static io.starling.cluster.wire.Frames.NEWS;
import static io.starling.cluster.wire.Frames.PASSTHRU;
import static io.starling.cluster.wire.Frames.PROCEDURE;
import static io.starling.cluster.wire.Frames.PROGRESS;
import static io.starling.cluster.wire.Frames.RECEIVERS;
import static io.starling.cluster.wire.Frames.RECEIVE_PROGRESS;
import static io.starling.cluster.wire.Frames.RETAINED;
import static io.starling.cluster.wire.Frames.TIMEOUT;
import static io.starling.cluster.wire.Frames.TOLD;
import static io.starling.cluster.wire.Frames.TO_CLIENT;
import static io.starling.cluster.wire.Frames.flag;

import io.netty.buffer.ByteBuf;
import io.starling.router.port.IngressWait;
import io.starling.router.port.NodeMessage;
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
import io.starling.router.port.Rejection;
import io.starling.router.port.RelayStep;
import io.starling.router.port.Retained;
import io.starling.router.port.Told;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Receivers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes calls and events for another node, in the form that the package describes. There is one
 * for each outgoing data connection, since it remembers which names the receiver knows.
 *
 * <p>Threads: belongs to one thread.
 */
public final class LaneWriter {

  static final Codes<CancelMode> MODES =
      new Codes<>(
          CancelMode.class, List.of(CancelMode.SKIP, CancelMode.KILL, CancelMode.KILLNOWAIT));

  static final Codes<Rejection> REASONS =
      new Codes<>(
          Rejection.class,
          List.of(
              Rejection.GONE,
              Rejection.BUSY,
              Rejection.OVER_BUDGET,
              Rejection.DECLINED,
              Rejection.UNSUPPORTED,
              Rejection.UNREACHABLE,
              Rejection.CIRCUIT_OPEN,
              Rejection.SESSION_INFO_TOO_LARGE,
              Rejection.LINK_FULL));

  static final Codes<RelayStep> STEPS =
      new Codes<>(
          RelayStep.class,
          List.of(
              RelayStep.OPENED,
              RelayStep.MESSAGE,
              RelayStep.TAKEN,
              RelayStep.VIOLATED,
              RelayStep.REFUSED,
              RelayStep.FAILED,
              RelayStep.PAUSED,
              RelayStep.READING,
              RelayStep.LOST));

  private final FrameWriter frame;

  /** Makes the writer of a new connection. */
  public LaneWriter() {
    this(false);
  }

  private LaneWriter(boolean isAlone) {
    this.frame = new FrameWriter(isAlone);
  }

  /** Returns a writer of self-contained frames, for messages that are kept. */
  public static LaneWriter ofSingles() {
    return new LaneWriter(true);
  }

  /** Assumes from now on that the receiver knows these names. */
  public void setNames(SentNames names) {
    frame.setNames(names);
  }

  /** Spells each name again, because other frames have reassigned the receiver's slots. */
  public void forgetNames() {
    frame.forgetNames();
  }

  /**
   * Appends a message as a whole frame. An encoded payload is copied unchanged.
   *
   * @throws IllegalArgumentException if the payload contains an object that is not an application
   *     value, or exceeds the frame limit; nothing is written then
   */
  public void write(NodeMessage message, ByteBuf out) {
    int start = out.writerIndex();
    boolean written = false;
    try {
      fields(message);
      frame.end(message.payload(), out);
      written = true;
    } finally {
      if (!written) {
        frame.forgetNames();
        out.writerIndex(start);
      }
    }
  }

  private void fields(NodeMessage message) {
    switch (message) {
      case Published m -> published(m);
      case Offered m -> offered(m);
      case Continued m -> {
        frame.begin(Frames.CONTINUED, flag(MORE, m.more()));
        frame.varint(m.call());
        frame.id(m.session());
      }
      case Released m -> {
        CancelMode interrupt = m.interrupt();
        frame.begin(Frames.RELEASED, flag(INTERRUPT, interrupt != null));
        frame.varint(m.call());
        frame.id(m.session());
        if (interrupt != null) {
          frame.octet(MODES.of(interrupt));
        }
      }
      case Accepted m -> {
        frame.begin(Frames.ACCEPTED, 0);
        frame.varint(m.call());
      }
      case Rejected m -> {
        frame.begin(Frames.REJECTED, 0);
        frame.varint(m.call());
        frame.octet(REASONS.of(m.reason()));
      }
      case Yielded m -> {
        Passthru passthru = m.options().passthru();
        frame.begin(
            Frames.YIELDED,
            flag(PASSTHRU, passthru != null) | flag(PROGRESS, m.options().progress()));
        frame.varint(m.call());
        passthru(passthru);
      }
      case Failed m -> {
        Passthru passthru = m.details().passthru();
        frame.begin(Frames.FAILED, flag(PASSTHRU, passthru != null));
        frame.varint(m.call());
        passthru(passthru);
        frame.name(m.error());
      }
      case Asked m -> {
        frame.begin(Frames.ASKED, 0);
        frame.varint(m.question());
        frame.name(m.realm());
        frame.name(m.procedure());
      }
      case Replied m -> {
        frame.begin(Frames.REPLIED, flag(ERROR, m.error() != null));
        frame.varint(m.question());
        frame.name(m.error());
      }
      case Relayed m -> {
        frame.begin(Frames.RELAYED, flag(TO_CLIENT, m.toClient()));
        frame.varint(m.relay());
        frame.octet(STEPS.of(m.step()));
      }
    }
  }

  private void published(Published m) {
    boolean told = !m.told().equals(Told.NOTHING);
    boolean receivers = !m.receivers().equals(Receivers.ALL);
    Retained retained = m.retained();
    IngressWait ingressWait = m.awaited();
    frame.begin(
        Frames.PUBLISHED,
        flag(TOLD, told)
            | flag(RECEIVERS, receivers)
            | flag(RETAINED, retained != null)
            | flag(AWAITED, ingressWait != null)
            | flag(DURABLE_EXCLUSION, m.isDurableExclusion()));
    frame.name(m.realm());
    frame.id(m.id());
    frame.name(m.topic());
    if (receivers) {
      ReceiversCodec.write(m.receivers(), frame);
    }
    if (told) {
      ToldCodec.write(m.told(), frame);
    }
    if (retained != null) {
      frame.octet(flag(NEWS, retained.isNews()));
      frame.id(retained.stamp());
      frame.varint(retained.millis());
      frame.varint(retained.publisher());
    }
    if (ingressWait != null) {
      frame.varint(ingressWait.intake());
      frame.varint(ingressWait.patienceMillis());
    }
  }

  private void offered(Offered m) {
    boolean told = !m.told().equals(Told.NOTHING);
    boolean timeout = m.timeoutMillis() != 0;
    frame.begin(
        Frames.OFFERED,
        flag(TOLD, told)
            | flag(PROCEDURE, m.procedure() != null)
            | flag(TIMEOUT, timeout)
            | flag(RECEIVE_PROGRESS, m.receiveProgress())
            | flag(MORE, m.more()));
    frame.varint(m.call());
    frame.name(m.realm());
    frame.id(m.registration());
    frame.id(m.session());
    frame.name(m.procedure());
    if (told) {
      ToldCodec.write(m.told(), frame);
    }
    if (timeout) {
      frame.varint(m.timeoutMillis());
    }
  }

  private void passthru(@Nullable Passthru passthru) {
    if (passthru != null) {
      PassthruCodec.write(passthru, frame);
    }
  }
}
