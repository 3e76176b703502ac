import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.wamp.message.InvocationPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The publisher and the workers of {@code dev/scripts/consumer-trial}. */
final class ConsumerTrial {

  private static final String ORDERS = "com.shop.orders";
  private static final String TILL = "com.shop.tills.t";
  private static final String PROCEDURE = "com.billing.on_event";
  private static final String PAYLOAD = "x".repeat(256);
  private static final int WORKERS = 16;
  private static final int CUSTOMERS = 1_000;
  private static final int OPEN = 64;
  private static final int ONE_BY_ONE = 200;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final String url;
  private final ProcessHandle daemon;
  private final WampClient shop;
  private final Semaphore done = new Semaphore(0);
  private final AtomicLongArray latest = new AtomicLongArray(CUSTOMERS);
  private final AtomicReference<Object> failure = new AtomicReference<>();
  private long published;

  private ConsumerTrial(String address, long daemon) {
    this.url = "ws://" + address + "/ws";
    this.daemon = ProcessHandle.of(daemon).orElseThrow();
    this.shop = join();
  }

  public static void main(String[] arguments) throws Exception {
    Matcher found =
        Pattern.compile("\"http\"\\s*:\\s*\"([^\"]+)\"")
            .matcher(Files.readString(Path.of(arguments[0])));
    if (!found.find()) {
      throw new IOException("no listener in " + arguments[0]);
    }
    ConsumerTrial trial = new ConsumerTrial(found.group(1), Long.parseLong(arguments[1]));
    trial.work(Integer.parseInt(arguments[2]));
    trial.rest(Integer.parseInt(arguments[3]), Duration.ofSeconds(Long.parseLong(arguments[4])));
    System.exit(0); // The workers are still connected.
  }

  private WampClient join() {
    return WampClient.connect(
            ClientConfig.builder(url, "shop")
                .authentication(Authentication.wampCra("ann", "secret"))
                .build())
        .join();
  }

  private void work(int events) throws InterruptedException {
    for (int i = 0; i < WORKERS; i++) {
      join()
          .register(
              RegisterRequest.of(PROCEDURE).withInvoke(InvocationPolicy.ROUNDROBIN),
              invocation -> take((Long) invocation.args().getFirst()))
          .join();
    }
    create("billing", ORDERS).join();
    publish(ORDERS, events);
    await(events); // Now all is compiled.

    measure("events are published and done", events, () -> await(publish(ORDERS, events)));
    shop.call("starling.consumer.pause", "billing").join();
    publish(ORDERS, events);
    shop.call("starling.consumer.resume", "billing").join();
    measure("events that have waited are done", events, () -> await(events));
  }

  private Object take(long number) {
    long before = latest.getAndSet((int) (number % CUSTOMERS), number);
    if (before >= number) {
      failure.set(number + " has come behind " + before);
    }
    done.release();
    return null;
  }

  private void rest(int consumers, Duration time) throws InterruptedException {
    create("till0", TILL + 0).join();
    idle("two consumers rest", time);
    oneByOne("one by one");
    measure(
        "consumers are created",
        consumers - 1,
        () -> many(consumers - 1, i -> create("till" + (i + 1), TILL + (i + 1))));
    idle(consumers + " consumers rest", time);
    oneByOne("one by one, beside them");
  }

  private void oneByOne(String what) throws InterruptedException {
    measure(
        what,
        ONE_BY_ONE,
        () -> {
          for (int i = 0; i < ONE_BY_ONE; i++) {
            await(publish(TILL + 0, 1));
          }
        });
  }

  private CompletableFuture<?> create(String name, String topic) {
    return shop.call(
        "starling.consumer.create",
        Map.of(
            "name", name,
            "topic", topic,
            "procedure", PROCEDURE,
            "key", "{{event.kwargs.customer}}"));
  }

  /** Returns how many events it has published, when all are on disk. */
  private int publish(String topic, int events) throws InterruptedException {
    many(
        events,
        _ ->
            shop.publish(
                PublishRequest.to(topic)
                    .withArgs(++published, PAYLOAD)
                    .withKwargs(Map.of("customer", published % CUSTOMERS))
                    .withAcknowledge()));
    return events;
  }

  private void many(int times, IntFunction<CompletableFuture<?>> request)
      throws InterruptedException {
    Semaphore places = new Semaphore(OPEN);
    for (int i = 0; i < times; i++) {
      places.acquire();
      request
          .apply(i)
          .whenComplete(
              (_, refusal) -> {
                failure.compareAndSet(null, refusal);
                places.release();
              });
    }
    places.acquire(OPEN);
    check();
  }

  private void await(int events) throws InterruptedException {
    if (!done.tryAcquire(events, PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      failure.set("only " + done.availablePermits() + " of " + events + " events were done");
    }
    check();
  }

  private void check() {
    if (failure.get() != null) {
      System.err.println(failure.get());
      System.exit(1);
    }
  }

  private interface Work {
    void run() throws InterruptedException;
  }

  private void measure(String what, int times, Work work) throws InterruptedException {
    long begin = System.nanoTime();
    long before = processorNanos();
    work.run();
    System.out.printf(
        "%-34s %,9.0f a second, %,9.1f µs of the node's processor time each%n",
        what, times * 1e9 / (System.nanoTime() - begin), (processorNanos() - before) / 1e3 / times);
  }

  private void idle(String what, Duration time) {
    LockSupport.parkNanos(time.toNanos() / 2); // Reports are written, and the compiler ends.
    long before = processorNanos();
    LockSupport.parkNanos(time.toNanos());
    System.out.printf(
        "%-34s %,9.1f ms of the node's processor time a second%n",
        what, (processorNanos() - before) / 1e6 / time.toSeconds());
  }

  private long processorNanos() {
    return daemon.info().totalCpuDuration().orElseThrow().toNanos();
  }
}
