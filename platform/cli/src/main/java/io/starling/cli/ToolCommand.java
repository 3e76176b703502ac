package io.starling.cli;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling tool}. */
@Command(
    name = "tool",
    description = "Manages the descriptions of procedures and topics that AI agents see.")
final class ToolCommand {

  @Command(name = "load", description = "Loads descriptions of procedures and topics.")
  int load(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(paramLabel = "FILE") Path file) {
    return admin.run("tool.load", List.of(realm, Documents.read(file)));
  }

  @Command(
      name = "list",
      description = "Lists the loaded descriptions. Use --json for full details.")
  int list(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String realm) {
    return admin.run("tool.list", List.of(realm), "procedure", "topic", "kind", "title");
  }

  @Command(name = "delete", description = "Deletes the loaded description of a procedure or topic.")
  int delete(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(paramLabel = "URI") String uri) {
    return admin.run("tool.delete", List.of(realm, uri));
  }
}
