package io.starling.node.host;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the signals that control a node. The first SIGTERM or SIGINT requests a stop, and any
 * further one ends the process at once. SIGHUP requests a reload. If the node's terminal has
 * closed, SIGHUP requests a stop instead, because no user is left to stop it.
 *
 * <p>A shutdown hook would not do: it sees no second signal, and cannot set the exit code. The
 * JDK's only alternative is {@code sun.misc.Signal}. That class is supported but causes a compiler
 * warning, so it is called by reflection.
 */
public final class Signals {
  private static final Logger LOG = LoggerFactory.getLogger(Signals.class);
  private static final String HANGUP = "HUP";
  private static final List<String> NAMES = List.of("TERM", "INT", HANGUP);

  private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final Runnable second;
  private final BooleanSupplier terminal;
  private final boolean startedInTerminal;
  private boolean ignoresHangup;

  /** What a signal asks for. */
  public enum Request {
    /** Reload the configuration and the certificates. */
    RELOAD,
    /** Stop gracefully. */
    STOP
  }

  /**
   * Creates an instance without installing handlers.
   *
   * @param second runs on a second stop signal
   * @param terminal whether the process has a terminal
   */
  Signals(Runnable second, BooleanSupplier terminal) {
    this.second = second;
    this.terminal = terminal;
    this.startedInTerminal = terminal.getAsBoolean();
  }

  /**
   * Installs the signal handlers.
   *
   * @param second runs on a second stop signal
   */
  public static Signals listen(Runnable second) {
    return listen(second, NAMES);
  }

  static Signals listen(Runnable second, List<String> names) {
    Signals signals = new Signals(second, Signals::hasTerminal);
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Method handle = signal.getMethod("handle", signal, handler);
      Object receiver =
          Proxy.newProxyInstance(
              Signals.class.getClassLoader(),
              new Class<?>[] {handler},
              (proxy, method, arguments) -> signals.dispatch(proxy, method, arguments));
      for (String name : names) {
        try {
          Object before =
              handle.invoke(null, signal.getConstructor(String.class).newInstance(name), receiver);
          // The JVM leaves a signal ignored if the process was started that way.
          signals.ignoresHangup |=
              name.equals(HANGUP) && handler.getField("SIG_IGN").get(null).equals(before);
        } catch (InvocationTargetException unavailable) { // Unknown here, or reserved by -Xrs.
          LOG.atWarn()
              .addKeyValue("signal", "SIG" + name)
              .log("the node cannot handle this signal on this system");
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("signals cannot be handled", e);
    }
    return signals;
  }

  /** Warns if SIGHUP cannot reach this process. Call it once the log is configured. */
  public void warnOfIgnoredHangup() {
    if (ignoresHangup) {
      LOG.atWarn()
          .log(
              "this process ignores SIGHUP, as under nohup, so that signal reloads nothing; run"
                  + " 'starling config reload' instead");
    }
  }

  /** {@code /dev/tty} can be opened only while the process has a controlling terminal. */
  private static boolean hasTerminal() {
    try (InputStream _ = Files.newInputStream(Path.of("/dev/tty"))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private Object dispatch(Object proxy, Method method, Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    if (method.getDeclaringClass() == Object.class) {
      return method.invoke(this, arguments);
    }
    // The signal's toString() is SIGTERM, SIGINT or SIGHUP.
    if (arguments[0].toString().endsWith(HANGUP)) {
      hungUp();
    } else {
      ended();
    }
    return proxy;
  }

  /** Handles SIGTERM or SIGINT. */
  void ended() {
    if (stopping.getAndSet(true)) {
      second.run();
    } else {
      requests.add(Request.STOP);
    }
  }

  /** Handles SIGHUP. A closing terminal may send several. */
  void hungUp() {
    if (!startedInTerminal || terminal.getAsBoolean()) {
      requests.add(Request.RELOAD);
    } else {
      stop();
    }
  }

  /** Requests a graceful stop, like the first SIGTERM. */
  public void stop() {
    if (!stopping.getAndSet(true)) {
      requests.add(Request.STOP);
    }
  }

  /** Waits for the next request. */
  public Request next() throws InterruptedException {
    return requests.take();
  }
}
