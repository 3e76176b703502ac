package io.starling.kit.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentCodingsTest {

  private static final String TEXT = "more ".repeat(20_000);

  private interface Packing {
    OutputStream of(OutputStream out) throws IOException;
  }

  private static byte[] packed(Packing packing) throws IOException {
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    try (OutputStream out = packing.of(octets)) {
      out.write(TEXT.getBytes(UTF_8));
    }
    return octets.toByteArray();
  }

  private static String unpacked(byte[] octets, String coding) {
    return new String(ContentCodings.unpacked(octets, coding, TEXT.length(), _ -> {}), UTF_8);
  }

  @Test
  void whatIsPackedIsReadAsItWas() throws IOException {
    assertThat(unpacked(packed(GZIPOutputStream::new), "gzip")).isEqualTo(TEXT);
    assertThat(unpacked(packed(GZIPOutputStream::new), " X-Gzip")).isEqualTo(TEXT);
    assertThat(unpacked(packed(DeflaterOutputStream::new), "deflate")).isEqualTo(TEXT);
    assertThat(unpacked(TEXT.getBytes(UTF_8), "identity")).isEqualTo(TEXT);
    assertThat(unpacked(TEXT.getBytes(UTF_8), "")).isEqualTo(TEXT);
  }

  @Test
  void deflateWithoutTheFrameOfZlibIsUnderstood() throws IOException {
    byte[] bare = packed(out -> new DeflaterOutputStream(out, new Deflater(9, true)));

    assertThat(unpacked(bare, "deflate")).isEqualTo(TEXT);
  }

  @Test
  void aBodyIsNotUnpackedBeyondItsLimit() throws IOException {
    byte[] packed = packed(GZIPOutputStream::new);

    assertThatThrownBy(() -> ContentCodings.unpacked(packed, "gzip", TEXT.length() - 1, _ -> {}))
        .isInstanceOfSatisfying(ApiError.class, it -> assertThat(it.status()).isEqualTo(413));
  }

  @ParameterizedTest
  @ValueSource(strings = {"br", "gzip, gzip"})
  void anotherCodingIsToldWhichThereAre(String coding) {
    assertThatThrownBy(() -> unpacked(new byte[1], coding))
        .isInstanceOfSatisfying(
            ApiError.class,
            refusal -> {
              assertThat(refusal.status()).isEqualTo(415);
              assertThat(refusal.answer().headers()).containsKey("Accept-Encoding");
            });
  }

  @Test
  void whatIsNotPackedIsTheClientsError() {
    for (String coding : new String[] {"gzip", "deflate"}) {
      assertThatThrownBy(() -> unpacked("{}".getBytes(UTF_8), coding))
          .isInstanceOfSatisfying(ApiError.class, it -> assertThat(it.status()).isEqualTo(400));
    }
  }
}
