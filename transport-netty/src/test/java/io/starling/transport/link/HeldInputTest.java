package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.router.port.CloseCause;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.testing.HeldInputContract;
import io.starling.transport.HalfClosingChannel;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpPipeline;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpService;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.framing.Subprotocol;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The holders of an established client's input. */
class HeldInputTest {

  private final EmbeddedNode node = new EmbeddedNode();
  private final HalfClosingChannel channel = new HalfClosingChannel();
  private final List<String> seen = new ArrayList<>();

  @AfterEach
  void nothingStaysCharged() {
    channel.finishAndReleaseAll();
    node.close();
    assertThat(node.loop.settings().receiving().taken()).isZero();
  }

  abstract class OfAClient extends HeldInputContract {

    @Override
    protected void end(Ending ending) {
      channel.end(ending);
    }

    @Override
    protected void proceed() {
      channel.runPendingTasks();
      node.channel.runPendingTasks();
      channel.runPendingTasks();
    }

    @Override
    protected List<String> seen() {
      return seen;
    }

    @Override
    protected long discarded() {
      return node.loop.counters().get(TransportCounter.HELD_INPUT_DISCARDED);
    }
  }

  /** Each byte is a packet. WAMP's links wait for their turn in the same way. */
  abstract class OfAStream extends OfAClient implements StreamProtocol, StreamHandler {

    StreamLink link;

    void connect() {
      InputEnd.watch(channel);
      StreamLink.install(node.loop, channel, this, EmbeddedNode.entrance(false));
      channel.receive("x");
      seen.clear();
    }

    @Override
    protected void end(Ending ending) {
      if (ending == Ending.STOP) {
        link.close(CloseCause.HANG_UP);
        node.channel.runPendingTasks();
      }
      super.end(ending);
    }

    @Override
    protected boolean delivers(Ending ending) {
      return ending != Ending.STOP;
    }

    @Override
    public String name() {
      return "letters";
    }

    @Override
    public List<String> subprotocols() {
      return List.of();
    }

    @Override
    public StreamHandler open(StreamLink opened) {
      link = opened;
      return this;
    }

    @Override
    public int packetSize(ByteBuf in) {
      return 1;
    }

    @Override
    public void packet(ByteBuf in, int size) {
      seen.add(Character.toString(in.readByte()));
    }

    @Override
    public void disconnected() {
      seen.add(END);
    }

    @Override
    public void connected(Connection connection) {}

    @Override
    public void packetsEnded() {}

    @Override
    public void oversized(int size, int limit) {}

    @Override
    public long heldBytes() {
      return 0;
    }

    @Override
    public void writable() {}

    @Override
    public void timeout(long now) {}

    @Override
    public SendResult send(Message message, SharedFrames frames) {
      return SendResult.SENT;
    }

    @Override
    public long queuedBytes() {
      return 0;
    }

    @Override
    public void pauseReading() {}

    @Override
    public void resumeReading() {}

    @Override
    public void close(CloseCause cause) {}
  }

  @Nested
  class WaitingForItsTurn extends OfAStream {

    @Override
    protected void hold(List<String> items) {
      connect();
      link.rest(false);
      items.forEach(channel::receive);
    }

    @Test
    void aFewWaitingBytesDoNotKeepTheirReadBuffer() {
      hold(List.of());
      ByteBuf in = node.loop.newBuffer(1_000).writeZero(10);

      channel.pipeline().fireChannelRead(in);

      assertThat(in.refCnt()).isZero();
      assertThat(node.loop.settings().receiving().taken()).isEqualTo(10);
      proceed();
    }
  }

  @Nested
  class HeldByAProtocolThatFinishesItsInput extends OfAStream {

    @Override
    protected void hold(List<String> items) {
      connect();
      link.holdInput();
      items.forEach(channel::receive);
    }

    @Override
    protected void proceed() {
      super.proceed();
      link.continueInput();
      super.proceed();
    }

    @Override
    public boolean finishesInput() {
      return true;
    }
  }

  @Nested
  class HeldByAnotherProtocol extends HeldByAProtocolThatFinishesItsInput {

    @Override
    public boolean finishesInput() {
      return false;
    }

    @Override
    protected boolean delivers(Ending ending) {
      return false;
    }
  }

  @Nested
  class PipelinedHttpRequests extends OfAClient {

    private HttpExchange first;

    @Override
    protected void hold(List<String> items) {
      HttpRoutes routes = new HttpRoutes().add(HttpMethod.GET, "/first", it -> first = it);
      items.forEach(item -> routes.add(HttpMethod.GET, "/" + item, _ -> seen.add(item)));
      InputEnd.watch(channel);
      HttpPipeline.install(
          node.loop,
          channel,
          EmbeddedNode.entrance(false),
          new HttpService(HttpSettings.DEFAULT, routes, new AddressLimit(1, true)));
      var _ = channel.closeFuture().addListener(_ -> seen.add(END));
      request("first");
      items.forEach(this::request);
    }

    private void request(String path) {
      channel.receive("GET /" + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }

    @Override
    protected void proceed() {
      super.proceed();
      first.respond(HttpResponseStatus.OK, "");
      super.proceed();
    }

    @Override
    protected boolean delivers(Ending ending) {
      return false;
    }
  }

  /** Its client is told that the transport is gone. */
  @Nested
  class PausedLongPollTransport extends OfAClient {

    private final Duration timeout = Duration.ofMinutes(5);
    private final LongPollLink link =
        new LongPollLink(
            node.loop,
            new Subprotocol(SerializerFormat.JSON, false),
            timeout,
            timeout,
            () -> seen.add(END));

    private HttpLink.Request request(Runnable handled) {
      return new HttpLink.Request() {
        @Override
        public void done() {
          handled.run();
        }

        @Override
        public void refused(String reason) {
          handled.run();
        }

        @Override
        public void gone() {}
      };
    }

    @Override
    protected void hold(List<String> items) {
      link.begin(EmbeddedNode.entrance(false).arrival(channel), Map.of());
      link.pauseReading();
      for (String item : items) {
        link.send(
            ByteBufUtil.writeAscii(node.loop.allocator(), item), request(() -> seen.add(item)));
      }
    }

    @Override
    protected void end(Ending ending) {
      switch (ending) {
        case CLOSE -> link.close(request(() -> {}));
        case HALF_CLOSE -> link.expired(System.nanoTime()); // The client has stopped polling.
        case STOP -> link.cut();
        case ERROR -> link.tooSlow();
      }
    }

    @Override
    protected void proceed() {
      link.resumeReading();
      super.proceed();
    }

    @Override
    protected boolean delivers(Ending ending) {
      return false;
    }
  }
}
