package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An error has a list index only where its reader needs one to find the item. */
class ErrorPathsTest extends AdminProceduresFixture {

  @Test
  void anItemThatTheMessageQuotesHasNoIndex() {
    Map<String, Object> grant =
        Map.of("permissions", "wamp.call", "roles", List.of("ada", "nobody"), "uri", "com.a");

    assertThat(admin("grant.create", grant)).asString().contains("roles: ", "nobody");
    assertThat(admin("user.add", Map.of("username", "bob", "groups", List.of("none"))))
        .asString()
        .contains("groups: ");
    assertThat(master("realm.update", SHOP, Map.of("authmethods", List.of("ticket", "magic"))))
        .asString()
        .contains("authmethods: ");
  }

  @Test
  void otherItemsKeepTheirIndex() {
    List<Object> resources = List.of(Map.of("uri", "com.a"), Map.of("match", "exact"));
    Map<String, Object> grant =
        Map.of("permissions", "wamp.call", "roles", "ada", "resources", resources);

    assertThat(admin("grant.create", grant)).asString().contains("resources[1]");
  }

  @Test
  void anAppliedFileKeepsTheIndexByWhichItsLineIsFound() {
    assertThat(master("realm.apply", Map.of("uri", SHOP, "authmethods", List.of("magic"))))
        .asString()
        .contains("authmethods[0]: ");
  }
}
