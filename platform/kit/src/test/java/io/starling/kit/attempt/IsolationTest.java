package io.starling.kit.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.attempt.AttemptRules.Fate;
import io.starling.kit.attempt.AttemptRules.Ruling;
import io.starling.kit.attempt.Verdict.Cause;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Poison jobs in a steady stream of others, while a job on another worker never ends. */
@Sweep
class IsolationTest {

  private static final int STEP_MILLIS = 100;
  private static final int JOBS = 600;

  private static final class Job {
    long arrival;
    boolean isPoison;
    Tally tally = Tally.NONE;
    int worker;

    /** When its attempt or its pause ends. */
    long due;
  }

  private final Isolation<Job> isolation = new Isolation<>();
  private final Queue<Job> ready = new PriorityQueue<>(Comparator.comparing(job -> job.arrival));
  private final Queue<Job> paused = new PriorityQueue<>(Comparator.comparing(job -> job.due));
  private final Queue<Job> running = new PriorityQueue<>(Comparator.comparing(job -> job.due));
  private final List<Job> failed = new ArrayList<>();
  private Random random;
  private AttemptRules rules;
  private int completed;
  private long now;

  static LongStream seeds() {
    return Seeds.stream(50);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onlyPoisonJobsFailAndNoOtherJobWaitsLong(long seed) {
    random = new Random(seed);
    rules = new AttemptRules(random.nextInt(2, 6), RetrySchedule.DEFAULT.backoff(), true, true);
    int workers = random.nextInt(1, 4);
    for (int i = 0; i < JOBS; i++) {
      Job job = new Job();
      job.arrival = random.nextLong(120_000);
      job.due = job.arrival;
      job.isPoison = i < 6;
      paused.add(job);
    }
    isolation.started(new Job(), now);

    for (; completed + failed.size() < JOBS; now += STEP_MILLIS) {
      assertThat(now).isLessThan(600_000);
      endAttempts();
      startAttempts(workers);
    }

    assertThat(failed).hasSize(6).allMatch(job -> job.isPoison);
    assertThat(failed).allMatch(job -> job.tally.attempts() == rules.attempts() + 3);
  }

  private void startAttempts(int workers) {
    while (!paused.isEmpty() && paused.element().due <= now) {
      Job job = paused.remove();
      if (!isolation.setAside(job, job.tally)) {
        ready.add(job);
      }
    }
    for (Job job = isolation.nextSuspect(now); job != null; job = isolation.nextSuspect(now)) {
      isolation.admit(job);
      ready.add(job);
    }
    while (!ready.isEmpty() && isolation.mayStart(ready.element(), now)) {
      Job job = ready.remove();
      if (!job.tally.isSuspect()) {
        assertThat(now - job.due).as("an ordinary job's wait").isLessThanOrEqualTo(10_000);
      }
      isolation.started(job, now);
      job.worker = random.nextInt(workers);
      job.due = now + random.nextLong(3_000);
      running.add(job);
    }
  }

  private void endAttempts() {
    while (!running.isEmpty() && running.element().due <= now) {
      Job job = running.element();
      if (job.isPoison) {
        running.stream().filter(it -> it.worker == job.worker).toList().forEach(this::crash);
      } else {
        end(job);
        completed++;
      }
    }
  }

  private void crash(Job job) {
    Ruling ruling = rules.judge(job.tally, Verdict.of(Cause.CRASH), isolation.isAlone(job), random);
    end(job);
    job.tally = ruling.tally();
    job.due = now + ruling.pauseMillis();
    (ruling.fate() == Fate.RETRIED ? paused : failed).add(job);
  }

  private void end(Job job) {
    running.remove(job);
    isolation.ended();
    isolation.remove(job);
  }
}
