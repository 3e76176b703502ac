package io.starling.crossbar.convert;

import io.starling.documents.DocumentText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Converts a Crossbar.io configuration of version 1 or 2, worker by worker. */
public final class Importer {

  private static final String HEADER =
      "# Converted from a Crossbar.io configuration. Relative paths start at the working"
          + " directory.\n";

  private final ImportedNode node;
  private final Components components;
  private final int version;

  private Importer(ImportedNode node, int version) {
    this.node = node;
    this.components = new Components(node);
    this.version = version;
  }

  /**
   * Converts a configuration.
   *
   * @param file its path, against whose folder the paths in it are resolved
   * @param text its content, as JSON or YAML
   * @param environment the values of the variables that it refers to
   * @throws InvalidFileException if Crossbar.io would not accept it either, or it is ambiguous
   */
  public static Conversion convert(Path file, String text, Map<String, String> environment) {
    Object document;
    try {
      document = DocumentText.read(text);
    } catch (IllegalArgumentException malformed) {
      throw new InvalidFileException(file + ": " + malformed.getMessage());
    }
    Report report = new Report(file.toString(), text);
    Section root = Section.root(document, report);
    if (!root.has("workers")) {
      throw report.invalid(
          "", "has no 'workers' key, so it is not a Crossbar.io node configuration");
    }
    Path folder = Objects.requireNonNullElse(file.getParent(), Path.of(""));
    ImportedNode node = new ImportedNode(folder, environment);
    Importer importer = new Importer(node, root.has("version") ? root.number("version", 1, 2) : 1);
    root.skip("$schema");
    readController(root.section("controller"));
    root.sections("workers").forEach(importer::readWorker);
    if (!node.hasRealms()) {
      root.omit(
          "workers",
          "no router worker has a realm",
          "Import the configuration of the Crossbar.io node that runs the router.");
    }
    String yaml = HEADER + node.complete().toYaml();
    root.reportUnread();
    return report.complete(yaml);
  }

  private static void readController(Section controller) {
    controller.skip("id", "options", "keyring", "enable_docker");
    omitExtensions(controller);
    if (controller.value("fabric") instanceof Map<?, ?> fabric && fabric.get("transport") != null) {
      controller.omit(
          "fabric",
          "the link to a master node",
          "Use Starling's administration (docs/administration.md).");
    }
  }

  private void readWorker(Section worker) {
    worker.skip("id");
    if (isDisabled(worker.section("options"))) {
      worker.skipAll();
      worker.note("this worker is disabled, and was left out");
      return;
    }
    String type = worker.text("type");
    switch (type) {
      case "router" -> readRouter(worker);
      case "container" -> components.readContainer(worker);
      case "guest" -> components.readGuest(worker);
      case "proxy" ->
          worker.omit(
              "a proxy worker",
              "A node uses all processors. Move the proxy's transports to the router worker, and"
                  + " import again.");
      default -> worker.omit("a worker of type " + type, "Starling has no equivalent.");
    }
    omitExtensions(worker);
    worker.section("options").skipAll(); // The remaining ones configure a Python process.
  }

  private boolean isDisabled(Section options) {
    if (options.value("disabled") instanceof String text) {
      String value = node.expand(text);
      return value != null && !value.isEmpty();
    }
    return options.flag("disabled", false);
  }

  private void readRouter(Section worker) {
    List<ImportedRealm> realms = new ArrayList<>();
    for (Section section : worker.sections("realms")) {
      ImportedRealm realm = new Realms(node, version).read(section);
      if (realm != null) {
        realms.add(realm);
      }
    }
    Transports transports = new Transports(node, realms);
    worker.sections("transports").forEach(transports::read);
    components.readRouter(worker, realms);
  }

  private static void omitExtensions(Section section) {
    if (section.has("manhole")) {
      section.omit(
          "manhole", "the manhole", "Inspect a node with the console or the command line.");
    }
    if (section.value("connections") instanceof List<?> connections && !connections.isEmpty()) {
      section.omit(
          "connections", "database connections", "Let each component open its own connections.");
    }
  }
}
