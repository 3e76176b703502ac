package io.starling.simulator;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.PromiseCombiner;
import java.util.concurrent.Executor;

/** A group of {@link SimulatedEventLoop}s. */
final class SimulatedEventLoopGroup extends MultiThreadIoEventLoopGroup {

  private final Promise<Void> terminated = ImmediateEventExecutor.INSTANCE.newPromise();

  SimulatedEventLoopGroup(int size, IoHandlerFactory handlers) {
    super(size, Threads.ofVirtual().factory(), handlers);
    PromiseCombiner loops = new PromiseCombiner(ImmediateEventExecutor.INSTANCE);
    forEach(loop -> loops.add(loop.terminationFuture()));
    loops.finish(terminated);
  }

  @Override
  protected IoEventLoop newChild(Executor threads, IoHandlerFactory unused, Object... args) {
    return new SimulatedEventLoop(this, threads);
  }

  /** Netty's own future notifies its listeners on a real thread. */
  @Override
  public Future<?> terminationFuture() {
    return terminated;
  }
}
