package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.protocol.NodeRequest.Vacancy;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Asks a callee's {@link Vacancies}, on whichever loop or node they are. A refusal counts as no
 * room.
 *
 * <p>Threads: belongs to one loop.
 */
final class VacancyQuestions {

  private final Loop loop;
  private final Procedures procedures;
  private final NodeRequests requests;

  VacancyQuestions(Loop loop, Procedures procedures, NodeRequests requests) {
    this.loop = loop;
    this.procedures = procedures;
    this.requests = requests.waiting(Vacancies.PATIENCE);
  }

  void addTo(MetaProcedures meta) {
    meta.serve(Vacancy.class, this::answer);
  }

  /** Reports once, by mail on this loop, how many calls the callee can be offered. */
  void ask(Callee callee, IntConsumer slots) {
    switch (callee) {
      case LocalCallee local -> {
        Loop home = local.home.loop();
        IntConsumer reply = free -> home.post(loop, () -> slots.accept(free), 0);
        loop.post(home, () -> local.vacancies().await(reply), 0);
      }
      case RemoteCallee remote ->
          requests.ask(
              List.of(remote.node),
              new Vacancy(remote.registration, remote.session()),
              replies -> {
                int free = Reply.results(replies).stream().findFirst().orElse(0L).intValue();
                loop.post(loop, () -> slots.accept(free), 0);
              });
    }
  }

  private void answer(Vacancy request, MetaCall call, Consumer<Long> reply) {
    Registration registration = procedures.get(request.registration());
    if (registration != null
        && registration.find(request.session()) instanceof LocalCallee callee) {
      ask(callee, free -> reply.accept((long) free));
    } else {
      reply.accept(0L);
    }
  }
}
