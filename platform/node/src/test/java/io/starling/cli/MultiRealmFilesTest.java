package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code apply}, {@code diff} and {@code export} with realms that depend on each other. */
@FullTier
class MultiRealmFilesTest extends NodeCommands {

  private static final String SSO =
      "{uri: NS.sso, is_sso_realm: true, users: [{username: vic, password: secret-1}]}";
  private static final String PROTOTYPE =
      "{uri: NS.base, is_prototype: true, groups: [{name: staff}]}";
  private static final String SHOP =
      "{uri: NS.shop, prototype_uri: NS.base, users: [{username: ann, groups: [staff]}]}";

  private int namespaces;

  @Test
  void aUserNamesTheSingleSignOnRealm() throws IOException {
    inEveryOrder(SSO, "{uri: NS.shop, users: [{username: vic, sso_realm_uri: NS.sso}]}");
  }

  @Test
  void aPrototypeNamesTheSingleSignOnRealm() throws IOException {
    inEveryOrder(
        SSO,
        "{uri: NS.base, is_prototype: true, sso_realm_uri: NS.sso, groups: [{name: staff}]}",
        SHOP);
  }

  @Test
  void theSingleSignOnRealmHasAPrototype() throws IOException {
    inEveryOrder(
        "{uri: NS.sso, is_sso_realm: true, prototype_uri: NS.base,"
            + " users: [{username: vic, groups: [staff]}]}",
        PROTOTYPE,
        "{uri: NS.shop, sso_realm_uri: NS.sso}");
  }

  @Test
  void aPrototypeAndASingleSignOnRealmNameEachOther() throws IOException {
    inEveryOrder(
        "{uri: NS.sso, is_sso_realm: true, prototype_uri: NS.base,"
            + " users: [{username: vic, groups: [staff]}]}",
        "{uri: NS.base, is_prototype: true, sso_realm_uri: NS.sso, groups: [{name: staff}]}");
  }

  @Test
  void anUpdateNeedNotRepeatWhichRealmIsThePrototype() throws IOException {
    for (List<String> order :
        permutations(
            List.of(
                "{uri: NS.base, groups: [{name: guests}]}",
                "{uri: NS.shop, users: [{username: bob, groups: [guests]}]}"))) {
      String namespace = "com.n" + namespaces++;
      done("apply", file(namespace, List.of(PROTOTYPE, SHOP)));

      assertApplies(file(namespace, order));
    }
  }

  @Test
  void aMistakeInOneRealmChangesNoRealm() throws IOException {
    String wrong = "{uri: NS.shop, users: [{username: vic, sso_realm_uri: NS.typo}]}";

    CommandRun run = run("apply", file("com.example", List.of(SSO, wrong)));

    assertThat(run.err()).contains("no realm 'com.example.typo'");
    assertThat(done("realm", "list")).doesNotContain("com.example");
  }

  @Test
  void aCycleDoesNotHideThatARealmIsNotForSingleSignOn() throws IOException {
    String prototype = "{uri: NS.base, is_prototype: true, sso_realm_uri: NS.shop}";
    String shop = "{uri: NS.shop, prototype_uri: NS.base}";

    CommandRun run = run("apply", file("com.example", List.of(prototype, shop)));

    assertThat(run.err()).contains("sso_realm_uri: no realm 'com.example.shop'");
    assertThat(done("realm", "list")).doesNotContain("com.example");
  }

  /** Applies the realms in each order, and applies their export to a node that lacks them. */
  private void inEveryOrder(String... realms) throws IOException {
    for (List<String> order : permutations(List.of(realms))) {
      assertApplies(file("com.n" + namespaces++, order));
    }
    String exported = done("export", "--secrets");
    String file = Files.writeString(directory.resolve("exported.yaml"), exported).toString();
    stop();
    Files.move(directory.resolve("data"), directory.resolve("before"));
    start();

    assertApplies(file);
    assertThat(done("export", "--secrets")).isEqualTo(exported);
  }

  private void assertApplies(String file) throws IOException {
    String content = Files.readString(directory.resolve(file));
    CommandRun diff = run("diff", file);
    CommandRun apply = run("apply", file);

    assertThat(apply.code()).as("%s%n%s", content, apply.err()).isEqualTo(ExitCode.DONE);
    assertThat(diff.out()).as("%s%n%s", content, diff.err()).isEqualTo(apply.out());
    assertThat(run("diff", file).out()).as(content).isEqualTo("nothing differs\n");
  }

  private String file(String namespace, List<String> realms) throws IOException {
    String text = String.join("\n---\n", realms).replace("NS", namespace);
    return Files.writeString(directory.resolve("realms.yaml"), text).toString();
  }

  private static List<List<String>> permutations(List<String> items) {
    if (items.isEmpty()) {
      return List.of(List.of());
    }
    List<List<String>> all = new ArrayList<>();
    for (List<String> rest : permutations(items.subList(1, items.size()))) {
      IntStream.rangeClosed(0, rest.size())
          .forEach(
              index -> {
                List<String> order = new ArrayList<>(rest);
                order.add(index, items.getFirst());
                all.add(order);
              });
    }
    return all;
  }
}
