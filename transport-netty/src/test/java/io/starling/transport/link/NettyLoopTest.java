package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import io.starling.router.Router;
import io.starling.router.RouterLoop;
import io.starling.router.loop.Timer;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.transport.limits.MessageLimits;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.limits.SilenceLimits;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two loops of one router, each on an event loop that counts what is put on it. */
class NettyLoopTest {

  private static final int EVENTS = 2000;
  private static final int ORDINARY_BURST = 4 << 20;

  private final EmbeddedChannel publisher = new EmbeddedChannel();
  private final EmbeddedChannel subscriber = new EmbeddedChannel();
  private final List<EmbeddedChannel> crowd = new ArrayList<>();
  private final AtomicInteger tasks = new AtomicInteger();
  private NettyLoop first;

  @BeforeEach
  void start() {
    Router router = router(2);
    long now = System.nanoTime(); // With a real clock, slow work would add a pause for I/O.
    first = new NettyLoop(publisher.eventLoop(), router.loop(0), settings(), () -> now);
    first.start();
    join(first, publisher);
    NettyLoop second =
        new NettyLoop(counting(subscriber.eventLoop()), router.loop(1), settings(), () -> now);
    second.start();
    join(second, subscriber);
  }

  private static Router router(int loops) {
    return new Router(
        Limits.DEFAULT,
        Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1"))))),
        Router.Randomness.ofSeed(1),
        loops,
        System.nanoTime());
  }

  @AfterEach
  void stop() {
    publisher.finishAndReleaseAll();
    subscriber.finishAndReleaseAll();
    crowd.forEach(EmbeddedChannel::finishAndReleaseAll);
  }

  private static LinkSettings settings() {
    return new LinkSettings(
        UnpooledByteBufAllocator.DEFAULT,
        MessageLimits.DEFAULT,
        SilenceLimits.DEFAULT,
        LinkSettings.CLOSE_TIMEOUT,
        Limits.DEFAULT.outboundSoft(),
        new ReceiveBudget(ReceiveLimits.DEFAULT),
        new SendBudget(SendLimits.DEFAULT, 8 * ORDINARY_BURST));
  }

  private EventLoop counting(EventLoop counted) {
    return (EventLoop)
        Proxy.newProxyInstance(
            EventLoop.class.getClassLoader(),
            new Class<?>[] {EventLoop.class},
            (_, method, arguments) -> {
              if (method.getName().equals("execute")) {
                tasks.incrementAndGet();
              }
              try {
                return method.invoke(counted, arguments);
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            });
  }

  private static NettyLoop start(EventLoop eventLoop, RouterLoop core) {
    NettyLoop loop = new NettyLoop(eventLoop, core, settings());
    loop.start();
    return loop;
  }

  private static void join(NettyLoop loop, EmbeddedChannel channel) {
    WebSocketLink link =
        new WebSocketLink(
            loop,
            channel,
            new WebSocketTerms(
                SerializerFormat.JSON, false, WebSocketTerms.Compression.NONE, 0, 0));
    channel.pipeline().addLast(link);
    link.begin(EmbeddedNode.entrance(false).arrival(channel), Map.of());
    send(channel, "[1,\"realm1\",{\"roles\":{\"publisher\":{},\"subscriber\":{}}}]");
  }

  private static void send(EmbeddedChannel channel, String message) {
    channel.writeInbound(frame(message));
  }

  private static ByteBuf frame(String message) {
    byte[] text = message.getBytes(StandardCharsets.US_ASCII);
    return Unpooled.buffer()
        .writeByte(0x81)
        .writeByte(0x80 | text.length)
        .writeInt(0)
        .writeBytes(text);
  }

  private static int eventsIn(EmbeddedChannel channel) {
    return textIn(channel).split("\\[36,", -1).length - 1;
  }

  private static String textIn(EmbeddedChannel channel) {
    StringBuilder all = new StringBuilder();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      all.append(out.toString(StandardCharsets.ISO_8859_1));
      out.release();
    }
    return all.toString();
  }

