package io.starling.distribution.attempts;

import static io.starling.simulator.VirtualWait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.ClientConfig;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.SimulatedProcess;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.wamp.message.InvocationPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The same situations for consumers, webhooks and tasks. A webhook's receiver has no session, so it
 * can neither be detached nor announce that it stops.
 */
@FullTier
@InVirtualTime
class AttemptRulesTest {
  private static final long POISON = 0;
  private static final long QUICK = 99;

  private record Call(long job, Duration time, CompletableFuture<Answer> answer) {
    void answerSoon(Answer value) {
      answer.completeOnTimeout(value, 2, TimeUnit.SECONDS);
    }
  }

  @TempDir private Path folder;

  private final List<Call> calls = new ArrayList<>();
  private final List<Call> crashed = new ArrayList<>();
  private Consumer<Call> behavior = _ -> {};
  private Duration drainTimeout = Duration.ZERO;
  private int attempts = Engine.ATTEMPTS;
  private Engine engine;
  private TestNode node;
  private WampClient admin;
  private WampClient client;
  private SimulatedProcess process;
  private WampClient worker;

  @ParameterizedTest
  @EnumSource
  void jobsOutlastAnOutage(Engine tested) throws Exception {
    start(tested, "1s", "8s");
    Duration end = now().plusSeconds(6);
    behavior = call -> call.answer.complete(now().compareTo(end) < 0 ? Answer.ERROR : Answer.DONE);

    submit(3);

    awaitEnd(0);
    assertThat(pauseBefore(1)).isBetween(900L, 1_300L);
    assertThat(pauseBefore(2)).isBetween(7_200L, 8_300L);
  }

  @ParameterizedTest
  @EnumSource
  void aWorkerChoosesThePauseAndStillUsesAnAttempt(Engine tested) throws Exception {
    start(tested, "1s");
    behavior =
        call -> call.answer.complete(calls.size() == 1 ? Answer.RETRY_IN_20_SECONDS : Answer.ERROR);

    submit(1);

    awaitEnd(1);
    assertThat(calls).hasSize(Engine.ATTEMPTS);
    assertThat(pauseBefore(1)).isBetween(19_900L, 20_300L);
  }

  /** A webhook believes only the third refusal, because broken receivers send such statuses too. */
  @ParameterizedTest
  @CsvSource({"CONSUMER, 1", "WEBHOOK, 3", "TASK, 1"})
  void aRejectionIsFinal(Engine tested, int refusals) throws Exception {
    start(tested, "1s");
    behavior = call -> call.answer.complete(Answer.REJECT);

    submit(1);

    awaitEnd(1);
    assertThat(calls).hasSize(refusals);
  }

  @ParameterizedTest
  @EnumSource
  void aPoisonJobFailsAloneAndItsNeighborsKeepAllTheirAttempts(Engine tested) throws Exception {
    start(tested, "1s");
    // Apart from the crashes, each neighbor fails twice by itself.
    behavior =
        call -> {
          if (call.job == QUICK) {
            call.answer.complete(Answer.DONE);
          } else {
            call.answerSoon(answersTo(call.job) < 2 ? Answer.ERROR : Answer.DONE);
          }
        };

    submit(4);
    int crashes = 0;
    for (Duration end = now().plusSeconds(60); now().compareTo(end) < 0; Thread.sleep(100)) {
      if (callsOf(POISON).size() > crashes) {
        crashes++;
        Thread.sleep(500);
        crashWorker();
        Thread.sleep(100);
        engine.submit(client, QUICK); // It keeps a webhook's circuit breaker closed.
      }
    }

    awaitEnd(1);
    assertThat(crashes).isBetween(Engine.ATTEMPTS + 2, Engine.ATTEMPTS + 3);
    assertThat(List.of(1, 2, 3)).allSatisfy(job -> assertThat(answersTo(job)).isEqualTo(3));
  }

  @ParameterizedTest
  @EnumSource(names = {"CONSUMER", "TASK"})
  void jobsThatHaveAnAttemptLeftRunTogetherAfterCrashes(Engine tested) throws Exception {
    attempts = 5;
    start(tested, "1s");
    submit(60);
    for (int crash = 1; crash < attempts; crash++) {
      awaitCalls(60 * crash);
      crashWorker();
    }
    behavior = call -> call.answerSoon(Answer.DONE);

    Thread.sleep(Duration.ofSeconds(8));

    assertThat(calls.stream().filter(call -> call.answer.isDone()).count()).isEqualTo(60);
    awaitEnd(0);
  }

  @ParameterizedTest
  @EnumSource(names = {"CONSUMER", "TASK"})
  void aNewJobDoesNotWaitForSuspects(Engine tested) throws Exception {
    attempts = 2;
    start(tested, "1s");
    submit(15);
    for (int crash = 1; crash <= attempts; crash++) {
      awaitCalls(15 * crash);
      crashWorker();
    }
    Thread.sleep(Duration.ofSeconds(5));
    assertThat(calls).as("ten suspects run, and five wait").hasSize(30 + 10);

    Duration submitted = now();
    engine.submit(client, QUICK);

    assertThat(awaitCall(QUICK, 1).time.minus(submitted)).isLessThan(Duration.ofSeconds(1));
    behavior = call -> call.answerSoon(Answer.DONE);
    calls.subList(30, calls.size()).forEach(behavior);
    awaitEnd(0);
  }

