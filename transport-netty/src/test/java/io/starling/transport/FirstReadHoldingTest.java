package io.starling.transport;

import io.starling.testing.HeldInputContract;
import io.starling.transport.link.DeferredWork;
import io.starling.transport.link.InputEnd;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.metrics.TransportCounters;
import java.util.ArrayList;
import java.util.List;

/** The first bytes of a connection, which wait during a burst. */
class FirstReadHoldingTest extends HeldInputContract {

  private final HalfClosingChannel channel = new HalfClosingChannel();
  private final List<Runnable> turns = new ArrayList<>();
  private final TransportCounters counters = new TransportCounters();
  private final List<String> seen = new ArrayList<>();

  @Override
  protected void hold(List<String> items) {
    DeferredWork deferred = new DeferredWork(turns::add, () -> 0);
    deferred.add(() -> {});
    channel.pipeline().addLast(new FirstRead(channel, deferred, counters));
    InputEnd.watch(channel);
    channel.pipeline().addLast(HalfClosingChannel.recorder(seen));
    items.forEach(channel::receive);
  }

  @Override
  protected void end(Ending ending) {
    channel.end(ending);
  }

  @Override
  protected void proceed() {
    channel.runPendingTasks();
    turns.getFirst().run();
  }

  @Override
  protected List<String> seen() {
    return seen;
  }

  @Override
  protected long discarded() {
    return counters.get(TransportCounter.HELD_INPUT_DISCARDED);
  }

  /** Only the node closes such a socket. A client's close is reported as the end of its input. */
  @Override
  protected boolean delivers(Ending ending) {
    return ending == Ending.HALF_CLOSE || ending == Ending.ERROR;
  }
}
