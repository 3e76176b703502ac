package io.starling.node.cli;

import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.cli.Version;
import io.starling.node.Node;
import io.starling.node.ServiceNotifier;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.Banner;
import io.starling.node.host.HeapShareCheck;
import io.starling.node.host.Logging;
import io.starling.node.host.NodeException;
import io.starling.node.host.ReadyFile;
import io.starling.node.host.ReloadSocket;
import io.starling.node.host.Signals;
import io.starling.node.host.UrlFile;
import io.starling.settings.ConfigException;
import io.starling.store.StoreException;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling start}. */
@Command(
    name = "start",
    description = {
      "Runs a node in the foreground until SIGTERM or Ctrl-C.",
      "",
      "Without --config, the node runs in development mode: all listeners bind to loopback, and"
          + " every local program can use the realm realm1.",
    })
final class StartCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private NodeOptions node = new NodeOptions();

  @Option(
      names = "--ready-file",
      paramLabel = "FILE",
      defaultValue = "${env:STARLING_READY_FILE}",
      description =
          "Creates this JSON file once all listeners are open, and removes it when the"
              + " node stops. It contains the process id and each listener's address."
              + " Default: STARLING_READY_FILE.")
  private @Nullable Path readyFile;

  @Option(
      names = "--reload-socket",
      paramLabel = "FILE",
      description =
          "Listens on this Unix socket for 'starling config reload --socket FILE', which"
              + " needs no login. Only the user that runs the node can connect.")
  private @Nullable Path reloadSocket;

  StartCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InterruptedException {
    // Java caches failed DNS lookups for ten seconds. A node whose DNS is a moment late would find
    // no peer in that time, and continue alone.
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    Signals signals = Signals.listen(() -> Runtime.getRuntime().halt(ExitCode.FAILED));
    ServiceNotifier serviceNotifier = ServiceNotifier.of(System.getenv());
    Node started = start(serviceNotifier); // Keeps no reference to the configuration.
    HeapShareCheck.run();
    signals.warnOfIgnoredHangup();
    started.reloadFrom(node::reload);
    ReloadSocket socket =
        reloadSocket == null
            ? null
            : ReloadSocket.open(reloadSocket, () -> reload(started, serviceNotifier));
    ReadyFile ready =
        readyFile == null
            ? null
            : ReadyFile.write(readyFile, ProcessHandle.current().pid(), started.listeners());
    serviceNotifier.ready(started);
    // Reading a large configuration takes many times the memory that the node needs from now on.
    System.gc();
    started.whenExcluded(signals::stop);
    started.whenRestartIsNeeded(signals::stop); // Docker restarts only a container that exits.
    while (signals.next() == Signals.Request.RELOAD) {
      serviceNotifier.reloading(
          () -> {
            if (reload(started, serviceNotifier).get(ReloadSocket.ERROR) instanceof String error) {
              terminal.complain(error);
            }
          });
    }
    serviceNotifier.stopping(started.drainMax());
    if (socket != null) {
      socket.close();
    }
    if (ready != null) {
      ready.close();
    }
    started.drain();
    if (started.needsRestart()) {
      terminal.complain(
          "starling: the store has failed, and the disk works now: start the node again");
      return ExitCode.FAILED;
    }
    return ExitCode.DONE;
  }

  /** Reloads, and returns errors instead of throwing, because they must not stop the node. */
  private static Map<String, Object> reload(Node started, ServiceNotifier serviceNotifier) {
    try {
      Map<String, Object> done = started.reload();
      serviceNotifier.trouble("");
      return done;
    } catch (ConfigException e) {
      return failed("the configuration was not changed: " + e.getMessage(), serviceNotifier);
    } catch (StoreException e) {
      return failed("the configured realms cannot be saved: " + e.getMessage(), serviceNotifier);
    }
  }

  private static Map<String, Object> failed(String error, ServiceNotifier serviceNotifier) {
    serviceNotifier.trouble(error);
    return Map.of(ReloadSocket.ERROR, error);
  }

  private Node start(ServiceNotifier serviceNotifier) {
    try (NodeOptions options = node) {
      EffectiveConfiguration effective = options.load();
      Logging.apply(effective.configuration().log());
      effective.warningsAtStart().forEach(warning -> terminal.complain("warning: " + warning));
      Node started = Node.start(effective, Version.number(), serviceNotifier::needsTime);
      if (options.isDevelopmentNode()) {
        UrlFile.write(started.dataDirectory(), effective, started.listeners());
      }
      tell(effective, started);
      return started;
    } catch (NodeException e) {
      throw e.isTaken() && node.lacksNode()
          ? new CommandFailure(
              "starling: "
                  + e.getMessage()
                  + "; to start a second node, run 'starling start --node b'")
          : e;
    }
  }

  private void tell(EffectiveConfiguration effective, Node started) {
    Map<String, List<String>> listeners = started.listeners();
    Path data = started.dataDirectory();
    String token = started.bootstrapToken();
    String version = Version.number();
    List<String> lines =
        started.isWaiting()
            ? Banner.whileWaiting(effective, listeners, data, token != null, version)
            : Banner.lines(effective, listeners, data, started.clientRealms(), token, version);
    lines.forEach(terminal::print);
  }
}
