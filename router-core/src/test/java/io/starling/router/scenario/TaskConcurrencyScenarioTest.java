package io.starling.router.scenario;

import org.junit.jupiter.api.Test;

/** The client scenarios cover the limit's effect on a task. */
class TaskConcurrencyScenarioTest extends ScenarioTest {

  @Test
  void theLimitMustBePositiveAndRefusesNoOrdinaryCall() {
    play(
        """
        A joins
        B joins
        B -> [64, 1, {'x_task_concurrency': 0}, 'com.mail']
        B <- [8, 64, 1, {}, 'wamp.error.invalid_argument', ...]
        B -> [64, 2, {'x_task_concurrency': 'one'}, 'com.mail']
        B <- [8, 64, 2, {}, 'wamp.error.invalid_argument', ...]
        B -> [64, 3, {'x_task_concurrency': 1}, 'com.mail']
        B <- [65, 3, $mail]
        A -> [48, 1, {}, 'com.mail']
        B <- [68, 1, $mail, {}]
        A -> [48, 2, {}, 'com.mail']
        B <- [68, 2, $mail, {}]
        """);
  }
}
