package io.starling.wamp.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiversTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # excluded    | authrole       | receives
          billing       | billing        | false
          billing       | billing,staff  | false
          staff         | billing,staff  | false
          billing,staff | billing,staff  | false
          billing       | billing2,staff | true
          billing,staff | staff          | true
          a,b           | a,b,c          | true
          a             | a%2Cb          | true
          a,b           | a%2Cb          | false
          a,b           | a%2Cb,c        | false
          """)
  void anExcludedRoleExcludesItsMembersWhateverTheirOtherRoles(
      String excluded, String authrole, boolean receives) {
    Receivers receivers = new Receivers(null, null, Set.of(excluded), null, null, null);

    assertThat(receivers.include(1, "ann", authrole)).isEqualTo(receives);
  }
}
