package io.starling.security.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.CircuitBreakerSettings;
import io.starling.router.port.Compatibility;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.HistorySettings.ZoneReplication;
import io.starling.router.port.RealmSettings.Disclosure;
import io.starling.router.port.RoutingSettings;
import io.starling.router.port.RoutingSettings.UriStrictness;
import io.starling.router.port.TrustLevels;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutingDocumentTest {

  private static RoutingSettings stored(RoutingSettings settings) {
    byte[] bytes = Dicts.write(SerializerFormat.CBOR, RoutingDocument.write(settings));
    return RoutingDocument.read(Dicts.read(SerializerFormat.CBOR, bytes));
  }

  @Test
  void whatIsUsualTakesNoRoom() {
    assertThat(RoutingDocument.write(RoutingSettings.LENIENT)).isEmpty();
    assertThat(stored(RoutingSettings.LENIENT)).isEqualTo(RoutingSettings.LENIENT);
    assertThat(stored(RoutingSettings.STRICT)).isEqualTo(RoutingSettings.STRICT);
  }

  @Test
  void allSettingsComeBack() {
    RoutingSettings all =
        new RoutingSettings(
            Conformance.STRICT,
            Conformance.LENIENT,
            Conformance.STRICT,
            UriStrictness.STRICT,
            Disclosure.ALWAYS,
            List.of("_trace", "x_tenant"),
            Duration.ofSeconds(90),
            new TrustLevels(Map.of("ann", 3), Map.of("staff", 1)),
            List.of(
                new HistorySettings(
                    MatchPolicy.PREFIX, Uri.of("com.shop."), 100, 1 << 20, Duration.ofDays(2))),
            /* deduplicateByTransactionHash= */ true,
            List.of(
                new CircuitBreakerSettings(
                    MatchPolicy.PREFIX,
                    Uri.of("com.slow."),
                    3,
                    Duration.ofSeconds(7),
                    Duration.ofMillis(250))));

    assertThat(stored(all)).isEqualTo(all);
  }

  @ParameterizedTest
  @CsvSource({"ASYNC, 3, accept", "STRICT, 10000, refuse"})
  void nestedZoneSettingsOverrideThoseNextToThem(
      ZoneReplication zones, int outerCopies, String outerMissing) {
    HistorySettings history =
        new HistorySettings(
            MatchPolicy.EXACT,
            Uri.of("com.shop.orders"),
            0,
            0,
            Duration.ZERO,
            /* durable= */ true,
            2,
            MissingCopies.ACCEPT,
            Full.DROP_OLDEST,
            zones);
    Map<String, Object> form = RoutingDocument.history(history);
    assertThat(form).containsEntry("copies", 2).doesNotContainKey("zoned");
    assertThat(RoutingDocument.history(form)).isEqualTo(history);

    Map<String, Object> nested = new HashMap<>(form);
    Map<String, Object> zoned = new HashMap<>();
    zoned.put("copies", nested.put("copies", outerCopies));
    zoned.put("copies_missing", nested.put("copies_missing", outerMissing));
    zoned.put("zone_replication", nested.remove("zone_replication"));
    nested.put("zoned", zoned);

    assertThat(RoutingDocument.history(nested)).isEqualTo(history);
    assertThat(DisguisedValues.plainHistory(nested)).isEqualTo(form);
  }

  @Test
  void whatANewerVersionWroteIsNotGuessed() {
    assertThatThrownBy(() -> RoutingDocument.read(Map.of("conformance", "perhaps")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void bondyIsAlsoReadFromAMarkAmongTheRelayedAttributes() {
    RoutingSettings bondy = RoutingSettings.LENIENT.withCompatibility(Compatibility.BONDY);
    Map<String, Object> marked = Map.of("relay_custom_attributes", List.of("compatibility=bondy"));

    assertThat(RoutingDocument.write(bondy))
        .isEqualTo(Map.of("compatibility", "bondy"))
        .isEqualTo(DisguisedValues.plainRouting(marked));
    assertThat(RoutingDocument.read(marked)).isEqualTo(bondy);
    assertThat(RoutingDocument.read(RoutingDocument.write(bondy))).isEqualTo(bondy);
  }
}
