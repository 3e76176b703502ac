package io.starling.cli.identity;

import io.starling.cli.AdminOptions;
import io.starling.cli.GeneratedId;
import io.starling.cli.PageOptions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling key}. */
@Command(name = "key", description = "Lists, rotates and revokes a realm's ticket signing keys.")
public final class KeyCommand {
  private static final String REALM = "REALM";
  private static final String[] COLUMNS = {"id", "algorithm", "created_at", "retired_at"};

  @Command(
      name = "list",
      description = "Lists a realm's signing keys. Use --json for full details.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = REALM) String realm) {
    return admin.run("key.list", List.of(realm), page.onePage(), COLUMNS);
  }

  @Command(
      name = "rotate",
      description = "Starts signing with a new key. Existing tickets stay valid until they expire.")
  int rotate(@Mixin AdminOptions admin, @Parameters(paramLabel = REALM) String realm) {
    return admin.run("key.rotate", List.of(realm));
  }

  @Command(name = "revoke", description = "Revokes a key and all tickets that it signed.")
  int revoke(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "ID", description = "The id of the key.") String id) {
    return admin.run("key.revoke", List.of(realm, GeneratedId.SIGNING_KEY.of(id)));
  }

  @Command(
      name = "jwks",
      description = "Prints the public keys for verifying tickets, as a JSON Web Key Set.")
  int jwks(@Mixin AdminOptions admin, @Parameters(paramLabel = REALM) String realm) {
    return admin.run("key.jwks", List.of(realm));
  }
}
