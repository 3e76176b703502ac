package io.starling.security.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class RefusedLoginsTest {

  private final RefusedLogins refused = new RefusedLogins(2, InstantSource.system());

  private void refuse(String authid) {
    refused.add(new RefusedLogins.Kind("com.shop", authid, null, "ticket", Refusal.DENIED, "no"));
  }

  @Test
  void whoComesAgainAndAgainHasNobodyForgotten() {
    refuse("ann");
    for (int i = 0; i < 1_000; i++) {
      refuse("bob");
    }

    assertThat(refused.views())
        .map(view -> view.get("authid") + " " + view.get("number"))
        .containsExactly("bob 1000", "ann 1");
  }

  @Test
  void whoHasNotComeForLongestIsForgotten() {
    refuse("ann");
    refuse("bob");
    refuse("ann");
    refuse("eve");

    assertThat(refused.views()).map(view -> view.get("authid")).containsExactly("eve", "ann");
  }
}
