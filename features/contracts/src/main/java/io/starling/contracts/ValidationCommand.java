package io.starling.contracts;

import io.starling.cli.AdminOptions;
import io.starling.cli.DocumentCommand;
import io.starling.cli.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling validation}. */
@Command(
    name = "validation",
    description = "Chooses which messages are validated against contracts.")
final class ValidationCommand extends DocumentCommand {

  ValidationCommand(Terminal terminal) {
    super(terminal, new ValidationKind());
  }

  @Override
  protected Map<String, String> descriptions() {
    return Map.of("delete", "Deletes one rule. The rule for the whole realm is called default.");
  }

  @Override
  protected List<String> statusColumns() {
    return List.of("uri", "match", "mode", "matches", "problem");
  }

  @Command(
      name = "set",
      description = "Sets the validation mode for a realm, a URI prefix or one URI.")
  int set(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(paramLabel = "MODE", description = "The validation mode: off, warn or enforce.")
          String mode,
      @Parameters(
              paramLabel = "URI",
              arity = "0..1",
              description = "The procedure or topic. Default: the whole realm.")
          @Nullable String uri,
      @Option(names = "--prefix", description = "Treats URI as a prefix.") boolean isPrefix) {
    Object rule = AdminOptions.given("uri", uri, "match", isPrefix ? "prefix" : null, "mode", mode);
    return admin.run("validation.load", List.of(realm, rule));
  }
}
