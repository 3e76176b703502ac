package io.starling.kit.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.ClusterNodes;
import io.starling.kit.RealmStore;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;

/** The node {@code a} of a cluster with three members. */
class MemberVersionsTest {

  private final MemorySecrets store = new MemorySecrets(new SecurityDirectory());
  private final Set<String> members = new HashSet<>(Set.of("a", "b", "c"));
  private ObjIntConsumer<String> link = (_, _) -> {};

  @SuppressWarnings("unchecked") // The type of onLink's parameter.
  private MemberVersions start() {
    Object node =
        Proxy.newProxyInstance(
            ClusterNodes.class.getClassLoader(),
            new Class<?>[] {ClusterNodes.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "nodeName" -> "a";
                  case "memberNames" -> members;
                  case "onLink" -> link = (ObjIntConsumer<String>) arguments[0];
                  default -> throw new UnsupportedOperationException(method.getName());
                });
    MemberVersions versions =
        new MemberVersions(
            (ClusterNodes) node,
            new RealmStore(Uri.of("master"), null, store, null, null),
            new MemberVersions.Capability("test_node", 6, () -> true),
            Runnable::run);
    versions.open();
    versions.start();
    return versions;
  }

  @Test
  void memberIsOlderUntilItLinksWithTheCurrentVersionOrLeaves() {
    MemberVersions versions = start();
    assertThat(versions.older()).containsExactly("b", "c");

    link.accept("b", 5);
    assertThat(versions.older()).containsExactly("b", "c");

    link.accept("b", 6);
    members.remove("c");
    assertThat(versions.older()).isEmpty();
  }

  @Test
  void versionsOfMembersThatAreDownOutlastARestart() {
    start();
    link.accept("b", 6);
    link.accept("c", 6);
    assertThat(start().older()).isEmpty();

    link.accept("c", 5);

    assertThat(start().older()).containsExactly("c");
  }
}
