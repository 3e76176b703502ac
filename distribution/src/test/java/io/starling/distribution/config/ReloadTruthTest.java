package io.starling.distribution.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.http.ClientTls;
import io.starling.kit.testing.HttpApi;
import io.starling.node.CertificateCheck;
import io.starling.node.NodeInternals;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.features.NodeContext;
import io.starling.node.testing.Commands;
import io.starling.node.testing.PemPair;
import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.KeySpec;
import io.starling.settings.Secret;
import io.starling.settings.TextForm;
import io.starling.settings.binding.ConfiguredValue;
import io.starling.settings.binding.Differences;
import io.starling.testing.FullTier;
import io.starling.transport.tls.Credentials;
import io.starling.transport.tls.ServedTls;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes each declared key and each named file in turn. A reload must then have handed the new
 * value to the part of the node that uses it, or list the key. {@code dev/run rotation-trial} shows
 * that real partners receive the values. The keys of realms have tests of their own.
 */
@FullTier
class ReloadTruthTest {

  private static final Map<String, Object> NOTHING_WAITS = Map.of("restart", List.of());

  @TempDir private Path directory;
  @AutoClose private FullyConfiguredNode site;
  private WampClient admin;

  @BeforeEach
  void start() throws Exception {
    site = new FullyConfiguredNode(directory);
    admin =
        WampClient.connect(
                ClientConfig.builder("ws://" + address("admin-http") + "/ws", "starling.master")
                    .authentication(
                        Authentication.wampCra("bootstrap", site.node().bootstrapToken()))
                    .build())
            .join();
  }

  @AfterEach
  void disconnect() {
    admin.close();
  }

  private static List<KeyListing.Row> declared() {
    return KeyListing.of(Configuration.class).rows().stream()
        .filter(row -> !row.path().startsWith("realms[]") && !row.path().equals("version"))
        .toList();
  }

  @Test
  void eachChangedKeyIsInEffectOrListed() throws Exception {
    List<String> unchanged = new ArrayList<>();
    Configuration original = site.load().configuration();
    for (KeyListing.Row row : declared()) {
      String key = change(row, original);
      if (key == null) {
        unchanged.add(row.path());
      } else if (row.applies() == Applies.AT_RELOAD) {
        assertReloads(key);
      } else {
        assertListed(key);
      }
    }
    assertThat(unchanged).as("keys for which this test knows no second value").isEmpty();
    site.restore();
    assertThat(site.node().reload()).isEqualTo(NOTHING_WAITS);
  }

  @Test
  void eachChangedFileIsInEffectOrListed() throws Exception {
    List<ConfiguredValue> files =
        ConfiguredValue.of(site.load().configuration())
            .all()
            .filter(it -> it.file().filter(Files::isRegularFile).isPresent())
            .toList();
    assertThat(declared())
        .filteredOn(row -> row.spec().leaf() == Path.class || row.spec().leaf() == Secret.class)
        .extracting(KeyListing.Row::path)
        .filteredOn(
            path ->
                files.stream()
                    .noneMatch(
                        it ->
                            it.key()
                                .matches(
                                    path.replace("[]", "").replace("<name>", "[^.]+")
                                        + "(\\..+)?")))
        .as("only folders have no file in this test")
        .containsExactly("node.data-dir", "store.backups", "gateway.files[].directory");
    for (ConfiguredValue each : files) {
      Path file = each.file().orElseThrow();
      byte[] old = Files.readAllBytes(file);
      FileTime time = Files.getLastModifiedTime(file);
      site.rotate(file);
      Files.setLastModifiedTime(file, time);
      if (each.applies() == Applies.AT_RESTART) {
        assertListed(each.key());
        Files.write(file, old);
      } else {
        assertReloads(each.key());
      }
    }
  }

  @Test
  void reloadWithoutChangesDoesNothing() {
    long settings = context().outbound().version();
    long secrets = context().namedSecrets().version();
    String shown = shown();
    ServedTls served = NodeInternals.servedTls(site.node()).get("raw-tcp");

    assertThat(site.node().reload()).isEqualTo(NOTHING_WAITS);

    assertThat(context().outbound().version()).isEqualTo(settings);
    assertThat(context().namedSecrets().version()).isEqualTo(secrets);
    assertThat(shown()).isEqualTo(shown);
    assertThat(NodeInternals.servedTls(site.node()).get("raw-tcp").authorities())
        .isSameAs(served.authorities());
    assertThat(alarms("credential_rejected")).isEmpty();
    assertThat(alarms("certificate_ends_soon")).isEmpty();
  }

