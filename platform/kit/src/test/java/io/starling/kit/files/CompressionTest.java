package io.starling.kit.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompressionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gzip, deflate, br    | a.js   | 1024    | true
          br,GZIP ; Q=0.001    | a.svg  | 1024    | true
          *                    | a.wasm | 8388608 | true
          gzip, *;q=0          | a.json | 1024    | true
          gzip;q=0             | a.js   | 1024    | false
          *, gzip;q=0.000      | a.js   | 1024    | false
          gzip;q=0.5, identity | a.js   | 1024    | false
          gzip;q=NaN           | a.js   | 1024    | false
          notgzip,,;           | a.js   | 1024    | false
          ''                   | a.js   | 1024    | false
          gzip                 | a.png  | 1024    | false
          gzip                 | a.js   | 1023    | false
          gzip                 | a.js   | 8388609 | false
          """)
  void followsWeightsTypeAndSize(String accepted, String name, long size, boolean expected) {
    var request = new DefaultHttpHeaders().set("Accept-Encoding", accepted);
    var response = new DefaultHttpHeaders().set("Content-Type", MediaTypes.of(name));

    assertThat(Compression.negotiate(request, response, size)).isEqualTo(expected);
  }
}