  @Test
  void aCrashRepeatsNoTaskThatHasOneAttempt() throws Exception {
    attempts = 1;
    start(Engine.TASK, "1s");
    submit(3);
    awaitCalls(3);

    crashWorker();

    awaitEnd(3);
    assertThat(calls).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"CONSUMER, PT0S", "CONSUMER, PT1S", "TASK, PT0S", "TASK, PT1S"})
  void deploymentsCostNeitherAnAttemptNorAPause(Engine tested, Duration drain) throws Exception {
    drainTimeout = drain;
    start(tested, "1h");

    submit(1);
    for (int deployment = 1; deployment <= 5; deployment++) {
      awaitCall(0, deployment);
      worker.close();
      startWorker();
    }
    awaitCall(0, 6).answer.complete(Answer.DONE);

    awaitEnd(0);
  }

  @ParameterizedTest
  @EnumSource(names = {"CONSUMER", "TASK"})
  void aJobThatAlwaysMakesItsWorkerExitIsGivenUp(Engine tested) throws Exception {
    start(tested, "100ms");

    submit(1);
    for (int exit = 1; exit <= 10 + Engine.ATTEMPTS; exit++) {
      awaitCall(POISON, exit);
      worker.close();
      startWorker();
    }

    awaitEnd(1);
    assertThat(calls).hasSize(10 + Engine.ATTEMPTS);
  }

  @ParameterizedTest
  @EnumSource(names = {"CONSUMER", "TASK"})
  void theDetachedSessionOfAKilledWorkerCostsNoAttempt(Engine tested) throws Exception {
    start(tested, "100ms");
    submit(2);
    awaitCalls(2);

    process.kill();
    Thread.sleep(Duration.ofSeconds(25));
    behavior =
        call ->
            call.answer.complete(
                callsOf(call.job).size() <= Engine.ATTEMPTS ? Answer.ERROR : Answer.DONE);
    startWorker();

    awaitEnd(0);
  }

  private void start(Engine tested, String... backoff) throws IOException {
    engine = tested;
    node =
        TestNode.start(
            folder,
            """
            tasks: {space-left: 0}
            outbound: {allow: [127.0.0.1/32]}
            realms: [{uri: shop, security_enabled: false}]
            """);
    admin = node.administrator();
    client = node.join(Engine.REALM, Authentication.anonymous());
    startWorker();
    engine.create(admin, attempts, List.of(backoff));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void startWorker() {
    process = Simulation.current().newProcess("worker");
    Runnable main = engine == Engine.WEBHOOK ? () -> HttpWorker.listen(this::work) : this::register;
    CompletableFuture.runAsync(main, process::start).join();
  }

  private void crashWorker() {
    calls.stream().filter(call -> !call.answer.isDone()).forEach(crashed::add);
    process.kill();
    startWorker();
  }

  private void register() {
    String url = "rs://" + node.node().listeners().get("raw-tcp").getFirst();
    worker =
        WampClient.connect(
                ClientConfig.builder(url, Engine.REALM)
                    .resumable()
                    .drainTimeout(drainTimeout)
                    .build())
            .join();
    worker
        .register(
            RegisterRequest.of(Engine.PROCEDURE).withInvoke(InvocationPolicy.ROUNDROBIN),
            call -> work((Long) call.args().getFirst()).thenApply(Answer::inWamp))
        .join();
  }

  private CompletableFuture<Answer> work(long job) {
    Call call = new Call(job, now(), new CompletableFuture<>());
    calls.add(call);
    behavior.accept(call);
    return call.answer;
  }

  private void submit(int jobs) {

    LongStream.range(0, jobs).forEach(job -> engine.submit(client, job));
  }

  private List<Call> callsOf(long job) {
    return calls.stream().filter(call -> call.job == job).toList();
  }

  private long answersTo(long job) {
    return callsOf(job).stream().filter(it -> it.answer.isDone() && !crashed.contains(it)).count();
  }

  private void awaitCalls(int count) {
    await().until(() -> calls.size() == count);
  }

  private Call awaitCall(long job, int number) {
    return await().until(() -> callsOf(job), found -> found.size() >= number).get(number - 1);
  }

  /** Returns the milliseconds between a retry of the first job and the call before it. */
  private long pauseBefore(int retry) {
    return callsOf(0).get(retry).time.minus(callsOf(0).get(retry - 1).time).toMillis();
  }

  private void awaitEnd(long givenUp) throws InterruptedException {
    int polls = 0;
    do {
      assertThat(polls++).as("polls until all jobs have ended").isLessThan(30);
      Thread.sleep(Duration.ofSeconds(2));
    } while (!engine.isIdle(admin));
    Thread.sleep(Duration.ofSeconds(3)); // A consumer counts its dead letters in the background.
    assertThat(engine.givenUp(admin)).isEqualTo(givenUp);
  }

  private static Duration now() {
    return Simulation.current().elapsed();
  }
}
