package io.starling.mqtt.session;

import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.persistent.state.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One SUBSCRIBE or UNSUBSCRIBE packet. Its filters are handled one after the other, because each
 * may wait for a dynamic authorizer. Other packets and messages wait until it is acknowledged.
 * SUBACK is sent when the subscriptions are active on all linked nodes.
 */
final class FilterRequest {

  /**
   * A filter can search many retained messages, so other connections get a turn after this time.
   */
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  @FunctionalInterface
  private interface Step {
    void run(int index, Consumer<Outcome> then);
  }

  private final MqttSession session;
  private final PacketType ack;
  private final int packetId;
  private final int count;
  private final Step step;
  private final List<ReasonCode> reasons = new ArrayList<>();
  private Runnable finish = this::acknowledge;
  private String firstProblem = "";
  private boolean isHolding;
  private boolean isWaiting;
  private boolean needsRoutes;
  private boolean isSaved;

  private FilterRequest(MqttSession session, PacketType ack, int packetId, int count, Step step) {
    this.session = session;
    this.ack = ack;
    this.packetId = packetId;
    this.count = count;
    this.step = step;
    session.subscriptions().setChanging(true);
  }

  static void subscribe(MqttSession session, Packet.Subscribe packet) {
    List<Packet.Subscription> wanted = packet.subscriptions();
    Step step = (index, then) -> subscribe(session, wanted.get(index), then);
    session.outbound().pause();
    FilterRequest request =
        new FilterRequest(session, PacketType.SUBACK, packet.packetId(), wanted.size(), step);
    request.needsRoutes = true;
    request.proceed();
  }

  private static void subscribe(
      MqttSession session, Packet.Subscription wanted, Consumer<Outcome> then) {
    if (wanted.filter().startsWith(Subscription.PROCEDURE)) {
      session.procedures().register(wanted, then);
    } else {
      session.subscriptions().subscribe(wanted, then);
    }
  }

  /**
   * Subscribes to the filters of a stored session, and then runs {@code accept}. No queue covers
   * calls, so that waits until all linked nodes know the procedures among them.
   */
  static void restore(
      MqttSession session,
      List<Subscription> stored,
      BiConsumer<Subscription, Outcome> refused,
      Runnable accept) {
    Step step =
        (index, then) -> {
          Subscription next = stored.get(index);
          Consumer<Outcome> checked =
              outcome -> {
                if (outcome.reason().isFailure()) {
                  refused.accept(next, outcome);
                }
                then.accept(outcome);
              };
          subscribe(session, new Packet.Subscription(next.filter(), next.options()), checked);
        };
    session.outbound().pause();
    FilterRequest request = new FilterRequest(session, PacketType.CONNACK, 0, stored.size(), step);
    request.finish = accept;
    request.needsRoutes = stored.stream().anyMatch(Subscription::isProcedure);
    request.proceed();
  }

  static void unsubscribe(MqttSession session, Packet.Unsubscribe packet) {
    List<String> filters = packet.filters();
    Step step =
        (index, then) -> {
          if (filters.get(index).startsWith(Subscription.PROCEDURE)) {
            session.procedures().unregister(filters.get(index), then);
          } else {
            session.subscriptions().unsubscribe(filters.get(index), then);
          }
        };
    new FilterRequest(session, PacketType.UNSUBACK, packet.packetId(), filters.size(), step)
        .proceed();
  }

  private void proceed() {
    while (reasons.size() < count && session.isConnected()) {
      int index = reasons.size();
      if (yields()) {
        return;
      }
      step.run(index, this::finished);
      if (reasons.size() == index) {
        isWaiting = true;
        hold();
        return;
      }
    }
    if (!isSaved && session.hasStored() && session.isConnected()) {
      session.stored().save(this::saved);
      if (!isSaved) {
        isWaiting = true;
        hold();
        return;
      }
    }
    if (needsRoutes && session.isConnected()) {
      session.router().whenRoutesActive(this::routesActive);
      if (needsRoutes) {
        isWaiting = true;
        hold();
        return;
      }
    }
    while (session.subscriptions().hasDeferredReplay() && session.isConnected()) {
      if (yields()) {
        return;
      }
      session.subscriptions().startDeferredReplay();
    }
    end();
  }

  /** Continues later if the turn is over, and returns whether it is. */
  private boolean yields() {
    boolean isOver = session.link().loop().currentTime() - session.now() > TURN_NANOS;
    if (isOver) {
      hold();
      session.link().executeAfterIo(this::proceed);
    }
    return isOver;
  }

  private void end() {
    session.subscriptions().setChanging(false);
    PersistentSession persistent = session.persistent();
    if (persistent != null) {
      persistent.filtersStored();
    }
    finish.run();
    if (ack != PacketType.UNSUBACK) {
      session.outbound().resume();
    }
    if (isHolding) {
      session.releaseInput();
    }
    if (session.hasStored()) {
      session.stored().retryRefused();
    }
  }

  private void acknowledge() {
    session.write(out -> session.encoder().filterAck(out, ack, packetId, reasons, firstProblem));
  }

  private void hold() {
    if (!isHolding) {
      isHolding = true;
      session.holdInput();
    }
  }

  private void finished(Outcome outcome) {
    ReasonCode reason = outcome.reason();
    reasons.add(reason == ReasonCode.TOPIC_NAME_INVALID ? ReasonCode.TOPIC_FILTER_INVALID : reason);
    if (firstProblem.isEmpty()) {
      firstProblem = outcome.text();
    }
    continueIfWaiting();
  }

  private void saved() {
    isSaved = true;
    continueIfWaiting();
  }

  private void routesActive() {
    needsRoutes = false;
    continueIfWaiting();
  }

  private void continueIfWaiting() {
    if (isWaiting) {
      isWaiting = false;
      session.link().executeAfterIo(this::proceed);
    }
  }
}
