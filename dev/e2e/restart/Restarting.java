import io.starling.client.ClientConfig;
import io.starling.client.ReconnectPolicy;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * The client of the product, as it reconnects when it is told to: {@code Restarting URL}.
 *
 * <p>It calls procedures of its own without pause, some of which never answer, and tells its counts
 * for each line of its standard input.
 */
final class Restarting implements SessionListener {

  private static final int BUSY = 20;
  private static final int HANGING = 20;

  /** The delay keeps calls open without using all CPU. */
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

  private final CountDownLatch registered = new CountDownLatch(1);
  private final LongAdder begun = new LongAdder();
  private final LongAdder answered = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private volatile WampClient client;

  @Override
  public void joined(SessionInfo session) {
    Thread.startVirtualThread(this::begin);
  }

  private void begin() {
    try {
      registered.await();
    } catch (InterruptedException end) {
      return;
    }
    for (int each = 0; each < BUSY; each++) {
      repeat();
    }
    for (int each = 0; each < HANGING; each++) {
      call("hang");
    }
    System.out.println("joined");
  }

  private void repeat() {
    call("echo")
        .thenAccept(
            isAnswered -> {
              if (isAnswered) {
                repeat();
              }
            });
  }

  private CompletableFuture<Boolean> call(String name) {
    begun.increment();
    return client
        .call("e2e.restart.starling." + name, "text")
        .handle(
            (_, failure) -> {
              (failure == null ? answered : failed).increment();
              return failure == null;
            });
  }

  private String counts() {
    long settled = answered.sum() + failed.sum();
    return String.format(
        Locale.ROOT,
        "{\"answered\": %d, \"failed\": %d, \"open\": %d}",
        answered.sum(),
        failed.sum(),
        begun.sum() - settled);
  }

  public static void main(String[] arguments) throws IOException {
    Restarting work = new Restarting();
    WampClient client =
        WampClient.connect(
                ClientConfig.builder(arguments[0], "realm1")
                    .reconnect(ReconnectPolicy.forever())
                    .listener(work)
                    .build())
            .join();
    work.client = client;
    client
        .register(
            "e2e.restart.starling.echo",
            invocation -> CompletableFuture.supplyAsync(invocation::args, LATER))
        .join();
    client.register("e2e.restart.starling.hang", _ -> new CompletableFuture<>()).join();
    work.registered.countDown();
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    while (lines.readLine() != null) {
      System.out.println(work.counts());
    }
    System.exit(0);
  }
}
