package io.starling.router.session;

import io.starling.router.diagnostics.traffic.Busiest;
import io.starling.router.diagnostics.traffic.Busiest.Kind;
import io.starling.router.diagnostics.traffic.Traffic;
import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.diagnostics.traffic.Traffic.Subject;
import io.starling.router.loop.Loop;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.Passage.Party;
import io.starling.router.protocol.NodeRequest.RankTraffic;
import io.starling.router.protocol.NodeRequest.RankTraffic.Row;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the traffic of the last minute for administrators, across all nodes, in one realm or all.
 *
 * <p>Threads: belongs to one loop.
 */
@SuppressWarnings("EnumOrdinal") // Sums are indexed by their measure's ordinal.
final class TrafficMeta {

  /** Each loop and node reports this many rows per measure, which are merged and cut again. */
  private static final int TOLD = 50;

  private static final int USUAL = 10;

  /** A loop lists the users of this many sessions, and then only those of large sessions. */
  private static final int LISTED_SESSIONS = 8_000;

  private static final int LARGE_SESSION_BYTES = 16 << 10;

  private final Sessions sessions;

  TrafficMeta(Sessions sessions) {
    this.sessions = sessions;
  }

  void addTo(MetaProcedures procedures) {
    procedures.serve(
        RankTraffic.class,
        (request, call, reply) ->
            ofThisNode(
                request.realm(), call, here -> reply.accept(here.first(TOLD).rows(Row::new))));
    procedures.addInside(
        RankTraffic.class,
        (request, call) ->
            ofThisNode(
                request.realm(),
                call,
                here ->
                    procedures.surveyOthers(
                        call, request, replies -> answer(call, here, replies))));
  }

  private static void answer(MetaCall call, Busiest here, List<Reply<List<Row>>> replies) {
    Reply.results(replies).forEach(rows -> rows.forEach(row -> here.add(row.label(), row.sums())));
    int most = (int) Math.min(TOLD, call.positiveKeyword("limit", USUAL));
    call.result(here.first(most).view(), replies);
  }

  private void ofThisNode(@Nullable Uri realm, MetaCall call, Consumer<Busiest> then) {
    LoopPoll.ask(
        call,
        sessions.ofAllLoops().stream()
            .map(each -> new Question<>(each.loop(), () -> ofLoop(each, realm)))
            .toList(),
        parts -> {
          Busiest all = new Busiest();
          parts.forEach(all::addAll);
          sessions
              .loop()
              .values()
              .node()
              .forEachRealm(
                  (owner, bytes) -> {
                    if (realm == null || realm.equals(owner)) {
                      all.addMemory(owner.text(), null, bytes);
                    }
                  });
          then.accept(all);
        });
  }

  private static Busiest ofLoop(Sessions sessions, @Nullable Uri realm) {
    Loop loop = sessions.loop();
    Busiest busiest = new Busiest();
    Map<Long, Client> clients = new HashMap<>();
    BiConsumer<Subject, long[]> counted =
        (subject, sums) -> {
          if (realm == null || realm.equals(subject.realm())) {
            add(busiest, clients, subject, sums);
          }
        };
    loop.traffic().forEach(loop.now(), counted);
    sessions.forEachSession(session -> addOpenCalls(session, counted));
    clients.forEach((id, client) -> client.addTo(busiest, sessions.find(id)));
    addMemory(busiest, sessions, realm);
    return busiest.first(TOLD);
  }

  private static void addMemory(Busiest busiest, Sessions sessions, @Nullable Uri only) {
    Map<Uri, Long> realms = new HashMap<>();
    int[] listed = {0};
    sessions.forEachSession(
        session -> {
          Uri realm = session.realm().settings().uri();
          if (only == null || only.equals(realm)) {
            long bytes = session.weight();
            realms.merge(realm, bytes, Long::sum);
            if (listed[0]++ < LISTED_SESSIONS || bytes > LARGE_SESSION_BYTES) {
              busiest.addMemory(realm.text(), session.principal().authid(), bytes);
            }
          }
        });
    realms.forEach((realm, bytes) -> busiest.addMemory(realm.text(), null, bytes));
  }

  /** A callee that never answers has no finished calls, so its open calls are added on request. */
  private static void addOpenCalls(Session callee, BiConsumer<Subject, long[]> counted) {
    if (callee.isInCall()) {
      Uri realm = callee.realm().settings().uri();
      Party party = callee.party();
      callee
          .participant()
          .forEachInvocation(
              (uri, age) ->
                  counted.accept(new Subject(realm, party, uri), Traffic.ofOpenCall(age)));
    }
  }

  private static void add(
      Busiest busiest, Map<Long, Client> clients, Subject subject, long[] sums) {
    long session = subject.client().session();
    Uri uri = subject.uri();
    if (uri != null && subject.isCaller()) {
      busiest.addCaller(subject.realm().text(), subject.client().authid(), uri.text(), sums);
      return;
    }
    if (uri != null) {
      busiest.add(
          session == 0 ? Kind.TOPIC : Kind.PROCEDURE, subject.realm().text(), uri.text(), sums);
    }
    if (session != 0) {
      long[] ofClient = uri == null ? sums : onlyTime(sums);
      clients.merge(session, new Client(subject, ofClient), Client::with);
    }
  }

  /** Keeps only the time, because a callee's calls are counted for their callers. */
  private static long[] onlyTime(long[] ofCallee) {
    long[] sums = new long[ofCallee.length];
    sums[Measure.TIME.ordinal()] = ofCallee[Measure.TIME.ordinal()];
    return sums;
  }

  /** One session's sent traffic, and the time that it took to answer calls. */
  @SuppressWarnings("ArrayRecordComponent") // Clients are never compared.
  private record Client(Subject subject, long[] sums) {

    Client with(Client other) {
      return new Client(subject, Busiest.sum(sums, other.sums));
    }

    /**
     * Adds this client to a ranking.
     *
     * @param session null if it has ended
     */
    void addTo(Busiest busiest, @Nullable Session session) {
      sums[Measure.QUEUE.ordinal()] = session == null ? 0 : session.link().queuedBytes();
      busiest.addSession(subject.realm().text(), subject.client(), sums);
    }
  }
}
