package io.starling.kit.unruly;

import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * An HTTP service of somebody else, which answers as a test wants it to, be it wrong. It has a port
 * of its own on this machine.
 *
 * <pre>{@code
 * try (UnrulyService service = UnrulyService.of(asked -> Page.text("for " + asked.target()))) {
 *   service.behave(Manner.EARLY_HINTS); // From the next request on.
 *   ...
 * }
 * }</pre>
 *
 * <p>What no {@link Manner} does can be written down as a {@link Script}. Besides, a test can send
 * what it likes on the connections that are open: {@code service.lines().getFirst().send("HTTP")}.
 * Nothing here waits for time to pass, only for the client.
 *
 * <p>Threads: safe for all; each connection has one of its own.
 */
public final class UnrulyService implements AutoCloseable {

  /** What is done with a connection, which is closed behind it. */
  @FunctionalInterface
  public interface Script {

    /** Reads requests and sends what it likes; fails when the client has closed the connection. */
    void serve(Line line) throws IOException;
  }

  private final SocketAcceptor acceptor;
  private final Script script;
  private final List<Line> lines = new CopyOnWriteArrayList<>();
  private final List<Asked> asked = new CopyOnWriteArrayList<>();
  private final AtomicInteger opened = new AtomicInteger();
  private final AtomicInteger answering = new AtomicInteger();
  private final AtomicReference<RuntimeException> mistake = new AtomicReference<>();
  private volatile Function<Asked, Manner> manners = _ -> Manner.HONEST;

  private UnrulyService(Function<UnrulyService, Script> script) throws IOException {
    this.script = script.apply(this);
    this.acceptor = SocketAcceptor.onLoopback(0, this::accepted);
  }

  /**
   * Starts one that has a page for each request. It is honest until {@link #behave} says otherwise.
   */
  public static UnrulyService of(Function<Asked, Page> pages) throws IOException {
    return new UnrulyService(
        service ->
            line -> {
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                service.answering.incrementAndGet();
                try {
                  service.manners.apply(asked).answer(line, pages.apply(asked));
                } finally {
                  service.answering.decrementAndGet();
                }
              }
            });
  }

  /** Starts one that does the same with each connection. */
  public static UnrulyService scripted(Script script) throws IOException {
    return new UnrulyService(_ -> script);
  }

  /** Answers in this manner from the next request on. */
  public void behave(Manner manner) {
    behave(_ -> manner);
  }

  /** Answers each request in the manner that this chooses, on the threads of the connections. */
  public void behave(Function<Asked, Manner> manners) {
    this.manners = manners;
  }

  /** Where it is, such as {@code http://127.0.0.1:4711}. */
  public String url() {
    return "http://127.0.0.1:" + acceptor.port();
  }

  /** The port. */
  public int port() {
    return acceptor.port();
  }

  /** All requests that have come, the first one first. */
  public List<Asked> asked() {
    return List.copyOf(asked);
  }

  /**
   * Whether it does nothing with any connection. A client can have its answer before that, and then
   * nobody can tell a connection that is about to be closed from one that is not.
   */
  public boolean isAtRest() {
    return answering.get() == 0;
  }

  /** How many connections there have been. */
  public int opened() {
    return opened.get();
  }

  /** The connections that neither end has closed, the oldest first. */
  public List<Line> lines() {
    return List.copyOf(lines);
  }

  private void accepted(Socket client) throws IOException {
    Line line = new Line(client, asked::add);
    opened.incrementAndGet();
    lines.add(line);
    Thread.startVirtualThread(() -> serve(line));
  }

  private void serve(Line line) {
    try (line) {
      try {
        script.serve(line);
      } catch (RuntimeException wrong) {
        mistake.compareAndSet(null, wrong); // Before the client sees the connection close.
      }
    } catch (IOException _) {
      // The client has closed it.
    } finally {
      lines.remove(line);
    }
  }

  /**
   * Closes all connections.
   *
   * @throws IllegalStateException when a script, a page or a manner has failed
   */
  @Override
  public void close() throws IOException {
    acceptor.close();
    for (Line line : lines) {
      line.close();
    }
    if (mistake.get() != null) {
      throw new IllegalStateException("the service has a mistake", mistake.get());
    }
  }
}
