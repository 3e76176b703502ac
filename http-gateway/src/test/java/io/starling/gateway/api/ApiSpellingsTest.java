package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same request can be written in many ways. */
@Timeout(60)
@FullTier
class ApiSpellingsTest {

  private static final String SPECIFICATION =
      """
      {"id": "echo", "realm_uri": "com.market",
       "defaults": {"provides": ["application/json; charset=utf-8"], "body_max_bytes": 100000,
                    "accepts": ["application/json", "application/x-www-form-urlencoded",
                                "multipart/form-data"]},
       "versions": {"1.0": {"base_path": "/", "paths": {
         "/body": {"post": {
           "action": {"type": "static"},
           "response": {"on_result": {"body": "{{request.body}}"}}}},
         "/names/:name": {"get": {
           "action": {"type": "static"},
           "response": {"on_result": {"body": "{{request.bindings.name}}"}}}},
         "/query": {"get": {
           "action": {"type": "static"},
           "response": {"on_result": {"body": {
             "first": "{{request.query_params.id}}", "all": "{{request.query_lists.id}}"}}}}}}}}}
      """;

  private static SmallNode node;
  private static HttpApi api;

  @BeforeAll
  static void start() {
    node = GatewayNode.start("realms: [{uri: com.market}]\n");
    WampClient keeper = node.joinAsRoot();
    keeper.call("starling.api.load", SPECIFICATION).join();
    api = new HttpApi(node.listeners());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String posted(byte[] body, String... headers) throws Exception {
    URI uri = URI.create("http://" + node.listeners().get("http").getFirst() + "/body");
    try (HttpClient client = HttpClient.newHttpClient()) {
      var answer =
          client.send(
              HttpRequest.newBuilder(uri)
                  .POST(BodyPublishers.ofByteArray(body))
                  .headers(headers)
                  .build(),
              BodyHandlers.ofString());
      return answer.statusCode() + " " + answer.body();
    }
  }

  private static byte[] packed(String text) throws IOException {
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(octets)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return octets.toByteArray();
  }

  @Test
  void aTypeWithParametersIsTheSameType() {
    var answer = api.send("POST", "/body", "[1]", "Accept", "application/json");

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Content-Type"))
        .contains("application/json; charset=utf-8");
  }

  @Test
  void packedBodiesAreUnpackedWithinTheLimitOfBodies() throws Exception {
    assertThat(posted(packed("[1]"), "Content-Encoding", "gzip")).isEqualTo("200 [1]");
    assertThat(posted(packed(" ".repeat(100_000) + "[1]"), "Content-Encoding", "gzip"))
        .startsWith("413 ");
    assertThat(posted(packed("[1]"), "Content-Encoding", "br")).startsWith("415 ");
  }

  @Test
  void aByteOrderMarkMayComeBeforeJson() throws Exception {
    byte[] marked = "\uFEFF[1]".getBytes(StandardCharsets.UTF_8);

    assertThat(posted(marked, "Content-Type", "application/json")).isEqualTo("200 [1]");
  }

  @Test
  void allValuesOfAParameterAreThere() {
    assertThat(api.told("GET", "/query?id=1&id=2&other=3", ""))
        .isEqualTo("200 {\"first\":\"1\",\"all\":[\"1\",\"2\"]}");
  }

  @Test
  void aSemicolonIsPartOfAValue() {
    assertThat(api.told("GET", "/query?id=tea;milk", "")).contains("[\"tea;milk\"]");
    assertThat(
            api.told(
                "POST", "/body", "a=1;b=100%", "Content-Type", "application/x-www-form-urlencoded"))
        .isEqualTo("200 {\"a\":\"1;b=100%\"}");
  }

  @Test
  void whatIsNotUtf8IsRefusedWhereverItStands() {
    assertThat(api.told("GET", "/names/caf%C3%A9", "")).isEqualTo("200 \"café\"");
    assertThat(api.told("GET", "/names/caf%E9", "")).startsWith("400 ");
    assertThat(api.told("GET", "/query?id=caf%E9", "")).startsWith("400 ");
    assertThat(
            api.told(
                "POST", "/body", "a=caf%E9", "Content-Type", "application/x-www-form-urlencoded"))
        .startsWith("400 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"multipart/form-data; boundary=x", "Multipart/Form-Data;Boundary=\"x\""})
  void aFormMayHaveFiles(String type) {
    String form =
        """
        --x
        Content-Disposition: form-data; name="title"

        Hello
        --x
        Content-Disposition: form-data; name="file"; filename="a.bin"

        abc
        --x--
        """
            .replace("\n", "\r\n");

    assertThat(api.told("POST", "/body", form, "Content-Type", type))
        .isEqualTo("200 {\"title\":\"Hello\",\"file\":\"\\u0000YWJj\"}");
  }
}
