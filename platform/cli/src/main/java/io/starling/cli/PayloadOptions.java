package io.starling.cli;

import io.starling.documents.json.Json;
import io.starling.settings.FileTrouble;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.ValuePayload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The URI and the positional and keyword arguments of a call or publication. */
public final class PayloadOptions {
  private static final Set<String> PARTS = Set.of("args", "kwargs");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "URI", description = "The procedure or topic.")
  private String uri = "";

  @Parameters(
      index = "1..*",
      paramLabel = "ARG",
      description =
          "The positional arguments, as JSON. An argument that is not valid JSON is sent"
              + " as a string, unless it starts with [, { or a quote. Write -- before"
              + " arguments that start with a dash.")
  private List<String> args = List.of();

  @Option(
      names = "--kwarg",
      paramLabel = "NAME=JSON",
      description = "A keyword argument. Repeatable.")
  private List<String> single = List.of();

  @Option(
      names = "--kwargs",
      paramLabel = "JSON",
      description = "Keyword arguments, as a JSON object.")
  private @Nullable String all;

  @Option(
      names = "--payload-file",
      paramLabel = "FILE",
      description =
          "Reads arguments from a file, or from standard input if FILE is -. The content"
              + " is a JSON list, or an object with args and kwargs. Arguments on the"
              + " command line are appended.")
  private @Nullable Path file;

  public PayloadOptions() {}

  /** Returns the procedure or topic. */
  public String uri() {
    return uri;
  }

  /** Returns all arguments: those of the file, then those of the command line. */
  public ValuePayload payload() {
    ValuePayload first = file == null ? new ValuePayload(List.of(), Map.of()) : read(file);
    List<@Nullable Object> args = new ArrayList<>(first.args());
    args.addAll(args());
    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>(first.kwargs());
    kwargs.putAll(kwargs());
    return new ValuePayload(args, kwargs);
  }

  private ValuePayload read(Path source) {
    try {
      return switch (Json.read(Documents.text(source))) {
        case List<?> args -> new ValuePayload(args, Map.of());
        case Map<?, ?> object
            when PARTS.containsAll(object.keySet())
                && Untyped.dict(object).getOrDefault("args", List.of()) instanceof List<?> args
                && Untyped.dict(object).getOrDefault("kwargs", Map.of())
                    instanceof Map<?, ?> kwargs ->
            new ValuePayload(args, Untyped.dict(kwargs));
        case null, default ->
            throw wrong(
                "--payload-file: "
                    + source
                    + " is neither a JSON list nor an object with a list 'args' and an object"
                    + " 'kwargs'");
      };
    } catch (IOException e) {
      throw wrong("--payload-file: " + source + " cannot be read: " + FileTrouble.reason(e));
    } catch (IllegalArgumentException e) {
      throw wrong("--payload-file: " + source + " " + e.getMessage());
    }
  }

  private List<@Nullable Object> args() {
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < args.size(); i++) {
      values.add(value("argument " + (i + 1), args.get(i)));
    }
    return values;
  }

  /** {@code --kwarg} overrides {@code --kwargs}. */
  private Map<String, @Nullable Object> kwargs() {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    if (all != null) {
      if (!(value("--kwargs", all) instanceof Map<?, ?> object)) {
        throw wrong("--kwargs: '" + all + "' is not a JSON object");
      }
      values.putAll(Untyped.dict(object));
    }
    for (String pair : single) {
      int equals = pair.indexOf('=');
      if (equals < 1) {
        throw wrong("--kwarg: '" + pair + "' does not have the form NAME=JSON");
      }
      String name = pair.substring(0, equals);
      values.put(name, value("--kwarg " + name, pair.substring(equals + 1)));
    }
    return values;
  }

  private @Nullable Object value(String what, String text) {
    try {
      return Json.readArgument(text);
    } catch (IllegalArgumentException e) {
      throw wrong(what + ": '" + text + "' " + e.getMessage());
    }
  }

  private ParameterException wrong(String text) {
    return new ParameterException(spec.commandLine(), text);
  }
}
