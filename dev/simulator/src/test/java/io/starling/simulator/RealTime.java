package io.starling.simulator;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.Statement;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Lets a simulated thread wait for a real server, while the whole simulation stands still. The
 * server must not wait for another simulated thread, as a database does for a lock.
 */
public final class RealTime {

  /** A lambda would wait for this class's initializer, which waits for the lambda. */
  private record StartPollers() implements Callable<Class<?>> {
    @Override
    public Class<?> call() throws ClassNotFoundException {
      return Class.forName("sun.nio.ch.Poller");
    }
  }

  static {
    // The JDK's socket pollers inherit the scheduler of the virtual thread that needs them first.
    FutureTask<?> pollers = new FutureTask<>(new StartPollers());
    Thread.ofPlatform().start(pollers);
    try {
      pollers.get();
    } catch (InterruptedException | ExecutionException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private RealTime() {}

  /** Runs blocking work on the calling thread. */
  public static <T> T call(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    // A stack walk has a native frame, which pins a virtual thread to its carrier.
    StackWalker.getInstance()
        .walk(
            _ -> {
              task.run();
              return task;
            });
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  /** Opens a JDBC connection whose requests take no virtual time. */
  @Replaces(Driver.class)
  public static Connection connect(Driver driver, String url, Properties properties)
      throws Exception {
    return wrap(Connection.class, call(() -> driver.connect(url, properties)));
  }

  private static <T> T wrap(Class<T> type, Object target) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          try {
            Object result = call(() -> method.invoke(target, arguments));
            return result instanceof Statement ? wrap(method.getReturnType(), result) : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(
        Proxy.newProxyInstance(RealTime.class.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
