package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Compatibility;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.security.document.RoutingDocument;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmDefinition;
import io.starling.store.Key;
import io.starling.store.Transaction;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The plain form of a disguised value is not an edit, so it overrules no concurrent change. */
class DisguisedEntriesTest extends TwoNodesFixture {

  @Test
  void aNewAliasKeepsAConcurrentChangeOfAnUnsaltedSecret() {
    List<PasswordRecord> first = List.of(PasswordRecord.Cra.unsalted("first"));
    List<PasswordRecord> second = List.of(PasswordRecord.Cra.unsalted("second"));
    addShop(withAliases("ann").withPasswords(first));
    Map<String, Object> withKey =
        Map.of("protocol", "cra", "data", Map.of("salt", "unused", "secret", "first"));
    store(EntryForms.userKey(SHOP, "ann"), UserFields.PASSWORD, UserFields.FORMS, List.of(withKey));

    there.durable.run(draft -> draft.putUser(SHOP, withAliases("ann").withPasswords(second)));
    here.durable.run(draft -> draft.putUser(SHOP, withAliases("ann", "a").withPasswords(first)));
    exchange();

    assertThat(here.user("ann")).isEqualTo(withAliases("ann", "a").withPasswords(second));
  }

  @Test
  void aNewTimeoutKeepsAConcurrentEndOfBondysBehavior() {
    addShop();
    store(
        EntryForms.key(RealmDefinition.of(SHOP)),
        EntryForms.ROUTING,
        "relay_custom_attributes",
        List.of("compatibility=bondy"));
    assertThat(here.shop().definition().routing().routing().compatibility())
        .isEqualTo(Compatibility.BONDY);

    route(there, Map.of());
    route(here, Map.of("compatibility", "bondy", "call_timeout_maximum", 5_000));
    exchange();

    assertThat(here.shop().definition().routing().routing())
        .isEqualTo(RoutingDocument.read(Map.of("call_timeout_maximum", 5_000)));
  }

  private static void route(Node node, Map<String, Object> form) {
    RoutingSettings routing = RoutingDocument.read(form);
    node.durable.run(
        draft ->
            draft.define(RealmDefinition.of(SHOP).withRouting(new RealmSettings(SHOP, routing))));
  }

  private void store(Key key, String field, String name, Object value) {
    byte[] before = Objects.requireNonNull(here.store.get(key)).value(field);
    Map<String, Object> form = EntryForms.read(Objects.requireNonNull(before));
    form.put(name, value);
    byte[] after = Dicts.write(SerializerFormat.CBOR, form);
    here.store.commit(new Transaction().put(key, field, after)).join();
    exchange();
  }
}