  @Test
  void credentialsForAnotherServerWaitWithItsAddress() throws IOException {
    String connection = "rabbitmq.connections.one.";
    Object old = handedOut(connection + "login.password");
    site.write(
        Map.of(
            connection + "urls",
            "amqps://" + site.partner() + "/other",
            connection + "login.password",
            "another"));

    assertThat(site.node().reload())
        .isEqualTo(Map.of("restart", List.of(connection + "urls", connection + "login.password")));
    assertThat(handedOut(connection + "login.password")).isEqualTo(old);
  }

  @Test
  void newSecretMustBeReadableAndIsNeverServedAsAFile() throws IOException {
    Path file = directory.resolve("added");
    site.write(Map.of("secrets.added.file", file.toString(), "outbound.allow", "127.0.0.0/8"));
    assertThatThrownBy(site.node()::reload).hasMessageContaining("secrets.added.file");
    assertThat(context().outbound().allows(InetAddress.getLoopbackAddress())).isFalse();

    Files.writeString(file, "new value");
    HttpApi http = new HttpApi(site.node().listeners());
    assertReloads("secrets.added.file");
    assertThat(http.send("GET", "/files/added", "").statusCode()).isEqualTo(404);
    assertThat(http.send("GET", "/files/listener.crt", "").statusCode()).isEqualTo(200);
  }

  @Test
  void originsAndConnectionLimitsApplyToTheNextClient() throws IOException {
    HttpApi http = new HttpApi(site.node().listeners());
    site.write(Map.of("listeners.http.origins", "https://shop.example"));
    site.node().reload();
    assertThat(openFrom(http, "https://shop.example")).isEqualTo(200);
    assertThat(openFrom(http, "https://other.example")).isEqualTo(403);

    site.write(Map.of("limits.http-transports-per-address", 1));
    site.node().reload();
    assertThat(openFrom(http, "https://other.example")).isEqualTo(503);
  }

  private static int openFrom(HttpApi http, String page) {
    return http.send(
            "POST",
            "/wamp/longpoll/open",
            "{\"protocols\": [\"wamp.2.json\"]}",
            "Origin",
            page,
            "Content-Type",
            "application/json")
        .statusCode();
  }

  @Test
  void everyCertificateIsCheckedKeptWhileBrokenAndReportedBeforeItExpires() throws Exception {
    List<ConfiguredValue> certificates =
        ConfiguredValue.of(site.load().configuration())
            .all()
            .filter(
                it ->
                    String.valueOf(it.value()).endsWith(".crt") && !it.key().endsWith("tls.trust"))
            .toList();
    assertThat(certificates).hasSizeGreaterThan(10);
    for (ConfiguredValue each : certificates) {
      Path file = each.file().orElseThrow();
      String subject = each.key().replaceFirst("tls\\..*", "tls");
      PemPair.in(directory, file.getFileName().toString().replace(".crt", ""))
          .renew(Duration.ofDays(1));
      assertReloads(each.key());
      assertThat(alarms("certificate_ends_soon")).singleElement().asString().startsWith(subject);

      Files.writeString(file, Files.readString(file).substring(0, 200));
      assertThatThrownBy(() -> CertificateCheck.requireAll(site.load()))
          .hasMessageContaining(subject);
      assertThat(site.node().reload()).containsKey("rejected");
      assertThat(alarms("credential_rejected")).containsExactly(subject);
      assertThat(alarms("certificate_ends_soon")).as("the old certificate").hasSize(1);
      site.rotate(file);
    }
    Files.copy(
        directory.resolve("rabbit.key"),
        directory.resolve("kafka.key"),
        StandardCopyOption.REPLACE_EXISTING);
    assertThat(Commands.run("config", "check", site.file().toString()).err())
        .contains("kafka.clients.one.tls", "does not match");
  }

  /** Writes a valid configuration that differs in a declared key, and returns that key or null. */
  private @Nullable String change(KeyListing.Row row, Configuration original) throws IOException {
    if (row.path().endsWith("tls.development-certificate")) { // It excludes the other keys.
      site.write(Map.of("listeners.raw-tcp.tls", Map.of("development-certificate", true)));
      return "listeners.raw-tcp.tls.development-certificate";
    }
    for (String key : site.instancesOf(row.path())) {
      for (Object value : candidates(row.spec(), site.find(key))) {
        site.write(Map.of(key, value));
        try {
          if (Differences.between(original, site.load().configuration()).stream()
              .anyMatch(it -> overlap(it, key))) {
            return key;
          }
        } catch (ConfigException _) {
          // The next candidate may be valid.
        }
      }
    }
    return null;
  }

