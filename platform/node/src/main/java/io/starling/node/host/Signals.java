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
 * Waits for the signals that tell a node what to do. The first SIGTERM or SIGINT asks it to stop;
 * from the second one on, each ends the process at once. SIGHUP asks it to reload, but when the
 * terminal that the node was started in has gone, it asks it to stop: nobody is left who could.
 *
 * <p>A shutdown hook could not do this: it hears of no second signal, and cannot choose the exit
 * code. The JDK's only other way is {@code sun.misc.Signal}, which is supported but warned of by
 * the compiler; so it is called by reflection.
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
    /** To read certificates and log levels again. */
    RELOAD,
    /** To end in good order. */
    STOP
  }

  /**
   * Makes signals without listening.
   *
   * @param second what a second signal to end does
   * @param terminal whether the process has a terminal
   */
  Signals(Runnable second, BooleanSupplier terminal) {
    this.second = second;
    this.terminal = terminal;
    this.startedInTerminal = terminal.getAsBoolean();
  }

  /**
   * Listens from now on.
   *
   * @param second what a second signal does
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

  /** The terminal of a process can be opened under this name until it is closed. */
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
    // The signal names itself as SIGTERM, SIGINT or SIGHUP.
    if (arguments[0].toString().endsWith(HANGUP)) {
      hungUp();
    } else {
      ended();
    }
    return proxy;
  }

  /** Takes SIGTERM or SIGINT. */
  void ended() {
    if (stopping.getAndSet(true)) {
      second.run();
    } else {
      requests.add(Request.STOP);
    }
  }

  /** Takes SIGHUP, of which a closed terminal may send several. */
  void hungUp() {
    if (!startedInTerminal || terminal.getAsBoolean()) {
      requests.add(Request.RELOAD);
    } else {
      stop();
    }
  }

  /** Asks the node to end in good order, as the first SIGTERM does. */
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
