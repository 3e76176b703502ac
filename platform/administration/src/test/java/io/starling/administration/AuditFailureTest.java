package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.audit.AuditLog;
import io.starling.administration.audit.AuditVerification;
import io.starling.administration.audit.AuditWitness;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.MemoryChanges;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes when the audit log cannot be written. */
class AuditFailureTest {

  private static final Uri MASTER = Uri.of("starling.master");

  @TempDir private Path directory;
  private final SecurityDirectory realms = new SecurityDirectory();

  private AdminProcedures procedures(AdminAct.Witness witness) {
    realms.merge(
        new RealmContent(
            RealmDefinition.of(MASTER),
            List.of(User.of("admin")),
            List.of(),
            List.of(),
            List.of(
                new Grant(
                    new Role.OfUser("admin"),
                    new Resource(Uri.of("starling."), MatchPolicy.PREFIX),
                    Grant.Effect.ALLOW,
                    Set.of("wamp.call")))));
    return new AdminProcedures(
        new AdminContext(
            realms,
            new MemoryChanges(realms),
            (password, methods) -> List.of(),
            (user, password) -> false,
            RealmSettings::lenient,
            witness,
            new Uploads(0)),
        MASTER,
        Runnable::run);
  }

  private static Object call(AdminProcedures procedures, String procedure, Object... args) {
    TestCall call = new TestCall(MASTER.text(), "admin", "starling." + procedure, Map.of(), args);
    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
    return call.answer();
  }

  private AuditLog log() throws IOException {
    return AuditLog.open(directory, 1 << 20, Duration.ZERO, InstantSource.system());
  }

  @Test
  void whereItIsRequiredTheCallerIsToldAndThenNothingIsChangedAnyMore() throws IOException {
    AuditLog log = log();
    AuditWitness witness = new AuditWitness(log, MASTER, true);
    AdminProcedures procedures = procedures(witness);
    assertThat(call(procedures, "group.add", Map.of("name", "before"))).isInstanceOf(Map.class);

    log.close(); // As a disk that fails.

    assertThat(call(procedures, "group.add", Map.of("name", "after")))
        .asString()
        .startsWith("starling.error.audit_failed: nothing was changed");
    assertThat(realms.realm(MASTER).rules().groups()).containsOnlyKeys("before");
    assertThat(call(procedures, "group.list"))
        .as("questions are answered")
        .isInstanceOf(List.class);
  }

  @Test
  void whenTheLogTakesLinesAgainOneTellsHowManyAreMissing() throws IOException {
    AuditLog log = AuditLog.open(directory, 1, Duration.ZERO, InstantSource.system());
    AdminProcedures procedures = procedures(new AuditWitness(log, MASTER, true));
    assertThat(call(procedures, "group.add", Map.of("name", "first"))).isInstanceOf(Map.class);

    Path obstacle = Files.createDirectory(directory.resolve("audit-000000000002.jsonl"));
    assertThat(call(procedures, "group.add", Map.of("name", "unwritten")))
        .asString()
        .startsWith("starling.error.audit_failed: the action was performed");
    assertThat(call(procedures, "group.add", Map.of("name", "refused")))
        .asString()
        .startsWith("starling.error.audit_failed: nothing was changed");

    Files.delete(obstacle);
    assertThat(call(procedures, "group.add", Map.of("name", "last"))).isInstanceOf(Map.class);
    assertThat(obstacle).content().contains("\"procedure\":\"missing\",\"number\":2,");
    assertThat(AuditVerification.of(directory))
        .extracting(AuditVerification::lines, AuditVerification::problem)
        .containsExactly(3L, null);
  }

  @Test
  void theCallThatFindsItOutIsDoneAndSaysSo() {
    AdminProcedures procedures = procedures(act -> false);
    assertThat(call(procedures, "group.add", Map.of("name", "staff")))
        .asString()
        .startsWith("starling.error.audit_failed: the action was performed but not recorded");
    assertThat(realms.realm(MASTER).rules().groups()).containsOnlyKeys("staff");
  }

  @Test
  void whereItIsNotRequiredItIsCounted() throws IOException {
    AuditLog log = log();
    AuditWitness witness = new AuditWitness(log, MASTER, false);
    AdminProcedures procedures = procedures(witness);
    log.close();

    assertThat(call(procedures, "group.add", Map.of("name", "staff"))).isInstanceOf(Map.class);
    assertThat(witness.failures()).isEqualTo(1);
  }
}
