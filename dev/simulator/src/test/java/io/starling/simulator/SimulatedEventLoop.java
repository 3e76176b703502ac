package io.starling.simulator;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Netty's event loop in virtual time. It has no selector: channels hand it their input as tasks.
 */
final class SimulatedEventLoop extends SingleThreadIoEventLoop {

  private static final Ticker VIRTUAL_TIME =
      new Ticker() {
        @Override
        public long initialNanoTime() {
          return 0;
        }

        @Override
        public long nanoTime() {
          return Clocks.nanoTime();
        }

        @Override
        public void sleep(long delay, TimeUnit unit) {
          TimedWaits.pause(unit.toNanos(delay));
        }
      };

  private final Idler idler;

  SimulatedEventLoop(IoEventLoopGroup group, Executor threads) {
    this(group, threads, new Idler());
  }

  private SimulatedEventLoop(IoEventLoopGroup group, Executor threads, Idler idler) {
    super(group, threads, _ -> idler);
    this.idler = idler;
  }

  /** Netty's own future notifies its listeners on a real thread. */
  @Override
  public Future<?> terminationFuture() {
    return idler.destroyed;
  }

  /** Drops the quiet period, during which Netty would sleep in real time. */
  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    return super.shutdownGracefully(0, timeout, unit);
  }

  /** Netty also sleeps in real time if its clock has not advanced since the last task. */
  @Override
  protected boolean confirmShutdown() {
    if (isShuttingDown()) {
      TimedWaits.pause(1);
    }
    return super.confirmShutdown();
  }

  @Override
  public Ticker ticker() {
    return VIRTUAL_TIME;
  }

  @Override
  public boolean isIoType(Class<? extends IoHandler> type) {
    return type == NioIoHandler.class;
  }

  /** Parks the loop until it gets a task, or until a scheduled task is due. */
  private static final class Idler implements IoHandler {

    private static final long NONE = -1;

    private final Promise<Void> destroyed = ImmediateEventExecutor.INSTANCE.newPromise();
    private Thread thread;
    private long alarm = NONE;

    @Override
    public int run(IoHandlerContext loop) {
      thread = Thread.currentThread();
      if (loop.canBlock()) {
        long deadline = loop.deadlineNanos();
        if (deadline != NONE && (alarm == NONE || deadline < alarm)) {
          alarm = deadline;
          Simulation.current().after(deadline - Clocks.nanoTime(), () -> ring(deadline));
        }
        LockSupport.park();
      }
      return 0;
    }

    private void ring(long deadline) {
      if (alarm == deadline) {
        alarm = NONE;
        wakeup();
      }
    }

    @Override
    public void prepareToDestroy() {
      Simulation.current().network.closeChannelsOfCurrentLoop();
    }

    @Override
    public void destroy() {
      destroyed.setSuccess(null);
    }

    @Override
    public void wakeup() {
      LockSupport.unpark(thread);
    }

    @Override
    public IoRegistration register(IoHandle handle) {
      throw new UnsupportedOperationException("a simulation has no real sockets");
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
      return false;
    }
  }
}
