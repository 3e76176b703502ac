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

/** No command accepts a provider whose default groups anyone can get by signing up. */
@FullTier
class OpenSignUpTest extends NodeCommands {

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
  void checkAndLoadRefuseTheDocument() throws IOException {
    String text = PROVIDER.formatted(URI.create(url()).getAuthority());
    String provider = file("provider.yaml", text).toString();
    String realm = file("realm.yaml", "{uri: realm1, openid_providers: [" + text + "]}").toString();
    done("group", "add", "realm1", "staff");

    List<CommandRun> runs =
        List.of(
            CommandRun.of(commands(), "openid", "check", provider),
            CommandRun.of(commands(), "realm", "check", realm),
            run("openid", "load", "realm1", provider));

    assertThat(runs)
        .allMatch(run -> (run.out() + run.err()).contains("anyone can sign up"))
        .allMatch(run -> run.code() != ExitCode.DONE);
  }
}
