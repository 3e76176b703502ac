package io.starling.contract.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.node.Tenant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A realm in which an ordinary user repeats a script. Topics under {@code com.} have a durable
 * history, procedures under {@code open.} never answer, and those under {@code job.} are durable.
 */
final class Scene implements Load.Lasting {

  /** One repetition. */
  @FunctionalInterface
  interface Script {
    void play(Scene scene, int number) throws IOException;
  }

  private static final String POLICY =
      """
      name: jobs
      uri: job.
      match: prefix
      durable: true
      tasks: {attempts: 100, concurrency: 10000, details_arg: task}
      """;

  final Tenant tenant;
  final LargeFields large;

  private final Set<String> subjects;
  private final Script script;
  private final Set<String> used = ConcurrentHashMap.newKeySet();
  private final List<User> sessions = new ArrayList<>();
  private User user;
  private Worker worker;

  private Scene(Tenant tenant, LargeFields large, Set<String> subjects, Script script)
      throws IOException {
    this.tenant = tenant;
    this.large = large;
    this.subjects = subjects;
    this.script = script;
    tenant.keepHistory();
    tenant.call("policy.load", Tenant.REALM, POLICY);
    for (String subject : subjects) {
      if (subject.contains(".")) {
        grant(subject, "wamp.call");
      }
    }
    connectAll();
  }

  static List<Load> loads() {
    return Stream.of(ProcedureLoads.all(), TaskLoads.all(), OptionLoads.all())
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Returns a load that plays a script.
   *
   * @param subjects separated by white space. The load fails unless the script uses each of them
   */
  static Load load(String name, String subjects, Script script) {
    Set<String> names = Set.of(subjects.strip().split("\\s+", -1));
    return new Load(name, 2, names, (tenant, large) -> new Scene(tenant, large, names, script));
  }

  private void connectAll() throws IOException {
    user = join(Tenant.READER);
    worker = new Worker(join(Tenant.SERVICE), large, used);
  }

  @Override
  public void send(int number) throws IOException {
    script.play(this, number);
    assertThat(subjects).allMatch(used::contains, "used by the script");
  }

  @Override
  public void reconnect() throws IOException {
    Set<Object> interrupted = worker.running();
    sessions.forEach(User::disconnect);
    sessions.clear();
    connectAll();
    tenant.await().until(() -> worker.running().containsAll(interrupted));
  }

  void grant(String prefix, String... permissions) {
    tenant.call(
        "grant.create",
        Tenant.REALM,
        Map.of(
            "permissions",
            List.of(permissions),
            "uri",
            prefix,
            "match",
            "prefix",
            "roles",
            List.of(Tenant.READER)));
  }

  User user() {
    return user;
  }

  Worker worker() {
    return worker;
  }

  User connect() throws IOException {
    sessions.add(new User(tenant, used));
    return sessions.getLast();
  }

  User join(String name) throws IOException {
    return connect().join(name, null, Map.of());
  }

  Object call(String procedure, Object... args) throws IOException {
    return call(user, procedure, List.of(args), Map.of());
  }

  /** Calls with large options, which any procedure could keep. */
  Object call(User caller, String procedure, List<?> args, Map<String, ?> kwargs)
      throws IOException {
    return caller.request(User.CALL, large.structure(0), procedure, args, kwargs);
  }
}