  private List<Object> candidates(KeySpec spec, @Nullable Object written) throws IOException {
    if (spec.type() == Path.class
        && written instanceof String file
        && Files.isRegularFile(Path.of(file))) {
      return List.of(Files.copy(Path.of(file), Path.of(file + ".copy")).toString());
    }
    if (spec.leaf().isEnum() && !(spec.fallback() instanceof Map)) {
      return Stream.of(spec.leaf().getEnumConstants()).<Object>map(TextForm::format).toList();
    }
    if (spec.leaf() == boolean.class || spec.leaf() == Boolean.class) {
      return List.of(true, false);
    }
    if (!spec.key().min().isEmpty()) {
      return List.of(spec.key().min(), spec.key().max(), "1h", "12MiB");
    }
    String partner = site.partner();
    return List.of(
        "other",
        "/other",
        Map.of("other", "warn"),
        "127.0.0.0/8",
        "0600",
        "1h",
        "3d",
        "password",
        "/other=shop",
        "A".repeat(43),
        partner,
        "http://" + partner,
        "amqps://" + partner + "/other",
        "mqtts://" + partner + "/",
        "postgresql://bob@" + partner);
  }

  private static boolean overlap(String one, String other) {
    return Differences.isWithin(one, other) || Differences.isWithin(other, one);
  }

  private void assertListed(String key) {
    assertThat((List<?>) site.node().reload().get("restart"))
        .as(key)
        .anyMatch(it -> overlap((String) it, key));
  }

  private void assertReloads(String key) throws IOException {
    assertThat(site.node().reload()).as(key).isEqualTo(NOTHING_WAITS);
    EffectiveConfiguration loaded = site.load();
    Configuration written = loaded.configuration();
    for (Record section : followed(written)) {
      assertThat(current(section)).as(key).isEqualTo(section);
    }
    for (ClientTls files : written.outgoingTls().values()) {
      assertThat(context().outbound().certificates(files)).as(key).isEqualTo(files.read());
    }
    assertThat(context().namedSecrets().values()).as(key).isEqualTo(loaded.readSecrets().values());
    assertThat(NodeInternals.servedTls(site.node()))
        .as(key)
        .containsEntry("raw-tcp", served("listener", "clients"))
        .containsEntry("cluster", served("cluster", "nodes"));
    assertThat(written.realms())
        .as(key)
        .allMatch(it -> NodeInternals.directory(site.node()).realm(Uri.of(it.uri())) != null);
    assertThat(shown())
        .as(key)
        .isEqualTo(loaded.withoutRealms().render().replace("\nrealms: []", ""));
  }

  private ServedTls served(String own, String authority) throws IOException {
    return new ServedTls(
        Credentials.authorities(directory.resolve(own + ".crt")).getFirst(),
        Credentials.authorities(directory.resolve(authority + ".crt")),
        null);
  }

  private static List<Record> followed(Configuration configuration) {
    return Stream.concat(
            configuration.features().sections().values().stream(),
            Stream.<Record>of(configuration.outbound(), configuration.security().oauth2()))
        .toList();
  }

  /** Returns a section as a feature gets it that follows the section from the node's start. */
  private Record current(Record section) {
    Record started =
        followed(context().storage().configuration()).stream()
            .filter(section.getClass()::isInstance)
            .findAny()
            .orElseThrow();
    return context().storage().current().follow(started).get();
  }

  private Object handedOut(String key) {
    String[] parts = key.split("\\.", 2);
    return valueOf(
        current((Record) valueOf(context().storage().configuration(), parts[0])), parts[1]);
  }

  private static Object valueOf(Record section, String key) {
    return ConfiguredValue.of(section)
        .all()
        .filter(it -> it.key().equals(key))
        .findFirst()
        .orElseThrow()
        .value();
  }

  private String shown() {
    List<?> nodes = (List<?>) admin.call("starling.cluster.configuration").join().value();
    return (String) ((Map<?, ?>) nodes.getFirst()).get("yaml");
  }

  private Set<String> alarms(String name) {
    return NodeInternals.conditions(site.node()).stream()
        .filter(it -> it.name().equals(name))
        .findAny()
        .orElseThrow()
        .wrong()
        .get()
        .keySet();
  }

  private NodeContext context() {
    return NodeInternals.context(site.node());
  }

  private String address(String listener) {
    return site.node().listeners().get(listener).getFirst();
  }
}
