package io.starling.crossbar.convert;

import io.starling.documents.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reports the code that Crossbar.io hosted, each with a shell command that runs it unchanged.
 *
 * <p>A router component has no code for logging in. It therefore gets its role from a Unix socket
 * that only the node's operating system user can open.
 */
final class Components {

  private static final Pattern PYTHON_NAME = Pattern.compile("[\\w-]++(?:\\.[\\w-]++)++");
  private static final Pattern SHELL_WORD = Pattern.compile("[\\w./:,+-]+");
  private static final String RUN = "Run it as a separate process, once the node has started:\n";

  /**
   * Autobahn does not read Crossbar.io's TLS options, so this Python code gives them to Twisted.
   */
  private static final String LOAD_TLS =
      """
       from pathlib import Path; from twisted.internet import ssl;\
       e = a["transports"][0]["endpoint"]; t = e["tls"]; pem = lambda f: Path(f).read_text() + "\\n";\
       cas = [ssl.Certificate.loadPEM(pem(f)) for f in t.get("ca_certificates", [])];\
       own = ssl.PrivateCertificate.loadPEM(pem(t["key"]) + pem(t["certificate"])) if "key" in t else None;\
       e["tls"] = ssl.optionsForClientTLS(t["hostname"], ssl.trustRootFromCertificates(cas) if cas else None, own);\
      """;

  private final ImportedNode node;

  /** Socket file names by realm and role. */
  private final Map<List<String>, String> sockets = new HashMap<>();

  Components(ImportedNode node) {
    this.node = node;
  }

