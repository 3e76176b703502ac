package io.starling.router.scenario;

import io.starling.router.port.Compatibility;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RealmSettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Routing in a realm with {@code compatibility: crossbar}. */
class CrossbarScenarioTest extends ScenarioTest {

  @BeforeEach
  void addRealm() {
    Uri uri = Uri.of("crossbar");
    HistorySettings history =
        new HistorySettings(
            MatchPolicy.EXACT, Uri.of("com.log"), 100, 1 << 20, Duration.ofHours(1));
    scenario()
        .put(
            new RealmSettings(
                    uri,
                    RealmSettings.lenient(uri).routing().withCompatibility(Compatibility.CROSSBAR))
                .withHistories(List.of(history)));
  }

  @Test
  void aCalleeCannotAskWhoCalls() {
    play(
        """
        A joins crossbar
        C joins crossbar as ca/staff
        A -> [64, 1, {'disclose_caller': true}, 'com.curious']
        A <- [65, 1, $curious]
        C -> [48, 1, {}, 'com.curious']
        A <- [68, 1, $curious, {}]
        C -> [48, 2, {'disclose_me': true}, 'com.curious']
        A <- [68, 2, $curious, {'caller': $C, 'caller_authid': 'ca', 'caller_authrole': 'staff'}]
        """);
  }

  @Test
  void aLimitAloneSelectsTheNewestEvents() {
    play(
        """
        A joins crossbar
        A -> [16, 1, {}, 'com.log', [1]]
        after 1 ms
        A -> [16, 2, {}, 'com.log', [2]]
        A -> [48, 3, {}, 'wamp.subscription.lookup', ['com.log']]
        A <- [50, 3, {}, [$log]]
        A -> [48, 4, {}, 'wamp.subscription.get_events', [$log]]
        A <- [50, 4, {}, [[{'args': [2], ...}, {'args': [1], ...}]]]
        A -> [48, 5, {}, 'wamp.subscription.get_events', [$log], {'limit': 1}]
        A <- [50, 5, {}, [[{'args': [2], ...}]]]
        A -> [48, 6, {}, 'wamp.subscription.get_events', [$log], {'limit': 1, 'reverse': false}]
        A <- [50, 6, {}, [[{'args': [1], ...}]]]
        """);
  }
}
