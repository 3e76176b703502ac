package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.GeneratedId;
import io.starling.cli.PageOptions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling subscription}. */
@Command(name = "subscription", description = "Lists the subscriptions of a realm.")
public final class SubscriptionCommand {

  @Command(name = "list", description = "Lists the subscriptions of a realm.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    return admin.list(
        "subscription.list",
        List.of(realm),
        page.idKwargs(),
        "id",
        "uri",
        "match",
        "subscribers",
        "id",
        "created");
  }

  @Command(name = "subscribers", description = "Lists a subscription's subscribers.")
  int subscribers(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(paramLabel = "SUBSCRIPTION", description = "The id of the subscription.")
          long subscription) {
    return admin.run(
        "subscription.subscriber.list",
        List.of(realm, GeneratedId.SUBSCRIPTION.of(subscription)),
        page.onePageOfIds());
  }
}
