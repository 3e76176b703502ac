package io.starling.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.starling.cluster.wire.LaneReader;
import io.starling.cluster.wire.LaneWriter;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Told;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/**
 * Writes what goes from one node to another and reads it there, with a payload of 256 bytes that a
 * client has sent: what a cluster adds to a message, but for the network and its encryption.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 3, time = 1)
public class LaneBenchmark {

  private static final long ID = 5_512_345_678_901_234L;
  private static final Uri REALM = Uri.of("realm1");
  private static final Uri TOPIC = Uri.of("com.example.topic");

  /** Whether the buffer between the nodes is direct: on the heap is what decryption leaves. */
  @Param({"false", "true"})
  public boolean direct;

  private final LaneWriter writer = new LaneWriter();
  private final LaneReader reader = new LaneReader();
  private ByteBuf between = Unpooled.EMPTY_BUFFER;
  private ByteBuf received = Unpooled.EMPTY_BUFFER;
  private Payload payload = Payload.EMPTY;
  private long number;

  /** Makes the benchmark; the rest needs the parameters. */
  public LaneBenchmark() {}

  /** Receives a payload. */
  @Setup
  public void receive() {
    PooledByteBufAllocator allocator = PooledByteBufAllocator.DEFAULT;
    between = direct ? allocator.directBuffer(1024) : allocator.heapBuffer(1024);
    SerializerFormat format = SerializerFormat.MSGPACK;
    received = Payloads.frame(format, new Yield(1, YieldOptions.DEFAULT, Payloads.TEXT.payload()));
    payload = new Serializers().of(format).read(received).payload();
  }

  /** Frees the buffers. */
  @TearDown
  public void release() {
    received.release();
    between.release();
  }

  /** A call to a callee of another node, and its result. */
  @Benchmark
  public void call(Blackhole there) {
    long call = ++number;
    there.consume(
        pass(
            new Offered(call, REALM, ID, ID - call, null, Told.NOTHING, false, false, 0, payload)));
    there.consume(pass(new Yielded(call, YieldOptions.DEFAULT, payload)));
  }

  /** Returns an event for the subscribers of another node. */
  @Benchmark
  public @Nullable NodeMessage event() {
    return pass(new Published(REALM, ID - ++number, TOPIC, Receivers.ALL, Told.NOTHING, payload));
  }

  private @Nullable NodeMessage pass(NodeMessage message) {
    between.clear();
    writer.write(message, between);
    return reader.read(between, Integer.BYTES, between.getInt(0));
  }
}
