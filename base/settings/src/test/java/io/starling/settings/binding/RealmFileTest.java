package io.starling.settings.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.settings.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RealmFileTest {
  @TempDir private Path directory;

  private RealmFile open(String text) throws IOException {
    return RealmFile.open(Files.writeString(directory.resolve("realms.yaml"), text), TextKeys.NONE);
  }

  /** What a listener gets of realms whose URI ends so. */
  private static List<String> read(RealmFile file, String end) throws IOException {
    List<String> read = new ArrayList<>();
    file.read(
        realm -> String.valueOf(realm.content().get("uri")).endsWith(end),
        new RealmFile.Listener() {
          @Override
          public void item(String list, @Nullable Object item) {
            read.add(list + " " + item);
          }

          @Override
          public void end(RealmFile.Realm realm) {
            read.add(realm.content().toString());
          }
        });
    return read;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "uri: a\nusers:\n- {username: ann}\n- username: bob\nx: 1\n---\nuri: b\nusers: []\n",
        "- uri: a\n  users: [{username: ann}, {username: bob}]\n  x: 1\n- {uri: b, users: []}",
        "realms:\n- uri: a\n  users: [{username: ann}, {username: bob}]\n  x: 1\n"
            + "- {uri: b, users: []}\nusers: [of, somebody, else]\n",
        "[{\"uri\":\"a\",\"users\":[{\"username\":\"ann\"},{\"username\":\"bob\"}],\"x\":1},"
            + "{\"uri\":\"b\",\"users\":[]}]",
      })
  void realmsAreReadWithTheItemsOfTheirLists(String text) throws IOException {
    try (RealmFile file = open(text)) {
      assertThat(read(file, ""))
          .containsExactly(
              "users {username=ann}",
              "users {username=bob}",
              "{uri=a, users=[], x=1}",
              "{uri=b, users=[]}");
      assertThat(read(file, "b")).containsExactly("{uri=b, users=[]}");
    }
  }

  /** An alias needs all of what it stands for. */
  @Test
  void whatAnAliasStandsForIsKept() throws IOException {
    String text =
        "- uri: a\n  groups: &staff [{name: staff}]\n- uri: b\n  groups: *staff\n"
            + "- &c {uri: c, groups: [{name: c}]}\n- *c\n";
    try (RealmFile file = open(text)) {
      assertThat(read(file, ""))
          .containsExactly(
              "{uri=a, groups=[{name=staff}]}",
              "{uri=b, groups=[{name=staff}]}",
              "{uri=c, groups=[{name=c}]}",
              "{uri=c, groups=[{name=c}]}");
    }
  }

  @Test
  void problemsThatANodeTellsGetTheirPlaces() throws IOException {
    String text = "- uri: a\n- uri: b\n  users:\n  - username: ann\n  - groups: [x,\n      none]\n";
    try (RealmFile file = open(text)) {
      String name = directory.resolve("realms.yaml").toString();
      String told = "[0].users[1].groups[1]: no group\nusers[7]: missing\nuri: taken\nno place";
      assertThat(file.located(file.realms().get(1), told).lines())
          .containsExactly(
              name + ":6:7: users[1].groups[1]: no group",
              name + ":4:3: users[7]: missing",
              name + ":2:8: uri: taken",
              "no place");
    }
  }

  @Test
  void everythingThatIsWrongIsToldBeforeARealmIsRead() {
    String name = directory.resolve("realms.yaml").toString();
    assertThatThrownBy(
            () ->
                open("- uri: a\n  users: [{username: ann, username: bob}]\n- b\n- {x: 1, x: 2}\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(name + ":2:27: [0].users[0].username: is set twice")
        .hasMessageContaining(name + ":3:3: expected keys with values, found a single value")
        .hasMessageContaining(name + ":4:10: [2].x: is set twice");
    assertThatThrownBy(() -> open("uri: a\nusers:\n- [\n// all of them\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(name + ":5:1: cannot be read: ");
  }

  /** A template that had no value for an address would let in everybody. */
  @Test
  void keysWhoseDefaultLetsInMoreNeedAValue() throws IOException {
    String name = directory.resolve("realms.yaml").toString();
    assertThatThrownBy(
            () ->
                open(
                    """
                    uri: a
                    allow_connections:
                    description:
                    users:
                    - {username: ann, enabled: , meta: {enabled: }, groups: }
                    sources: &all
                    - {usernames: all, authmethod: trust, cidr: }
                    grants:
                    - {roles: all, permissions: wamp.call, resources: [{uri: b, match: }]}
                    """))
        .isInstanceOfSatisfying(
            ConfigException.class,
            e ->
                assertThat(e.getMessage().lines())
                    .containsExactly(
                        name
                            + ":2:1: allow_connections: has no value; write true or false, or null"
                            + " for the default",
                        name
                            + ":5:19: users[0].enabled: has no value; write true or false, or null"
                            + " for the default",
                        name
                            + ":7:39: sources[0].cidr: has no value; write addresses such as"
                            + " 10.0.0.0/8, or null for the default",
                        name
                            + ":9:61: grants[0].resources[0].match: has no value; write exact,"
                            + " prefix or wildcard, or null for the default"));
    try (RealmFile file = open("{uri: a, authmethods: null, users: [{username: b, enabled: ~}]}")) {
      assertThat(read(file, ""))
          .containsExactly(
              "users {username=b, enabled=null}", "{uri=a, authmethods=null, users=[]}");
    }
  }

  @Test
  void standardInputIsReadOnceAndStaysOpen() throws IOException {
    AtomicBoolean isClosed = new AtomicBoolean();
    InputStream before = System.in;
    System.setIn(
        new ByteArrayInputStream("uri: a\nusers: [ann]\n".getBytes(StandardCharsets.UTF_8)) {
          @Override
          public void close() {
            isClosed.set(true);
          }
        });
    try (RealmFile file = RealmFile.open(Path.of("-"), TextKeys.NONE)) {
      assertThat(read(file, "a")).containsExactly("users ann", "{uri=a, users=[]}");
      assertThat(read(file, "a")).hasSize(2);
    } finally {
      System.setIn(before);
    }
    assertThat(isClosed).isFalse();
  }

  @Test
  void latin1IsRefusedAndUtf16IsRead() throws IOException {
    Path latin = directory.resolve("latin.yaml");
    String lines = "# text that is longer than a buffer\n".repeat(1000);
    Files.write(latin, (lines + "uri: café\n").getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> RealmFile.open(latin, TextKeys.NONE))
        .isInstanceOf(CharacterCodingException.class);

    Path marked = directory.resolve("utf16.yaml");
    Files.write(marked, "\uFEFFuri: café\n".getBytes(StandardCharsets.UTF_16LE));
    try (RealmFile file = RealmFile.open(marked, TextKeys.NONE)) {
      assertThat(read(file, "")).containsExactly("{uri=café}");
    }
  }

  @Test
  void mergedRealmsKeepTheirLists() throws IOException {
    try (RealmFile file =
        open(
            "- &a {&key uri: a, users: [ann]}\n"
                + "- {<<: *a, *key : b}\n"
                + "- {uri: c, <<: {users: [cy]}}")) {
      assertThat(read(file, ""))
          .containsExactly("{uri=a, users=[ann]}", "{uri=b, users=[ann]}", "{uri=c, users=[cy]}");
    }
  }
}
