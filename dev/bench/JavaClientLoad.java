import com.fasterxml.jackson.databind.ObjectMapper;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.api.OrderedConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The measured process of {@code java_client.py}. Its argument is the URL of a node or of a NATS
 * server. It runs each input line, {@code KIND ITEMS WINDOW COUNT}, and answers with an empty line.
 */
final class JavaClientLoad {

  private static final String ECHO = "com.example.echo";
  private static final String LIVE = "com.example.live";
  private static final String DURABLE = "com.example.orders";

  record Item(long id, String sku, String name, int quantity, double price, boolean shipped) {}

  record Order(long id, List<Item> items) {}

  /** Two connections: one sends, and the other answers calls and receives events. */
  private interface Library {

    CompletableFuture<Order> call(Order order) throws Exception;

    void publish(Order order) throws Exception;

    CompletableFuture<?> store(Order order) throws Exception;

    /** Reads the stored events from the first one, until the result is closed. */
    AutoCloseable catchUp() throws Exception;
  }

  public static void main(String[] arguments) throws Exception {
    Semaphore received = new Semaphore(0);
    Consumer<Order> handler = order -> received.release();
    String url = arguments[0];
    Library library =
        url.startsWith("nats:") ? new Jnats(url, handler) : new Starling(url, handler);
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      String[] words = line.split(" ");
      Order order = order(Integer.parseInt(words[1]));
      int window = Integer.parseInt(words[2]);
      int count = Integer.parseInt(words[3]);
      switch (words[0]) {
        case "call" -> {
          repeat(() -> library.call(order), window, count);
          if (!library.call(order).join().equals(order)) {
            throw new AssertionError("the order has changed on its way");
          }
        }
        case "store" -> repeat(() -> library.store(order), window, count);
        case "event" -> {
          for (int sent = 0; sent < count; sent += window) {
            for (int i = 0; i < window; i++) {
              library.publish(order);
            }
            received.acquire(window);
          }
        }
        case "catch-up" -> {
          try (AutoCloseable _ = library.catchUp()) {
            for (int read = 0; read < count; read += window) {
              received.acquire(window);
            }
          }
        }
        default -> throw new IllegalArgumentException(line);
      }
      IO.println();
    }
    System.exit(0);
  }

  /** An item has about 100 bytes of JSON. */
  private static Order order(int items) {
    return new Order(
        4711,
        IntStream.range(0, items)
            .mapToObj(
                i -> new Item(100_000 + i, "SKU-" + i, "Article number " + i, i % 9, i + .25, true))
            .toList());
  }

  private static void repeat(Callable<CompletableFuture<?>> request, int window, int count)
      throws Exception {
    Queue<CompletableFuture<?>> open = new ArrayDeque<>();
    for (int i = 0; i < count; i++) {
      if (open.size() == window) {
        open.remove().join();
      }
      open.add(request.call());
    }
    open.forEach(CompletableFuture::join);
  }

  private static final class Starling implements Library {
    private final WampClient sender;
    private final WampClient receiver;
    private final Consumer<Order> handler;

    Starling(String url, Consumer<Order> handler) {
      ClientConfig config = ClientConfig.recommended(List.of(url), "shop").build();
      this.sender = WampClient.connect(config).join();
      this.receiver = WampClient.connect(config).join();
      this.handler = handler;
      receiver.register(ECHO, Order.class, order -> order).join();
      receiver.subscribe(LIVE, Order.class, handler::accept).join();
    }

    @Override
    public CompletableFuture<Order> call(Order order) {
      return sender.call(ECHO, order).thenApply(result -> result.as(Order.class));
    }

    @Override
    public void publish(Order order) {
      sender.publish(PublishRequest.to(LIVE).withArgs(order).withAcknowledge(false));
    }

    @Override
    public CompletableFuture<?> store(Order order) {
      return sender.publish(DURABLE, order);
    }

    @Override
    public AutoCloseable catchUp() {
      SubscribeRequest all = SubscribeRequest.to(DURABLE).withAfter("earliest");
      var reading = receiver.subscribe(all, event -> handler.accept(event.as(Order.class))).join();
      return () -> reading.unsubscribe().join();
    }
  }

  private static final class Jnats implements Library {
    private final ObjectMapper mapper = new ObjectMapper();
    private final Connection sender;
    private final Connection receiver;
    private final Consumer<Order> handler;

    Jnats(String url, Consumer<Order> handler) throws Exception {
      this.sender = Nats.connect(url);
      this.receiver = Nats.connect(url);
      this.handler = handler;
      receiver
          .createDispatcher(call -> receiver.publish(call.getReplyTo(), write(read(call))))
          .subscribe(ECHO);
      receiver.createDispatcher(event -> handler.accept(read(event))).subscribe(LIVE);
      receiver
          .jetStreamManagement()
          .addStream(StreamConfiguration.builder().name("orders").subjects(DURABLE).build());
    }

    private byte[] write(Order order) {
      try {
        return mapper.writeValueAsBytes(order);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private Order read(Message message) {
      try {
        return mapper.readValue(message.getData(), Order.class);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public CompletableFuture<Order> call(Order order) {
      return sender.request(ECHO, write(order)).thenApply(this::read);
    }

    @Override
    public void publish(Order order) {
      sender.publish(LIVE, write(order));
    }

    @Override
    public CompletableFuture<?> store(Order order) throws IOException {
      return sender.jetStream().publishAsync(DURABLE, write(order));
    }

    @Override
    public AutoCloseable catchUp() throws Exception {
      return receiver
          .getStreamContext("orders")
          .createOrderedConsumer(new OrderedConsumerConfiguration().filterSubject(DURABLE))
          .consume(event -> handler.accept(read(event)));
    }
  }
}
