package io.starling.openid;

import io.starling.cli.AdminOptions;
import io.starling.cli.DocumentCommand;
import io.starling.cli.Documents;
import io.starling.cli.GeneratedId;
import io.starling.cli.PageOptions;
import io.starling.cli.Terminal;
import io.starling.documents.DocumentText;
import io.starling.openid.provider.BondyProviders;
import io.starling.openid.provider.ProviderKind;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling openid}. */
@Command(name = "openid", description = "Manages OpenID providers and browser logins.")
final class OpenIdCommand extends DocumentCommand {

  OpenIdCommand(Terminal terminal) {
    super(terminal, new ProviderKind());
  }

  @Command(name = "logins", description = "Lists a realm's browser logins.")
  int logins(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    return admin.list(
        "openid.login.list",
        List.of(realm),
        page.kwargs(),
        "id",
        "id",
        "name",
        "authid",
        "provider",
        "groups",
        "expires_at");
  }

  @Command(
      name = "logout",
      description = "Ends browser logins, and closes their sessions on all nodes.")
  int logout(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(
              paramLabel = "LOGIN",
              description = "The id of one login, or an authid to end all of that user's logins.")
          String login) {
    return admin.run("openid.login.revoke", List.of(realm, GeneratedId.BROWSER_LOGIN.of(login)));
  }

  @Command(
      name = "logout-all",
      description = "Ends all browser logins of a realm, and prints their number.")
  int logoutAll(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String realm) {
    return admin.run("openid.login.revoke_all", List.of(realm));
  }

  @Command(
      name = "import",
      description = "Prints the providers in a Bondy realm file as documents. Needs no node.")
  int importFromBondy(
      @Parameters(paramLabel = "FILE", description = "The Bondy realm file.") Path file) {
    try {
      BondyProviders converted = BondyProviders.of(DocumentText.read(Documents.read(file)));
      terminal().print(Documents.yaml(converted.documents()).stripTrailing());
      converted.notes().forEach(note -> terminal().complain("starling: " + note));
      return 0;
    } catch (IllegalArgumentException invalid) {
      terminal().complain("starling: " + file + ": " + invalid.getMessage());
      return 1;
    }
  }
}
