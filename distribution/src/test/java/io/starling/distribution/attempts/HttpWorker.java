package io.starling.distribution.attempts;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One connection of a webhook's receiver, on the simulated network. */
final class HttpWorker extends ChannelInboundHandlerAdapter {
  private static final int PORT = 999;
  private static final Pattern JOB = Pattern.compile("\"args\":\\[(\\d+)]");

  static final String URL = "http://127.0.0.1:" + PORT + "/jobs";

  private final LongFunction<CompletableFuture<Answer>> work;
  private final StringBuilder request = new StringBuilder();

  private HttpWorker(LongFunction<CompletableFuture<Answer>> work) {
    this.work = work;
  }

  /** Listens until the calling process is killed. */
  static void listen(LongFunction<CompletableFuture<Answer>> work) {
    ChannelFactory<ServerChannel> channels = NioServerSocketChannel::new;
    new ServerBootstrap()
        .group(
            new MultiThreadIoEventLoopGroup(
                1, Thread.ofVirtual().factory(), NioIoHandler.newFactory()))
        .channelFactory(channels)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                channel.pipeline().addLast(new HttpWorker(work));
              }
            })
        .bind("127.0.0.1", PORT);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    Matcher job = JOB.matcher(request.append(bytes.toString(StandardCharsets.UTF_8)));
    bytes.release();
    if (job.find()) {
      work.apply(Long.parseLong(job.group(1)))
          .thenApply(answer -> Unpooled.copiedBuffer(answer.inHttp(), StandardCharsets.UTF_8))
          .thenAccept(context::writeAndFlush);
      request.setLength(0);
    }
  }
}
