package io.starling.distribution.entrances;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.Commands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@FullTier
class ApiCommandTest extends NodeCommands {

  @Test
  void anApiIsCheckedTriedAndLoaded() throws IOException {
    String text =
        """
        {"id": "hello", "name": "Hello", "realm_uri": "realm1",
         "versions": {"1.0": {"base_path": "/api", "paths": {"/hello/:name": {"get": {
           "action": {"type": "wamp_call", "procedure": "com.hello",
                      "args": ["{{request.bindings.name}}"]},
           "response": {"on_result": {"body": "{{action.result.args |> head}}"}}}}}}}}
        """;
    String api = file("hello.json", text).toString();
    assertThat(Commands.run("api", "check", api).out()).isEqualTo(api + ": ok\n");
    CommandRun faulty =
        Commands.run("api", "check", file("wrong.json", text.replace("|> head", "|> neck")) + "");
    assertThat(faulty.code()).isEqualTo(ExitCode.USAGE);
    assertThat(faulty.err()).containsPattern("wrong.json:5: \\S+: there is no function neck");
    assertThat(
            Commands.run("api", "test", api, "GET", "/api/hello/ann", "--result", "{\"args\":[1]}")
                .out())
        .contains("\"procedure\":\"com.hello\",\"args\":[\"ann\"]", "\"status\":200", "\"body\":1");

    String unknown = file("unknown.json", text.replace("\"name\"", "\"nmae\"")).toString();
    CommandRun warned = Commands.run("api", "check", unknown);
    assertThat(warned.code()).isEqualTo(ExitCode.DONE);
    assertThat(warned.err()).contains("warning: ", "nmae");
    assertThat(Commands.run("api", "check", "--strict", unknown).code()).isEqualTo(ExitCode.USAGE);
    String ofBondy = text.replace("\"get\"", "\"is_collection\": true, \"get\"");
    CommandRun hinted =
        Commands.run("api", "check", "--strict", file("bondy.json", ofBondy).toString());
    assertThat(hinted.err()).startsWith("hint: ").contains("\"compatibility\": \"bondy\"");
    assertThat(hinted.code()).isEqualTo(ExitCode.DONE);
    failed("nmae", "api", "load", "--strict", unknown);

    assertThat(done("api", "load", api)).contains("hello");
    assertThat(done("api", "list")).contains("hello  Hello");
    assertThat(done("api", "openapi", "hello", "--json")).contains("\"/api/hello/{name}\"");
    done("api", "delete", "hello");
    assertThat(done("api", "list")).doesNotContain("hello");
  }

  @Test
  void anObserverCannotListApis() throws IOException {
    String password = "--password-file=" + file("password", "looks on");
    done("user", "add", "starling.master", "olga", "--group=observers", password);
    HttpAdmin olga = HttpAdmin.basic(node.listeners(), null, "olga", "looks on");

    assertThat(olga.get("/realms").statusCode()).isEqualTo(200);
    assertThat(olga.get("/api_specs").statusCode()).isEqualTo(403);
  }
}
