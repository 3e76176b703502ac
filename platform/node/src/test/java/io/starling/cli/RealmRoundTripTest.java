package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.RealmFormat;
import io.starling.node.NodeInternals;
import io.starling.node.config.RealmEntry;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.security.document.RealmDeclaration;
import io.starling.settings.Schema;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A realm with every key behaves alike from the configuration, an export and a backup. */
@FullTier
class RealmRoundTripTest {

  private static final List<String> REALMS = List.of("sso", "base", "shop");

  private static final String CONFIGURATION =
      """
      realms:
        - {uri: sso, is_sso_realm: true, dynamic_authorizer: {procedure: com.authorize}}
        - {uri: base, is_prototype: true}
        - uri: shop
          description: The shop
          prototype_uri: base
          sso_realm_uri: sso
          allow_connections: true
          security_enabled: true
          authmethods: [wampcra, ticket]
          oauth2_issuers: [{issuer: 'https://127.0.0.1', audiences: shop}]
          oauth2_close_on_expiry: false
          ticket_close_on_expiry: true
          dynamic_authenticator: {procedure: com.login, authmethods: ticket}
          dynamic_authorizers: [{roles: guests, procedure: com.authorize}]
          grant_precedence: most_specific
          binding_denials: true
          limits: {sessions_per_user: 30}
          groups: [{name: staff}, {name: guests, groups: gone}]
          unresolved: [gone]
          users: [{username: ada, password: correct-horse-1, groups: staff}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.call, wamp.register], roles: staff, uri: com., match: prefix}]
          conformance: strict
          request_ids: lenient
          role_check: lenient
          uri_strictness: strict
          disclosure: never
          relay_custom_attributes: [x_tenant]
          call_timeout_maximum: 90500ms
          trust_levels_by_authid: {ada: 3}
          trust_levels_by_authrole: {staff: 2}
          event_history: [{uri: com.sold, events: 5}]
          deduplicate_by_transaction_hash: true
          circuit_breakers:
            - {uri: com., match: prefix, failures: 2, open_time: 3s, min_timeout: 50ms}
          compatibility: crossbar
      """;

  @TempDir private Path directory;

  @Test
  void everyKeySurvivesExportAndApplyAndBackupAndRestore() throws IOException {
    try (TestNode node = TestNode.start(directory, CONFIGURATION)) {
      List<Object> behavior = behavior(node);
      assertThat(behavior.toString())
          .contains("trustlevel=3", "x_tenant=a", "option_disallowed", "invalid_uri", "static");
      String export = export(node);
      List<String> keys = Schema.of(RealmDeclaration.Standalone.class).names();
      assertThat(export).contains(keys.stream().map(key -> key + ":").toList());

      String file = Files.writeString(directory.resolve("export.yaml"), export).toString();
      Path other = Files.createDirectory(directory.resolve("other"));
      try (TestNode copy = TestNode.start(other, "")) {
        assertThat(Commands.on(copy, other, "apply", file)).startsWith("0 ");
        assertThat(behavior(copy)).isEqualTo(behavior);

        WampClient administrator = copy.administrator();
        Map<?, ?> backup =
            (Map<?, ?>) administrator.call("starling.backup.create").join().args().getFirst();
        assertThat(Commands.on(copy, other, "realm", "delete", "shop", "--force")).startsWith("0 ");
        administrator.call("starling.backup.restore", backup.get("filename")).join();
        assertThat(behavior(copy)).isEqualTo(behavior);
      }
    }
  }

  @Test
  void theConfigurationHasNoRealmKeyThatADocumentLacks() {
    List<String> keys = new ArrayList<>(Schema.of(RealmEntry.class).names());
    RealmFormat.kinds().forEach(kind -> keys.remove(kind.section()));

    assertThat(Schema.of(RealmDeclaration.Standalone.class).names()).hasSameElementsAs(keys);
  }

  private String export(TestNode node) {
    return REALMS.stream()
        .map(realm -> Commands.on(node, directory, "export", realm, "--secrets"))
        .map(output -> output.substring("0 ".length()))
        .collect(Collectors.joining("\n---\n"));
  }

  /** Returns what a client observes, and the definitions from which the rest follows. */
  private static List<Object> behavior(TestNode node) {
    List<Object> seen = new ArrayList<>();
    try (WampClient ada = node.join("shop", Authentication.wampCra("ada", "correct-horse-1"))) {
      ada.register("com.details", call -> call.details().toString()).join();
      CallRequest call = CallRequest.to("com.details");
      seen.add(ada.call(call.withAttributes(Map.of("x_tenant", "a"))).join().args());
      seen.add(ada.call(call.withDiscloseMe()).handle((_, error) -> String.valueOf(error)).join());
      seen.add(TestNode.outcome(ada, "com.Details"));
      seen.add(ada.session().orElseThrow().details().get("authprovider"));
    }
    for (String realm : REALMS) {
      seen.add(
          Objects.requireNonNull(NodeInternals.directory(node.node()).realm(Uri.of(realm)))
              .definition());
    }
    return seen;
  }
}
