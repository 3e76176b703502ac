package io.starling.kit.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class UpstreamConnectionTest {

  /** As TLS does when the service has said farewell, and has not closed the connection yet. */
  private static final class Farewell extends ChannelOutboundHandlerAdapter {

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      ReferenceCountUtil.release(message);
      promise.setFailure(new SSLException("closed already"));
    }
  }

  private record Heard(List<String> outcomes) implements UpstreamConnection.Outcome {

    @Override
    public void passedOn() {}

    @Override
    public void answered(Upstreams.Response response) {
      outcomes.add("answered");
    }

    @Override
    public void failed(Throwable cause, boolean hasBegun) {
      outcomes.add(cause.getMessage());
    }

    @Override
    public void brokenOff(Throwable cause) {
      outcomes.add("broken off");
    }
  }

  @Test
  void aRequestThatCannotLeaveFailsAtOnce() {
    EmbeddedChannel channel = new EmbeddedChannel();
    UpstreamConnection connection =
        new UpstreamConnection(
            channel, new IdleConnections(channel.eventLoop(), new ConnectionReuse("test")), 1_000);
    channel.pipeline().addFirst(new Farewell());
    List<String> outcomes = new ArrayList<>();

    connection.send(
        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"),
        null,
        new Heard(outcomes));

    assertThat(outcomes).containsExactly("closed already");
    assertThat(connection.isUsable()).isFalse();
  }

  @Test
  void nothingIsReadWhileTheReaderHasEnoughToDo() {
    EmbeddedChannel channel = new EmbeddedChannel();
    UpstreamConnection connection =
        new UpstreamConnection(
            channel, new IdleConnections(channel.eventLoop(), new ConnectionReuse("test")), 1_000);
    CompletableFuture<Void> taken = new CompletableFuture<>();
    AnswerReader slow =
        new AnswerReader() {
          @Override
          public void begun(int status, HttpHeaders headers) {}

          @Override
          public CompletableFuture<?> received(byte[] piece) {
            return taken;
          }
        };
    connection.send(
        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"),
        slow,
        new Heard(new ArrayList<>()));

    channel.writeInbound(
        Unpooled.copiedBuffer(
            "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\ndata: 1", US_ASCII));
    assertThat(channel.config().isAutoRead()).isFalse();

    taken.complete(null);
    assertThat(channel.config().isAutoRead()).isTrue();
    channel.finishAndReleaseAll();
  }

  @Test
  void anAnswerThatBecomesLongAfterAPauseBeginsOnce() {
    MockTicker clock = Ticker.newMockTicker();
    EmbeddedChannel channel = EmbeddedChannel.builder().ticker(clock).build();
    UpstreamConnection connection =
        new UpstreamConnection(
            channel, new IdleConnections(channel.eventLoop(), new ConnectionReuse("test")), 1_000);
    List<String> begun = new ArrayList<>();
    AnswerReader reader =
        new AnswerReader() {
          @Override
          public boolean takes(int status, HttpHeaders headers) {
            return true;
          }

          @Override
          public void begun(int status, HttpHeaders headers) {
            begun.add("begun");
          }

          @Override
          public CompletableFuture<?> received(byte[] piece) {
            return CompletableFuture.completedFuture(null);
          }
        };
    connection.send(
        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"),
        reader,
        new Heard(new ArrayList<>()));

    channel.writeInbound(Unpooled.copiedBuffer("HTTP/1.1 200 OK\r\n\r\nfirst", US_ASCII));
    channel.writeInbound(Unpooled.copiedBuffer("x".repeat(100_000), US_ASCII));
    clock.advance(1, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();

    assertThat(begun).hasSize(1);
    channel.finishAndReleaseAll();
  }
}
