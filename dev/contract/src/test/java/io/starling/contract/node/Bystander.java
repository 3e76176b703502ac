package io.starling.contract.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A client of another realm that keeps calling. None of its calls may fail or wait long. */
public final class Bystander implements AutoCloseable {

  static final String REALM = "bystander";

  private final WampClient client;
  private final WampClient callee;
  private final AtomicLong longestNanos = new AtomicLong();
  private final AtomicLong calls = new AtomicLong();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledFuture<?> calling;

  Bystander(NodeProcess node) {
    this(node, "echo", Duration.ofMillis(100));
  }

  /** The callee has its own connection, so that a call passes through both of the node's loops. */
  public Bystander(NodeProcess node, String procedure, Duration pause) {
    String url = node.url("rs", "raw-tcp", "").toString();
    client = Testbed.get(WampClient.connect(url, REALM));
    callee = Testbed.get(WampClient.connect(url, REALM));
    Testbed.get(callee.register(procedure, invocation -> invocation.args().getFirst()));
    calling =
        timer.scheduleWithFixedDelay(() -> call(procedure), 0, pause.toMillis(), MILLISECONDS);
  }

  private void call(String procedure) {
    Duration longest = Testbed.LONGEST_WAIT;
    long start = System.nanoTime();
    client.call(procedure, 1).orTimeout(longest.toMillis(), MILLISECONDS).join();
    longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
    calls.incrementAndGet();
  }

  public Duration longestWait() {
    return Duration.ofNanos(longestNanos.get());
  }

  /** Waits for one more call, and fails if any call has failed. */
  public void assertServed() {
    long before = calls.get();
    await().until(() -> calling.isDone() || calls.get() > before);
    assertThat(calling.isDone() ? calling.exceptionNow() : null)
        .as("the failure of another realm's call")
        .isNull();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    client.close();
    callee.close();
  }
}
