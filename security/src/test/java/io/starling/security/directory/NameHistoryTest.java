package io.starling.security.directory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameHistoryTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the holder,                           20,  0, 20, CURRENT, CURRENT",
    "a dynamic identity after a deletion,   0, 20,  0, CURRENT, CURRENT",
    "a recorded deletion,                  40, 30, 40, DELETED, DELETED",
    "a newer holder,                       40,  0, 40, DELETED, POSSIBLY_DELETED",
    "a duplicate,                          10,  0, 20, MERGED,  AWAITED",
    "a duplicate of a user edited since,   10,  5, 90, MERGED,  AWAITED",
    "a successor that this store lacks,    10,  0, 15, AWAITED, AWAITED",
    "a holder edited during its deletion,  10, 15, 20, OVERRULED, AWAITED",
    "a holder from the configuration,       0,  0, 90, OVERRULED, AWAITED"
  })
  void findsTheStatusOfAUserCreatedAt20(
      String situation,
      long created,
      long deleted,
      long written,
      UserStatus withAllChanges,
      UserStatus withoutThem) {
    NameHistory history = new NameHistory(created, deleted, written);

    assertThat(history.statusOf(20, true)).as(situation).isEqualTo(withAllChanges);
    assertThat(history.statusOf(20, false)).as(situation).isEqualTo(withoutThem);
  }
}
