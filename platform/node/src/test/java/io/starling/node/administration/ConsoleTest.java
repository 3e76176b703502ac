package io.starling.node.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URLConnection;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of the console; those of the tests stand for those that Vite makes. */
@FullTier
class ConsoleTest {

  @TempDir private static Path directory;
  private static TestNode node;

  @BeforeAll
  static void start() throws IOException {
    node = TestNode.start(directory, "realms: [{uri: realm1}]\n");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static HttpResponse<String> get(String path) {
    String address = node.node().listeners().get("admin-http").getFirst();
    return new HttpAdmin("http://" + address, null, null).get(path);
  }

  @Test
  void thePageMayLoadAndAskNothingButTheNode() {
    HttpResponse<String> page = get("/console/");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
    assertThat(page.headers().firstValue("Cache-Control")).contains("no-cache");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .startsWith("default-src 'none'; connect-src 'self';")
        .doesNotContain("unsafe", "http");
    assertThat(get("/console/assets/test-1.css").headers().firstValue("Cache-Control"))
        .contains("max-age=31536000, immutable");
  }

  @Test
  void assetsAreCompressedOnRequest() throws IOException {
    HttpResponse<String> plain = get("/console/assets/test-2.css");
    URLConnection request = plain.uri().toURL().openConnection();
    request.setRequestProperty("Accept-Encoding", "gzip");

    assertThat(request.getContentEncoding()).isEqualTo("gzip");
    assertThat(request.getHeaderField("Vary")).isEqualTo("accept-encoding");
    try (var body = new GZIPInputStream(request.getInputStream())) {
      assertThat(body).hasContent(plain.body());
    }
  }

  @Test
  void withoutASlashTheBrowserIsSentToTheFolderWhateverAProxyCallsIt() {
    HttpResponse<String> moved = get("/console");

    assertThat(moved.statusCode()).isEqualTo(308);
    assertThat(moved.headers().firstValue("Location")).contains("console/");
  }

  @Test
  void aMissingManualIsReportedWithoutAskingForALogin() {
    HttpResponse<String> missing = get("/manual/");

    assertThat(missing.statusCode()).isEqualTo(404);
    assertThat(missing.body()).contains("the manual is not installed");
  }

  @Test
  void nothingElseIsServed() {
    for (String path :
        new String[] {"none.js", "assets/", "../logback.xml", "%2e%2e/a.css", "a//b.js"}) {
      assertThat(get("/console/" + path).statusCode()).as(path).isEqualTo(404);
    }
  }
}
