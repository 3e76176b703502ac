package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Open sign-up can be intended, so its warning does not fail a strict command. */
@FullTier
class OpenSignUpWarningTest extends NodeCommands {

  /** The issuer's path is the tenant of all personal Microsoft accounts. */
  private static final String PROVIDER =
      """
      {name: company, client_id: starling, default_groups: [staff],
       issuer: 'https://%s/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0',
       redirect_uri: 'https://app.example.org/openid/realm1/company/callback'}
      """;

  @Override
  protected CommandSet commands() {
    return AllCommands.SET;
  }

  @Test
  void strictCommandsPrintTheWarningAndSucceed() throws IOException {
    String text = PROVIDER.formatted(URI.create(url()).getAuthority());
    String provider = file("provider.yaml", text).toString();
    String realm = file("realm.yaml", "{uri: realm1, openid_providers: [" + text + "]}").toString();
    done("group", "add", "realm1", "staff");

    List<CommandRun> runs =
        List.of(
            CommandRun.of(commands(), "openid", "check", "--strict", provider),
            CommandRun.of(commands(), "realm", "check", "--strict", realm),
            run("openid", "load", "realm1", provider, "--strict"));

    assertThat(runs)
        .allMatch(run -> (run.out() + run.err()).contains("anyone can sign up"))
        .allMatch(run -> run.code() == ExitCode.DONE);
  }
}
