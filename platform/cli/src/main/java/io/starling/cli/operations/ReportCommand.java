package io.starling.cli.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.documents.json.Json;
import io.starling.settings.FileTrouble;
import io.starling.store.disk.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling report}. */
@Command(
    name = "report",
    description =
        "Writes a ZIP archive for a bug report. It has the versions, configuration, status,"
            + " alarms, recent log and threads of all nodes. It contains no secrets or payloads.")
public final class ReportCommand implements Callable<Integer> {

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final Pattern URL_TARGET =
      Pattern.compile("(://[^/?#\\s\"]+[/?#])[^\\s\"]*[^\\s\",\\]}]");

  /** Only a value that is not the default has a comment. */
  private static final Pattern CHOSEN_PATH = Pattern.compile("(?m)^([ -]*path: ).*(?= # )");

  private final Terminal terminal;
  private final Map<String, String> entries = new TreeMap<>();
  private final Set<String> nodes = new TreeSet<>();
  private final List<String> missing = new ArrayList<>();

  @Mixin private AdminOptions admin;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "The archive, which must not exist yet. Default: starling-report-TIME.zip.")
  private @Nullable Path file;

  ReportCommand(Terminal terminal) {
    this.terminal = terminal;
    this.admin = new AdminOptions(terminal);
  }

  @Override
  public Integer call() {
    entries.clear();
    nodes.clear();
    missing.clear();
    try (AdminOptions.Session session = admin.session()) {
      collect(session);
    }
    if (entries.isEmpty()) {
      throw new CommandFailure("starling: nothing could be collected: " + missing.getFirst());
    }
    if (!missing.isEmpty()) {
      entries.put("missing.txt", String.join("\n", missing) + "\n");
      missing.forEach(part -> terminal.complain("starling: warning: not included: " + part));
    }
    Path target =
        file == null ? Path.of("starling-report-" + STAMP.format(Instant.now()) + ".zip") : file;
    write(target);
    admin.print(
        admin.isJson() ? Map.of("file", target.toString(), "missing", missing) : target.toString());
    return ExitCode.DONE;
  }

  private void collect(AdminOptions.Session session) {
    ask(session, "cluster.status").ifPresent(it -> entries.put("cluster.json", Json.write(it)));
    ask(session, "alarm.list").ifPresent(it -> addAlarms("alarms.json", it));
    ask(session, "alarm.history").ifPresent(it -> addAlarms("past-alarms.json", it));
    rows(session, "cluster.members").forEach(it -> nodes.add(String.valueOf(it.get("name"))));
    rows(session, "cluster.overview")
        .forEach(it -> add(it.get("node"), "status.json", Json.write(it)));
    rows(session, "cluster.configuration")
        .forEach(it -> add(it.get("node"), "configuration.yaml", withoutPaths(it.get("yaml"))));
    for (String node : List.copyOf(nodes)) {
      if (ask(session, "cluster.diagnostics", node).orElse(null) instanceof Map<?, ?> texts) {
        Stream.of("versions", "log", "threads")
            .forEach(part -> add(node, part + ".txt", texts.get(part)));
      }
    }
  }

  /** A report is most needed when parts of the cluster fail, so a failed call is only noted. */
  private Optional<Object> ask(AdminOptions.Session session, String procedure, String... args) {
    try {
      return Optional.ofNullable(session.call(procedure, List.of(args), Map.of()));
    } catch (CommandFailure failure) {
      missing.add(
          procedure + ": " + String.valueOf(failure.getMessage()).replace("starling: ", ""));
      return Optional.empty();
    }
  }

  private Stream<Map<?, ?>> rows(AdminOptions.Session session, String procedure) {
    return ((List<?>) ask(session, procedure).orElse(List.of())).stream().map(it -> (Map<?, ?>) it);
  }

  private void add(@Nullable Object node, String name, @Nullable Object text) {
    nodes.add(String.valueOf(node));
    entries.put("node-" + node + "/" + name, String.valueOf(text));
  }

  /** The path or query of a URL is often the only credential, as with a webhook. */
  private static String withoutPaths(@Nullable Object yaml) {
    String withHostsOnly = URL_TARGET.matcher(String.valueOf(yaml)).replaceAll("$1(hidden)");
    return CHOSEN_PATH.matcher(withHostsOnly).replaceAll("$1(hidden)");
  }

  /** Omits the texts, which can quote an application's error and with it a payload. */
  private void addAlarms(String name, Object alarms) {
    List<Map<?, ?>> kept = new ArrayList<>();
    for (Object alarm : (List<?>) alarms) {
      kept.add(new LinkedHashMap<>((Map<?, ?>) alarm));
      kept.getLast().remove("text");
    }
    entries.put(name, Json.write(kept));
  }

  private void write(Path target) {
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(Files.createFile(target, OwnerOnly.file())))) {
      for (Map.Entry<String, String> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue().getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new CommandFailure("starling: " + FileTrouble.withFile(e));
    }
  }
}
