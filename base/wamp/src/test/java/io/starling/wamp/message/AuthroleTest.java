package io.starling.wamp.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthroleTest {

  @ParameterizedTest
  @ValueSource(strings = {"a", "a,b", ",", "a%2Cb", "%25", "%252C", "%2525", "%,", "%2,", "%%2C"})
  void everyNameStaysOneRole(String role) {
    String authrole = Authrole.of(List.of("z", role));

    assertThat(authrole.split(",", -1)).hasSize(2);
    assertThat(Authrole.split(authrole)).containsExactly(role, "z");
    assertThat(Authrole.listsAny(authrole, Set.of(role))).isTrue();
    assertThat(Authrole.isOneOf(Authrole.of(role), Set.of(role))).isTrue();
  }

  @Test
  void otherNamesAreUnchanged() {
    assertThat(Authrole.of(Set.of("staff", "top 10%", "50%off"))).isEqualTo("50%off,staff,top 10%");
  }

  @Test
  void aLongListMatchesLikeAShortOne() {
    Set<String> roles = IntStream.range(0, 20).mapToObj(i -> "g" + i).collect(Collectors.toSet());

    assertThat(Authrole.listsAny("a,g7", roles)).isTrue();
    assertThat(Authrole.listsAny("a,g77", roles)).isFalse();
  }
}
