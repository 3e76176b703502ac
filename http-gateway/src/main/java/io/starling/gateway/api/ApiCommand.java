package io.starling.gateway.api;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.DocumentCheck;
import io.starling.cli.DocumentCommand;
import io.starling.cli.Documents;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.documents.json.Json;
import io.starling.kit.document.DocumentKind;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling api}. */
@Command(name = "api", description = "Loads and checks HTTP gateway APIs.")
final class ApiCommand extends DocumentCommand {
  private static final DocumentKind<?> KIND = new ApiKind();

  ApiCommand(Terminal terminal) {
    super(terminal, KIND);
  }

  @Command(
      name = "openapi",
      description = "Prints an API's OpenAPI 3.1 document. Use --json for JSON.")
  int openapi(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "ID", description = "The id of the API.") String id) {
    return admin.run("api.openapi", List.of(id));
  }

  @Command(
      name = "check",
      description = "Validates the APIs in files, and lists all errors. Needs no node.")
  int check(@Mixin DocumentCheck check) {
    return check.run(
        terminal(),
        KIND,
        file -> {
          String text = read(file);
          new DryRun(text).hints().forEach(hint -> terminal().complain("hint: " + hint));
          return text;
        });
  }

  @Command(
      name = "test",
      description =
          "Shows which call an HTTP request would make. With --result, also shows the"
              + " response. Needs no node.")
  int test(
      @Parameters(paramLabel = "FILE", description = "The file with the API.") Path file,
      @Parameters(paramLabel = "METHOD", description = "The HTTP method, such as GET.")
          String method,
      @Parameters(
              paramLabel = "PATH",
              description = "The request path, including its query string.")
          String path,
      @Option(
              names = {"-H", "--header"},
              paramLabel = "NAME: VALUE",
              description = "A request header. Repeatable.")
          @Nullable List<String> headers,
      @Option(
              names = {"-d", "--data"},
              defaultValue = "",
              description =
                  "The request body. It is JSON unless a header sets another content type.")
          String data,
      @Option(
              names = "--result",
              paramLabel = "JSON",
              description = "The procedure's result: {\"args\": [...], \"kwargs\": {...}}.")
          @Nullable String result) {
    HttpHeaders sent = new DefaultHttpHeaders();
    for (String header : headers == null ? List.<String>of() : headers) {
      int colon = header.indexOf(':');
      if (colon < 1) {
        throw new CommandFailure("starling: -H expects 'Name: value', found " + header);
      }
      sent.add(header.substring(0, colon).strip(), header.substring(colon + 1).strip());
    }
    try {
      DryRun.Request request =
          new DryRun.Request(method.toUpperCase(Locale.ROOT), path, sent, data);
      terminal()
          .print(
              Json.write(
                  new DryRun(Documents.read(file))
                      .of(request, result == null ? null : object(result))));
      return ExitCode.DONE;
    } catch (IllegalArgumentException refused) {
      terminal().complain("starling: " + refused.getMessage());
      return ExitCode.FAILED;
    }
  }

  private static Map<String, ?> object(String text) {
    Map<String, @Nullable Object> object = new HashMap<>();
    if (!(Json.read(text) instanceof Map<?, ?> map)) {
      throw new IllegalArgumentException("--result: '" + text + "' is not a JSON object");
    }
    map.forEach((key, value) -> object.put(String.valueOf(key), value));
    return object;
  }
}