  @Test
  void otherTasksRunBetweenManyDueTimers() {
    EmbeddedChannel idle = new EmbeddedChannel();
    crowd.add(idle);
    idle.freezeTime();
    NettyLoop loop = start(idle.eventLoop(), router(1).loop(0));
    AtomicInteger fired = new AtomicInteger();
    AtomicInteger firedBeforeTask = new AtomicInteger();
    for (int i = 0; i < NettyLoop.TIMER_MOVES_AT_ONCE; i++) {
      Timer timer =
          new Timer() {
            @Override
            public void expired(long nowNanos) {
              if (fired.incrementAndGet() == 1) {
                idle.eventLoop().execute(() -> firedBeforeTask.set(fired.get()));
              }
            }
          };
      loop.timers().schedule(timer, System.nanoTime() - TimeUnit.SECONDS.toNanos(1));
    }

    idle.advanceTimeBy(20, TimeUnit.MILLISECONDS);
    idle.runScheduledPendingTasks();
    idle.runPendingTasks();

    assertThat(fired).hasValue(NettyLoop.TIMER_MOVES_AT_ONCE);
    assertThat(firedBeforeTask).hasValueBetween(1, NettyLoop.TIMER_MOVES_AT_ONCE / 10);
  }

  @Test
  void aLoopWithoutTimersRestsUntilThereIsOne() {
    EmbeddedChannel idle = new EmbeddedChannel();
    crowd.add(idle);
    idle.freezeTime();
    NettyLoop loop = start(idle.eventLoop(), router(1).loop(0));

    idle.advanceTimeBy(20, TimeUnit.MILLISECONDS);
    assertThat(idle.runScheduledPendingTasks()).isEqualTo(TimeUnit.HOURS.toNanos(1));

    loop.timers()
        .schedule(
            new Timer() {
              @Override
              public void expired(long nowNanos) {}
            },
            System.nanoTime());
    assertThat(idle.runScheduledPendingTasks()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(20));
  }

  @Test
  void whatADrainLeavesBehindIsScheduledOnce() {
    send(subscriber, "[32,1,{},\"com.example.topic\"]");
    settle();
    eventsIn(subscriber);
    for (int i = 1; i <= EVENTS; i++) {
      send(publisher, "[16," + i + ",{},\"com.example.topic\"]");
    }
    tasks.set(0);
    subscriber.runPendingTasks();
    assertThat(eventsIn(subscriber)).isEqualTo(EVENTS);
    // A drain takes 256 mails. Each leads to one flush and, but for the last, to the next drain.
    int drains = (EVENTS + 255) / 256;
    assertThat(tasks.get()).isLessThanOrEqualTo(2 * drains);
  }

  @Test
  void aSlowMailEndsItsDrain() {
    AtomicInteger handled = new AtomicInteger();
    RouterLoop core = router(1).loop(0);
    EventLoop eventLoop = publisher.eventLoop();
    new NettyLoop(eventLoop, core, settings(), () -> handled.get() * 1_000_000L).start();
    List<Integer> beforeOtherWork = new ArrayList<>();

    for (int i = 0; i < 50; i++) {
      core.afterDelivery(
          NodeChannel.NO_REALM,
          () -> {
            if (handled.incrementAndGet() == 1) {
              eventLoop.execute(() -> beforeOtherWork.add(handled.get()));
            }
          });
    }
    settle();

    assertThat(beforeOtherWork.getFirst()).isLessThanOrEqualTo(Stopwatch.STRIDE_MAX);
    assertThat(handled).hasValue(50);
  }

  @Test
  void nothingIsPostedToAnEventLoopThatHasEnded() {
    EventLoop ended = new DefaultEventLoop();
    ended.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();

    assertThatCode(() -> NettyLoop.runBehindIo(ended, () -> {})).doesNotThrowAnyException();
  }

  @Test
  void otherWorkRunsBetweenTheFlushesOfOnePublication() {
    int subscribers = 2 * NettyLoop.FLUSHES_AT_ONCE + 100;
    for (int i = 0; i < subscribers; i++) {
      EmbeddedChannel channel = new EmbeddedChannel();
      crowd.add(channel);
      join(first, channel);
      send(channel, "[32,1,{},\"com.example.topic\"]");
    }
    settle();
    eventsByChannel();
    List<Long> flushedBetween = new ArrayList<>();
    publisher.pipeline().fireChannelRead(frame("[16,1,{},\"com.example.topic\",[1]]"));
    publisher
        .eventLoop()
        .execute(
            () -> {
              flushedBetween.add(crowd.stream().filter(NettyLoopTest::hasOutput).count());
              // Goes to links that have been flushed and to links that wait.
              publisher.pipeline().fireChannelRead(frame("[16,2,{},\"com.example.topic\",[2]]"));
            });
    publisher.runPendingTasks();
    assertThat(flushedBetween).containsExactly((long) NettyLoop.FLUSHES_AT_ONCE);
    assertThat(eventsByChannel()).hasSize(subscribers).containsOnly("[1][2]");
  }