  static String quote(Object word) {
    String text = word.toString();
    return SHELL_WORD.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  void readRouter(Section worker, List<ImportedRealm> realms) {
    for (Section component : worker.sections("components")) {
      String name = component.text("realm");
      String role = component.text("role", ImportedRealm.ANONYMOUS);
      ImportedRealm realm =
          realms.stream()
              .filter(it -> it.name().equals(name) && it.useRole(role))
              .findAny()
              .orElse(null);
      if (realm == null) {
        component.omit(
            "a component with the role " + role + ", which the realm " + name + " does not have",
            "Define the role, and import again.");
        continue;
      }
      Map<String, Object> transport = new LinkedHashMap<>();
      transport.put("type", "rawsocket");
      transport.put("url", "rs://localhost");
      transport.put("endpoint", new TreeMap<>(Map.of("type", "unix", "path", socket(realm, role))));
      transport.put("serializer", "json");
      report(worker, component, transport);
    }
  }

  void readContainer(Section worker) {
    for (Section component : worker.sections("components")) {
      report(worker, component, transport(component.section("transport")));
    }
  }

  /** Returns a transport without the keys that Autobahn refuses, or reads in other units. */
  private static Map<String, @Nullable Object> transport(Section original) {
    Section options = original.section("options");
    options.ignoreTuning(options.keys().toArray(String[]::new));
    Map<String, @Nullable Object> transport = new LinkedHashMap<>();
    original.keys().forEach(key -> transport.put(key, original.value(key)));
    transport.keySet().removeAll(Set.of("id", "debug", "options"));
    return transport;
  }

  void readGuest(Section worker) {
    Section options = worker.section("options");
    List<String> command =
        start(
            options.has("workdir") ? options.path("workdir", node.folder()) : node.folder(),
            options);
    command.add(quote(worker.text("executable")));
    worker.texts("arguments").forEach(argument -> command.add(quote(argument)));
    if (options.value("stdin") instanceof Map<?, ?> input) {
      command.add("<<< " + quote(Json.write(input.get("value"))));
    }
    worker.omit("the guest " + worker.text("executable"), RUN + String.join(" ", command));
  }

  private String socket(ImportedRealm realm, String role) {
    return sockets.computeIfAbsent(
        List.of(realm.name(), role),
        _ -> {
          ImportedListener listener =
              new ImportedListener(node, "components-" + role.replaceAll("\\W", "-"), "raw-unix");
          String file = "." + listener.name() + ".sock";
          listener
              .settings()
              .with("bind", Endpoints.socketAddress(node.folder().resolve(file)))
              .with("socket-mode", "0600");
          realm.addSource(
              "anonymous",
              Mapping.of("usernames", "anonymous")
                  .with("authmethod", "anonymous")
                  .with("listener", listener.name())
                  .with("role", role.equals(ImportedRealm.ANONYMOUS) ? null : role));
          return file;
        });
  }

  private void report(Section worker, Section component, @Nullable Object transport) {
    String type = component.text("type");
    String name = type.equals("class") ? pythonName(component, "classname") : "of type " + type;
    if (name.startsWith("crossbar.")) {
      component.omit(
          "the component " + name + ", which is a part of Crossbar.io",
          "Replace a RESTCallee with a connector (docs/connectors.md), and a MessageForwarder with"
              + " a webhook (docs/webhooks.md).");
      return;
    }
    if (!type.equals("class") && !component.has("callbacks")) {
      component.omit("a component " + name, "Run it as a separate program.");
      return;
    }
    Map<String, @Nullable Object> arguments = new LinkedHashMap<>();
    arguments.put("realm", component.text("realm"));
    arguments.put("transports", Collections.singletonList(transport));
    arguments.put("extra", component.value("extra"));
    if (component.has("auth")) {
      arguments.put("authentication", component.value("auth"));
    }
    Section options = worker.section("options");
    List<String> command = start(node.folder(), options);
    if (options.has("pythonpath")) {
      command.add("PYTHONPATH=" + quote(String.join(":", options.texts("pythonpath"))));
    }
    String program = program(component, transport);
    command.addAll(List.of("python3", "-c", quote(program), quote(Json.write(arguments))));
    component.omit("the component " + name, RUN + String.join(" ", command));
  }

  /** Returns a Python program that takes the arguments of Autobahn's Component as JSON. */
  private static String program(Section component, @Nullable Object transport) {
    StringBuilder program =
        new StringBuilder(
            "import json, sys; from importlib import import_module;"
                + " from autobahn.twisted.component import Component, run;"
                + " a = json.loads(sys.argv[1]);");
    if (transport instanceof Map<?, ?> options
        && options.get("endpoint") instanceof Map<?, ?> endpoint
        && endpoint.get("tls") instanceof Map) {
      program.append(LOAD_TLS);
    }
    program.append(" c = Component(**a);");
    if (component.has("classname")) {
      program.append(
          String.format(Locale.ROOT, " c.session_factory = %s;", load(component, "classname")));
    }
    Section callbacks = component.section("callbacks");
    for (String event : List.of("connect", "join", "leave", "disconnect")) {
      if (callbacks.has(event)) {
        program.append(
            String.format(Locale.ROOT, " c.on(\"%s\", %s);", event, load(callbacks, event)));
      }
    }
    return program.append(" run([c])").toString();
  }

  /** Returns the Python expression for a class or function. Module names can have dashes. */
  private static String load(Section section, String key) {
    String name = pythonName(section, key);
    int dot = name.lastIndexOf('.');
    return String.format(
        Locale.ROOT, "import_module(\"%s\")%s", name.substring(0, dot), name.substring(dot));
  }

  private static String pythonName(Section section, String key) {
    String name = section.text(key);
    if (!PYTHON_NAME.matcher(name).matches()) {
      throw section.invalid(key, "must be a Python name such as module.Name");
    }
    return name;
  }

  /** Returns the words that change to a folder and set a worker's environment variables. */
  private static List<String> start(Path folder, Section options) {
    List<String> words = new ArrayList<>();
    if (!folder.toString().isEmpty()) {
      words.addAll(List.of("cd", quote(folder), "&&"));
    }
    Section variables = options.section("env").section("vars");
    if (!variables.keys().isEmpty()) {
      words.add("env");
      variables.keys().forEach(name -> words.add(quote(name) + "=" + quote(variables.text(name))));
    }
    return words;
  }
}
