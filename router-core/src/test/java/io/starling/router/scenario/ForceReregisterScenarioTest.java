package io.starling.router.scenario;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The REGISTER option {@code force_reregister}. */
class ForceReregisterScenarioTest extends ScenarioTest {

  @BeforeEach
  void register() {
    scenario().authorizer().setOpen(true);
    play(
        """
        A joins lenient
        B joins lenient
        C joins lenient
        A -> [64, 1, {'force_reregister': true}, 'com.work']
        A <- [65, 1, $old]
        """);
  }

  @Test
  void theNewCalleeReplacesTheOldOneWhichStillAnswersItsRunningCall() {
    play(
        """
        C -> [48, 1, {}, 'com.work']
        A <- [68, 1, $old, {}]
        B -> [64, 1, {'force_reregister': true}, 'com.work']
        B <- [65, 1, $new]
        A <- [67, 0, {'registration': $old, 'reason': *}]
        A -> [70, 1, {}, ['old']]
        C <- [50, 1, {}, ['old']]
        C -> [48, 2, {}, 'com.work']
        B <- [68, 1, $new, {}]
        B -> [70, 1, {}, ['new']]
        C <- [50, 2, {}, ['new']]
        B -> [66, 2, $new]
        B <- [67, 2]
        C -> [48, 3, {}, 'com.work']
        C <- [8, 48, 3, {}, 'wamp.error.no_such_procedure', ...]
        """);
  }

  @Test
  void aCalleeThatReplacesItsOwnRegistrationStaysReachable() {
    play(
        """
        A -> [64, 2, {'force_reregister': true}, 'com.work']
        A <- [65, 2, $new]
        A <- [67, 0, {'registration': $old, 'reason': *}]
        B -> [48, 1, {}, 'com.work']
        A <- [68, 1, $new, {}]
        A -> [70, 1, {}]
        B <- [50, 1, {}]
        """);
  }

  @Test
  void withoutThePermissionTheOptionIsIgnored() {
    scenario().authorizer().setOpen(false);
    play(
        """
        B -> [64, 1, {'force_reregister': true}, 'com.work']
        B <- [8, 64, 1, {}, 'wamp.error.procedure_already_exists', ...]
        B -> [64, 2, {'force_reregister': true}, 'com.other']
        B <- [65, 2, *]
        """);
  }
}
