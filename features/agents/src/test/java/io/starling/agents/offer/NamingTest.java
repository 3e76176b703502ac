package io.starling.agents.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What agents know procedures and topics by. */
class NamingTest {

  private static final Names NOTHING_CHOSEN = names(Map.of());

  private static Names names(Map<Uri, Map<String, Object>> procedures) {
    return Names.of(Uri.of("com.shop"), procedures, Map.of());
  }

  private static Offer offer(String uri, Map<String, ?> document) {
    return new Offer(Uri.of(uri), document, false);
  }

  private static Offer named(String uri, String name) {
    return offer(uri, Map.of("name", name));
  }

  private static Offer resource(String procedure, String uri) {
    return offer(procedure, Map.of("kind", "resource", "uri", uri));
  }

  private static Offer topic(String uri) {
    return new Offer(Uri.of(uri), Map.of("kind", "resource"), true);
  }

  /** What agents know offers by that are there together. */
  private static List<String> known(Names names, Offer... offers) {
    Naming naming = new Naming(names, List.of(offers));
    return Arrays.stream(offers).map(naming::of).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "com.shop.find, com_shop_find",
    "com.shop.find_orders, com_shop_find_orders",
    "com.shop.find-orders, com_shop_find-orders",
    "greet, greet",
    "com.shop.año, com_shop_a_o",
    "com.shop.find.what.has.a.very.long.name.and.so.cannot.be.told.as.it.is, "
        + "com_shop_find_what_has_a_very_long_name_and_so_cannot_b_[0-9a-f]{8}"
  })
  void aNameIsMadeOfTheUri(String uri, String name) {
    assertThat(known(NOTHING_CHOSEN, offer(uri, Map.of())))
        .singleElement()
        .asString()
        .matches(name)
        .hasSizeLessThan(65);
  }

  @Test
  void ofTwoUrisThatMakeOneNameTheOneWithoutUnderscoreHasIt() {
    Offer plain = offer("com.shop.find.orders", Map.of());
    Offer other = offer("com.shop.find_orders", Map.of());

    for (List<String> known :
        List.of(
            known(NOTHING_CHOSEN, plain, other), known(NOTHING_CHOSEN, other, plain).reversed())) {
      assertThat(known.getFirst()).isEqualTo("com_shop_find_orders");
      assertThat(known.getLast()).matches("com_shop_find_orders_[0-9a-f]{8}");
    }
  }

  @ParameterizedTest
  @CsvSource({"ask", "find_orders", "com_svc_search", "com_svc_find"})
  void aServiceChoosesItsNames(String name) {
    assertThat(known(NOTHING_CHOSEN, named("com.svc.find", name))).containsExactly(name);
  }

  /** Whether that of the other one is there or not. */
  @ParameterizedTest
  @CsvSource({"com_shop_find_orders", "com_svcs", "com_find"})
  void noServiceChoosesANameThatIsMadeOfTheUriOfAnother(String name) {
    assertThat(known(NOTHING_CHOSEN, named("com.svc.find", name)))
        .singleElement()
        .asString()
        .matches(name + "___[0-9a-z]{16}");
    assertThat(known(NOTHING_CHOSEN, named("io.svc.find", name)))
        .singleElement()
        .asString()
        .startsWith(name + "___");
  }

  @Test
  void aNameThatIsMadeOfAUriIsTakenWhateverItBeginsWith() {
    assertThat(known(NOTHING_CHOSEN, named("com.svc.find", "ask"), offer("ask", Map.of())))
        .last()
        .isEqualTo("ask");
  }

  @Test
  void nobodyHasANameThatSeveralHaveChosen() {
    assertThat(known(NOTHING_CHOSEN, named("com.svc.find", "ask"), named("com.shop.find", "ask")))
        .doesNotHaveDuplicates()
        .allSatisfy(name -> assertThat(name).matches("ask___[0-9a-z]{16}"));
  }

  @Test
  void ofWhatAnAdministratorChoosesTwiceTheFirstInTheAlphabetHasIt() {
    Names names =
        names(
            Map.of(
                Uri.of("com.shop.b"), Map.of("name", "ask"),
                Uri.of("com.shop.a"), Map.of("name", "ask")));

    List<String> known = known(names, named("com.shop.b", "ask"), named("com.shop.a", "ask"));

    assertThat(known.getFirst()).startsWith("ask___");
    assertThat(known.getLast()).isEqualTo("ask");
  }

  @Test
  void whatAnAdministratorChoosesIsUsedAsItIs() {
    Map<String, Object> written = Map.of("name", "com_svc_ask");
    Names names = names(Map.of(Uri.of("com.shop.ask"), written));

    List<String> known =
        known(
            names,
            offer("com.shop.ask", written),
            named("com.svc.find", "com_svc_ask"),
            offer("com.svc.ask", Map.of()));

    assertThat(known).first().isEqualTo("com_svc_ask");
    assertThat(known).doesNotHaveDuplicates();
  }

  @Test
  void theUriOfAResourceIsThatOfOneProcedure() {
    assertThat(known(NOTHING_CHOSEN, resource("com.svc.get", "shop://{id}")))
        .containsExactly("shop://{id}");
    assertThat(
            known(
                NOTHING_CHOSEN,
                resource("com.svc.get", "shop://{id}"),
                resource("com.shop.get", "shop://{id}")))
        .containsExactly("shop://{id}#com.svc.get", "shop://{id}#com.shop.get");
    assertThat(
            known(
                NOTHING_CHOSEN,
                topic("com.shop.news"),
                offer("com.shop.news", Map.of("kind", "resource")),
                resource("com.svc.get", "wamp://com.shop/com.shop.news")))
        .containsExactly(
            "wamp://com.shop/com.shop.news",
            "wamp://com.shop/#com.shop.news",
            "wamp://com.shop/com.shop.news#com.svc.get");
  }

  @Test
  void whatTheTemplatesOfSeveralServicesWouldTakeIsNobodys() {
    Offer shop = resource("com.shop.get", "shop://orders/{id}");
    Offer own = resource("com.shop.list", "shop://orders/all");
    Offer service = resource("com.svc.get", "shop://{what}/{id}");

    Catalog alone = new Catalog(new Catalog.Offered(List.of(shop, own), NOTHING_CHOSEN));
    assertThat(Resources.find(alone, "shop://orders/7")).isNotNull();
    assertThat(Resources.find(alone, "shop://orders/all"))
        .isEqualTo(new Resources.Found(own, Map.of()));

    Catalog both = new Catalog(new Catalog.Offered(List.of(shop, own, service), NOTHING_CHOSEN));
    assertThat(Resources.find(both, "shop://orders/7")).isNull();
    assertThat(Resources.find(both, "shop://orders/all")).isNull();
    assertThat(Resources.find(both, "shop://items/7"))
        .isEqualTo(new Resources.Found(service, Map.of("what", "items", "id", "7")));
    assertThat(Resources.find(both, "shop://orders/7#com.shop.get"))
        .isEqualTo(new Resources.Found(shop, Map.of("id", "7")));

    Names chosen =
        names(
            Map.of(
                Uri.of("com.shop.get"), Map.of("kind", "resource", "uri", "shop://orders/{id}")));
    Catalog decided = new Catalog(new Catalog.Offered(List.of(shop, own, service), chosen));
    assertThat(Resources.find(decided, "shop://orders/7"))
        .isEqualTo(new Resources.Found(shop, Map.of("id", "7")));
  }
}
