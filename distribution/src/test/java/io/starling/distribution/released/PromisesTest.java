package io.starling.distribution.released;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PromisesTest {
  private static final String RELEASED =
      """
      starling backup restore
        ! argument 1
        --realm VALUE
      starling version
      """;

  @Test
  void textIsReadAsItWasWritten() {
    assertThat(Promises.parse(RELEASED).text()).isEqualTo(RELEASED);
  }

  @Test
  void whatIsTheSameOrMoreIsKept() {
    assertThat(brokenBy(RELEASED)).isEmpty();
    assertThat(
            brokenBy(
                """
                starling backup restore
                  --force
                  --realm VALUE
                  argument 1
                starling cluster forget
                  ! argument 1
                starling version
                """))
        .isEmpty();
  }

  @Test
  void whatIsGoneOrNewlyAskedBreaksAPromise() {
    assertThat(brokenBy("starling version\n")).containsExactly("gone: starling backup restore");
    assertThat(
            brokenBy(
                """
                starling backup restore
                  ! argument 1
                  ! argument 2
                  --realm
                starling version
                """))
        .containsExactly(
            "starling backup restore: gone: --realm VALUE",
            "starling backup restore: newly asked: ! argument 2");
  }

  @Test
  void aRequiredKeyCanGetADefaultButNotAnotherType() {
    Promises released = Promises.parse("a\n  ! key: text");

    assertThat(released.brokenBy(Promises.parse("a\n  key: text, default b"))).isEmpty();
    assertThat(released.brokenBy(Promises.parse("a\n  key: path, default b"))).hasSize(1);
  }

  private static Iterable<String> brokenBy(String now) {
    return Promises.parse(RELEASED).brokenBy(Promises.parse(now));
  }
}
