package io.starling.router.quota;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the node remembers of users and addresses without sessions. */
class PartiesTest {

  private static final long SECOND = 1_000_000_000;

  @Test
  void anAddressThatReconnectsHasOneTimerAndIsForgottenOnceItOwesNothing() {
    Parties parties = new Parties();
    Party party = parties.enter("192.0.2.1", 0);
    party.messages.charge(Rate.of(1, SECOND), 0, SECOND);

    assertThat(parties.leave(party, 0)).isEqualTo(SECOND);
    assertThat(parties.leave(parties.enter("192.0.2.1", 1), 1)).isZero();
    assertThat(parties.size()).isOne();
    assertThat(parties.forget(party, SECOND)).isZero();
    assertThat(parties.size()).isZero();
  }
}
