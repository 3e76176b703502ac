package io.starling.kit.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges of a file of 100 octets. */
class FileRangeTest {

  @ParameterizedTest
  @CsvSource({
    "bytes=0-0, 0, 1",
    "bytes=10-19, 10, 10",
    "bytes=90-, 90, 10",
    "bytes=90-1000, 90, 10",
    "bytes=-10, 90, 10",
    "bytes=-1000, 0, 100"
  })
  void aRangeIsCutToTheFile(String header, long from, long length) {
    assertThat(FileRange.of(header, 100)).isEqualTo(new FileRange(from, length));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "bytes=-",
        "bytes=9-3",
        "bytes=0-1,5-6",
        "lines=1-2",
        "bytes=a-b",
        "bytes= 1-2"
      })
  void whatIsNoSingleRangeMeansTheWholeFile(String header) {
    assertThat(FileRange.of(header, 100)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bytes=100-", "bytes=100-200", "bytes=-0"})
  void aRangeBehindTheEndIsRefused(String header) {
    assertThatThrownBy(() -> FileRange.of(header, 100))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void nothingIsInAnEmptyFile() {
    assertThat(FileRange.of(null, 0)).isNull();
    assertThatThrownBy(() -> FileRange.of("bytes=-5", 0))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
