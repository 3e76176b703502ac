package io.starling.contract.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.Exceptions;
import io.starling.contract.wire.WebSocket;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Calls every built-in procedure, with every argument that names something in a {@link Vault}. */
final class ProcedureSweep {

  private static final Pattern NAME =
      Pattern.compile("[\"`]((?:wamp|starling)\\.[a-z_.]*[a-z])[\"`]");

  private static final long ERROR = 8;
  private static final long RESULT = 50;

  private final Set<String> procedures;
  private final Vault vault;
  private final Callable<WebSocket> login;
  private long lastRequest;

  ProcedureSweep(Set<String> names, Vault vault, Callable<WebSocket> login) {
    this.procedures = new TreeSet<>(names);
    this.vault = vault;
    this.login = login;
    procedures.add(Vault.PROCEDURE);
    procedures.removeAll(Exceptions.in("procedures outside the sweep"));
  }

  /**
   * Returns the URIs in the core's code and in the manual, which {@code ProceduresPageTest}
   * compares with the registered procedures.
   */
  static Set<String> names() throws IOException {
    Set<String> names = new TreeSet<>();
    for (String folder : List.of("../../router-core/src/main/java", "../../docs")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(it -> it.toString().matches(".*\\.(java|md)")).toList()) {
          NAME.matcher(Files.readString(file)).results().forEach(it -> names.add(it.group(1)));
        }
      }
    }
    names.removeIf(name -> name.contains(".error.") || name.contains(".close."));
    assertThat(names).contains("wamp.session.get", "starling.user.list", "starling.presence.get");
    return names;
  }

  /** Returns the response to each call. Names that are not procedures are left out from then on. */
  Map<String, String> run() throws Exception {
    Map<String, String> responses = new TreeMap<>();
    WebSocket client = join();
    for (String procedure : List.copyOf(procedures)) {
      Map<String, String> latest = call(client, procedure, vault.arguments());
      responses.putAll(latest);
      if (latest.values().stream().allMatch(it -> it.contains("no_such_procedure"))) {
        procedures.remove(procedure);
      } else if (!latest.values().stream().allMatch(it -> it.startsWith("error"))) {
        // The call may have drained the session, revoked its ticket or added a testament.
        call(client, "wamp.session.flush_testaments", List.of(List.of()));
        client.wire().close();
        client = join();
      }
    }
    client.wire().close();
    return responses;
  }

  private WebSocket join() throws Exception {
    lastRequest = 0;
    return login.call();
  }

  private Map<String, String> call(WebSocket client, String procedure, List<List<?>> arguments)
      throws IOException {
    Map<String, String> responses = new HashMap<>();
    arguments.forEach(args -> responses.put(procedure + args, "the session has ended"));
    Map<Object, String> open = new HashMap<>();
    try {
      for (List<?> args : arguments) {
        open.put(++lastRequest, procedure + args);
        client.send(List.of(WampVisits.CALL, lastRequest, Map.of(), procedure, args));
      }
      while (!open.isEmpty()) {
        List<?> message = (List<?>) client.receive();
        if (message.getFirst().equals(RESULT)) {
          responses.put(open.remove(message.get(1)), "result " + message);
        } else if (message.getFirst().equals(ERROR)) {
          responses.put(open.remove(message.get(2)), "error " + message);
        } else {
          throw new EOFException(message.toString());
        }
      }
    } catch (EOFException | SocketException _) {
      client.wire().close();
    }
    return responses;
  }
}
