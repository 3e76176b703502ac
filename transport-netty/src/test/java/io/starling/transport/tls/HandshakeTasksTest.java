package io.starling.transport.tls;

import io.starling.testing.HeldInputContract;
import io.starling.transport.HalfClosingChannel;
import io.starling.transport.link.InputEnd;
import java.util.ArrayList;
import java.util.List;

/** Messages that wait in the TLS handler, while another thread checks the client's certificate. */
class HandshakeTasksTest extends HeldInputContract {

  private final HalfClosingChannel channel = new HalfClosingChannel();
  private final List<Runnable> steps = new ArrayList<>();
  private final HandshakeTasks tasks = new HandshakeTasks(steps::add);
  private final List<String> seen = new ArrayList<>();
  private boolean isHandshakeDone;

  @Override
  protected void hold(List<String> items) {
    channel.pipeline().addLast(tasks);
    InputEnd.watch(channel);
    channel.pipeline().addLast(HalfClosingChannel.recorder(seen));
    tasks.execute(() -> {});
    steps.removeFirst().run();
    tasks.execute(() -> channel.eventLoop().execute(() -> finishHandshake(items)));
  }

  private void finishHandshake(List<String> items) {
    isHandshakeDone = true;
    channel.pipeline().remove(tasks);
    items.forEach(channel::receive);
  }

  @Override
  protected void end(Ending ending) {
    channel.end(ending);
  }

  @Override
  protected void proceed() {
    channel.runPendingTasks();
    steps.removeFirst().run();
    channel.runPendingTasks();
  }

  @Override
  protected List<String> seen() {
    return seen;
  }

  /** The listener counts each handshake that its connection has not completed. */
  @Override
  protected long discarded() {
    return isHandshakeDone ? 0 : 1;
  }

  @Override
  protected boolean delivers(Ending ending) {
    return ending == Ending.HALF_CLOSE;
  }
}