  @Test
  void excessOutputLastsUntilTheFlushAndWorkCanWaitForAllOfIt() {
    int subscribers = 3 * NettyLoop.FLUSHES_AT_ONCE;
    for (int i = 0; i < subscribers; i++) {
      EmbeddedChannel channel = new EmbeddedChannel();
      crowd.add(channel);
      join(first, channel);
      send(channel, "[32,1,{},\"com.example.topic\"]");
    }
    settle();
    eventsByChannel();
    String event = "[16,1,{},\"com.example.topic\",[\"%s\"]]".formatted("x".repeat(80));
    List<Long> flushedBefore = new ArrayList<>();

    publisher.pipeline().fireChannelRead(frame(event));
    assertThat(first.excessOutput()).isZero();
    for (int i = 0; i < ORDINARY_BURST / subscribers / 80; i++) {
      publisher.pipeline().fireChannelRead(frame(event));
    }
    assertThat(first.excessOutput()).isPositive();
    first.afterOutput(
        () -> flushedBefore.add(crowd.stream().filter(NettyLoopTest::hasOutput).count()));
    publisher.runPendingTasks();

    assertThat(flushedBefore).containsExactly((long) subscribers);
    assertThat(first.excessOutput()).isZero();
  }

  /** Protocols such as MQTT append their packets themselves. */
  @Test
  void theOutputOfAnyProtocolCountsAsExcess() {
    int packet = 16 << 10;
    for (int bytes = 0; bytes < 2 * ORDINARY_BURST; bytes += packet) {
      crowd.add(new EmbeddedChannel());
      join(first, crowd.getLast());
    }
    settle();

    for (EmbeddedChannel channel : crowd) {
      OutputBatch output = channel.pipeline().get(WebSocketLink.class).output;
      output.appended(output.buffer(0).writeZero(packet));
    }

    assertThat(first.excessOutput()).isPositive();
    settle();
  }

  @Test
  void responsesAreSentBeforeDeferredWorkRuns() {
    settle();
    textIn(publisher);
    List<String> sentBefore = new ArrayList<>();

    first.deferred().add(() -> sentBefore.add(textIn(publisher)));
    send(publisher, "[16,1,{\"acknowledge\":true},\"com.example.topic\"]");

    assertThat(sentBefore).singleElement().asString().contains("[17,1,");
  }

  private static boolean hasOutput(EmbeddedChannel channel) {
    return !channel.outboundMessages().isEmpty();
  }

  /** The arguments of the events that each of the crowd has got. */
  private List<String> eventsByChannel() {
    return crowd.stream()
        .map(
            channel -> {
              StringBuilder args = new StringBuilder();
              for (String event : textIn(channel).split("\\[36,", -1)) {
                int at = event.indexOf(",{},[");
                args.append(at < 0 ? "" : event.substring(at + 4, event.indexOf(']', at) + 1));
              }
              return args.toString();
            })
        .toList();
  }

  private void settle() {
    for (int i = 0; i < 3; i++) {
      publisher.runPendingTasks();
      subscriber.runPendingTasks();
    }
  }

  /** A replay keeps the mailbox busy in this way, and the loop's sockets must still be read. */
  @Test
  void aMailboxThatNeverEmptiesLeavesTheLoopToIo() throws Exception {
    EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      EventLoop eventLoop = group.next();
      RouterLoop core = router(1).loop(0);
      start(eventLoop, core);
      AtomicInteger handled = new AtomicInteger();
      CompletableFuture<Integer> beforeIo = new CompletableFuture<>();
      Runnable mail =
          new Runnable() {
            @Override
            public void run() {
              if (handled.incrementAndGet() == 1) {
                NettyLoop.runBehindIo(eventLoop, () -> beforeIo.complete(handled.get()));
              }
              for (long end = System.nanoTime() + 10_000; System.nanoTime() - end < 0; ) {
                Thread.onSpinWait();
              }
              if (!beforeIo.isDone()) {
                core.afterDelivery(NodeChannel.NO_REALM, this);
              }
            }
          };

      eventLoop.execute(() -> core.afterDelivery(NodeChannel.NO_REALM, mail));

      assertThat(beforeIo.get(1, TimeUnit.MINUTES)).isLessThan(1_000);
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.MINUTES).sync();
    }
  }
}
