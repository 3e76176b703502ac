package io.starling.router.scenario;

import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmSettings;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Options count towards {@code payload_size}. */
class OptionSizeScenarioTest extends ScenarioTest {

  @BeforeEach
  void limitPayloads() {
    Quotas quotas = Quotas.of(Map.of(Quota.PAYLOAD_SIZE, 1024L));
    scenario().put(RealmSettings.strict(Uri.of("realm1")).withQuotas(quotas));
  }

  @Test
  void largeOptionsAreRefused() {
    play(
        """
        A joins
        A -> [16, 1, {'acknowledge': true, 'x_via': [LARGE]}, 'com.x']
        A <- [8, 16, 1, {}, 'wamp.error.payload_size_exceeded', ...]
        A -> [16, 2, {'acknowledge': true, 'x_via': [EMPTIES]}, 'com.x']
        A <- [8, 16, 2, {}, 'wamp.error.payload_size_exceeded', ...]
        A -> [16, 3, {'acknowledge': true, 'exclude_authid': [LARGE]}, 'com.x']
        A <- [8, 16, 3, {}, 'wamp.error.payload_size_exceeded', ...]
        A -> [48, 4, {'x_via': [LARGE]}, 'com.p']
        A <- [8, 48, 4, {}, 'wamp.error.payload_size_exceeded', ...]
        A -> [32, 5, {'x_own': LARGE}, 'com.x']
        A <- [8, 32, 5, {}, 'wamp.error.payload_size_exceeded', ...]
        """
            .replace("LARGE", "'" + "x".repeat(3_000) + "'")
            .replace("EMPTIES", "{}, ".repeat(3_000) + "{}"));
  }

  @Test
  void ordinaryOptionsLeaveTheWholeLimitToThePayload() {
    play(
        """
        A joins
        A -> [16, 1, {'acknowledge': true, 'x_via': [7, 8], 'x_id': 'order 4711'}, 'com.x', [FULL]]
        A <- [17, 1, *]
        """
            .replace("FULL", "'" + "x".repeat(1_020) + "'"));
  }
}
