package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class UnfinishedWorkTest {

  @Test
  void openWorkOutlastsSweepsAndReportsItsEnd() {
    UnfinishedWork work = new UnfinishedWork();
    CompletableFuture<String> early = new CompletableFuture<>();
    CompletableFuture<String> late = new CompletableFuture<>();
    List<Boolean> reports = new ArrayList<>();
    work.add(early);
    for (int i = 0; i < 1000; i++) {
      work.add(CompletableFuture.completedFuture(i));
    }
    work.await(List.of(), null, () -> reports.add(work.isFinished()));
    work.add(late);
    reports.clear();

    early.cancel(false);
    late.complete("sent");

    assertThat(reports).containsExactly(false, true);
  }

  @Test
  void aPublicationThatACallbackStartsIsAwaitedToo() {
    UnfinishedWork work = new UnfinishedWork();
    CompletableFuture<String> first = new CompletableFuture<>();
    List<Boolean> reports = new ArrayList<>();
    work.add(first);
    CompletableFuture<?> ignored = first.thenRun(() -> work.add(new CompletableFuture<>()));
    work.await(List.of(), null, () -> reports.add(work.isFinished()));

    first.complete("sent");

    assertThat(reports).containsExactly(false);
  }
}
