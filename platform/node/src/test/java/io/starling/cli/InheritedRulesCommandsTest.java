package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the commands show of a realm's prototype. */
@FullTier
class InheritedRulesCommandsTest extends NodeCommands {

  private static final List<String> KINDS = List.of("group", "grant", "source");

  @BeforeEach
  void addTenant() throws IOException {
    String realms =
        """
        uri: com.plan
        is_prototype: true
        groups: [{name: staff}]
        sources: [{usernames: all, authmethod: wampcra}]
        grants: [{roles: [staff], permissions: [wamp.call], uri: com.price}]
        ---
        {uri: com.tenant, prototype_uri: com.plan, users: [{username: ann, groups: [staff]}]}
        """;
    done("apply", write(realms));
  }

  private String write(String realms) throws IOException {
    return Files.writeString(directory.resolve("realms.yaml"), realms).toString();
  }

  @Test
  void tablesShowInheritedRulesAndScriptsGetOnlyOwnOnes() {
    for (String kind : KINDS) {
      assertThat(done(kind, "list", "com.tenant")).contains("INHERITED FROM", "com.plan");
      assertThat(done(kind, "list", "com.tenant", "--json")).isEqualTo("[]\n");
      assertThat(done(kind, "list", "com.plan")).doesNotContain("INHERITED");
    }
    assertThat(done("group", "get", "com.tenant", "staff")).contains("inherited from  com.plan");
    assertThat(done("group", "grants", "com.tenant", "staff")).contains("com.price", "com.plan");
    assertThat(done("grant", "explain", "com.tenant", "ann", "wamp.call", "com.price"))
        .contains("\"inherited_from\":\"com.plan\"");
  }

  @Test
  void exportAndPruneIgnoreInheritedRules() throws IOException {
    String exported = done("export", "com.tenant");

    assertThat(exported).doesNotContain("com.price", "cidr", "usernames", "name: staff");
    assertThat(done("diff", write(exported), "--prune")).isEqualTo("nothing differs\n");
  }

  @Test
  void aRevocationSaysThatThePrototypeStillGrantsIt() {
    String grant = " com.tenant --role staff --permission wamp.call --uri com.price";
    done(("grant create" + grant).split(" "));

    assertThat(run(("grant revoke" + grant).split(" ")).err())
        .contains("warning: a grant like it is inherited from the prototype com.plan");
  }
}
