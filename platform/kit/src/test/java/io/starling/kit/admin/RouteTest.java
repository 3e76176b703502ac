package io.starling.kit.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.kit.endpoint.ApiError;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouteTest {

  private static final Route USER =
      route(
          AdminProcedure.ofRealm("user.get", call -> null, Argument.text("name"))
              .at("GET /realms/{realm}/users/{name}"));

  private static Route route(AdminProcedure procedure) {
    return new Route(procedure.paths().getFirst(), procedure);
  }

  @Test
  void aSegmentThatIsEmptyIsNoName() {
    assertThat(USER.match(List.of("realms", "com.shop", "users", ""))).isNull();
    assertThat(USER.match(List.of("realms", "com.shop", "users", "ann/bob")))
        .isEqualTo(Map.of("realm", "com.shop", "name", "ann/bob"));
  }

  @Test
  void whatIsNoNumberIsToldByItsName() {
    assertThatThrownBy(() -> QueryValues.read(Argument.number("id"), "me"))
        .isInstanceOfSatisfying(ApiError.class, error -> assertThat(error.status()).isEqualTo(400))
        .hasMessageContaining("id: expected an integer, found 'me'");
  }
}
