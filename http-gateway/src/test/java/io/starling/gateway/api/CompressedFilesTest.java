package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class CompressedFilesTest {
  private static final String SCRIPT = "console.log(1)\n".repeat(20_000);
  private static final String ACCEPT = "Accept-Encoding";

  @TempDir Path directory;
  private SmallNode node;

  @BeforeEach
  void start() throws IOException {
    Files.writeString(directory.resolve("a.js"), SCRIPT);
    node = GatewayNode.start("gateway: {files: [{path: /, directory: '" + directory + "'}]}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aReplacedFileArrivesWholeEvenWithTheSameSizeAndTime() throws IOException {
    URI uri = URI.create("http://" + node.listeners().get("http").getFirst() + "/a.js");
    Random random = new Random(1);
    for (int size : new int[] {1024, 1024, 128 << 10, (128 << 10) + 1, 256 << 10, 300_000}) {
      byte[] content = new byte[size];
      random.nextBytes(content);
      Files.setLastModifiedTime(
          Files.write(directory.resolve("a.js"), content), FileTime.fromMillis(0));
      URLConnection request = uri.toURL().openConnection();
      request.setRequestProperty(ACCEPT, "gzip");
      try (InputStream body = new GZIPInputStream(request.getInputStream())) {
        assertThat(body.readAllBytes()).isEqualTo(content);
      }
    }
  }

  @Test
  void eachEncodingHasItsOwnTag() {
    HttpResponse<String> plain = get();
    HttpResponse<String> compressed = get(ACCEPT, "gzip");
    HttpResponse<String> known = get(ACCEPT, "gzip", "If-None-Match", tag(compressed));
    HttpResponse<String> head =
        new HttpApi(node.listeners()).send("HEAD", "/a.js", "", ACCEPT, "gzip");

    assertThat(plain.body()).isEqualTo(SCRIPT);
    assertThat(compressed.body().length()).isLessThan(SCRIPT.length() / 10);
    assertThat(compressed.headers().allValues("Content-Encoding")).containsExactly("gzip");
    assertThat(known.statusCode()).isEqualTo(304);
    assertThat(tag(compressed)).isEqualTo(tag(known)).isEqualTo(tag(head)).isNotEqualTo(tag(plain));
    assertThat(head.headers().allValues("Content-Length")).isEmpty();
    assertThat(get("If-None-Match", tag(compressed)).body()).isEqualTo(SCRIPT);
  }

  @Test
  void aRangeNeverContinuesACompressedDownload() {
    String compressed = tag(get(ACCEPT, "gzip"));

    assertThat(get(ACCEPT, "gzip", "Range", "bytes=8-10").body()).isEqualTo("log");
    assertThat(get(ACCEPT, "gzip", "Range", "bytes=8-", "If-Range", compressed).body())
        .isEqualTo(SCRIPT);
  }

  /** Every response must have {@code Vary}, whatever its status. */
  private HttpResponse<String> get(String... headers) {
    HttpResponse<String> response = new HttpApi(node.listeners()).send("GET", "/a.js", "", headers);
    assertThat(response.headers().allValues("Vary")).contains("accept-encoding");
    return response;
  }

  private static String tag(HttpResponse<String> response) {
    return response.headers().firstValue("ETag").orElseThrow();
  }
}
