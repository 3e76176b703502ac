package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.GeneratedId;
import io.starling.cli.PageOptions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling registration}. */
@Command(name = "registration", description = "Lists the registrations of a realm.")
public final class RegistrationCommand {

  @Command(name = "list", description = "Lists the registrations of a realm.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    return admin.list(
        "registration.list",
        List.of(realm),
        page.idKwargs(),
        "id",
        "uri",
        "match",
        "invoke",
        "callees",
        "id",
        "created");
  }

  @Command(name = "callees", description = "Lists a registration's callees.")
  int callees(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(paramLabel = "REGISTRATION", description = "The id of the registration.")
          long registration) {
    return admin.run(
        "registration.callee.list",
        List.of(realm, GeneratedId.REGISTRATION.of(registration)),
        page.onePageOfIds());
  }
}
