package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskPathsTest {

  private static DryRun api(String path, String method, String keys) {
    return new DryRun(
        """
        id: a
        realm_uri: r
        versions: {"1": {base_path: /api, paths: {"%s": {%s: {action: {type: wamp_task, %s}}}}}}
        """
            .formatted(path, method, keys));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /a          | get  | procedure: com.a                   | needs the method post
          /a/[...]    | post | procedure: com.a                   | cannot end with [...]
          /a/:task_id | post | procedure: com.a                   | unique name
          /a          | post | procedure: "{{request.body.name}}" | only request.bindings
          /a          | post | procedure: com.a, delay: soon      | delay
          /a          | post | procedure: com.a, key: order       | same task
          """)
  void anUnusableActionIsRefused(String path, String method, String keys, String error) {
    assertThatThrownBy(() -> api(path, method, keys)).hasMessageContaining(error);
  }

  @ParameterizedTest
  @CsvSource({
    "wamp_task, procedure, false",
    "wamp_call, procedure, false",
    "wamp_publish, topic, true"
  })
  void anAnonymousWebhookIsWarnedOfRepeatsOnlyIfAUserWouldPreventThem(
      String type, String key, boolean warns) {
    String document =
        """
        id: a
        realm_uri: r
        versions:
          "1":
            base_path: /api
            paths:
              /hook:
                security: {type: signature, scheme: github, secret: {secret: hook}}
                post: {action: {type: %s, %s: com.a}}
        """
            .formatted(type, key);
    String findings = new ApiKind().check(document).toString();

    assertThat(findings.contains("repeated deliveries")).as(findings).isEqualTo(warns);
  }

  @Test
  void aDryRunShowsTheTaskAndTheResponse() {
    HttpHeaders headers = new DefaultHttpHeaders().add("Idempotency-Key", "k");
    DryRun.Request request = new DryRun.Request("POST", "/api/a%20b", headers, "");

    assertThat(Json.write(api("/:name", "post", "procedure: com.a, delay: 1s").of(request, null)))
        .contains(
            "\"task\":\"com.a\"",
            "{\"key\":\"k\",\"delay\":1000}",
            "\"status\":202",
            "\"location\":\"/api/a%20b/tasks/trial\"");
  }
}
