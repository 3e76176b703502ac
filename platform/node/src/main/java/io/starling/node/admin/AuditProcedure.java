package io.starling.node.admin;

import static io.starling.administration.Argument.instant;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.audit.AuditSearch;
import io.starling.node.cluster.NodeReports;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The procedure {@code starling.audit.read}, which merges the audit logs of all nodes.
 *
 * <p>Threads: safe for all, except event loops.
 */
final class AuditProcedure {

  private static final String REPORT = "node.audit";
  private static final String WARNING = "warning";
  private static final int ENTRIES_MAX = 100;
  private static final int SEARCH_LENGTH_MAX = 1_000;

  private static final String ENTRY_SHAPE =
      """
      AuditEntry {
        node: string, seq: integer, time: instant, procedure?: string, realm?: string,
        object?: string, error?: string | null, before?: {*: any} | null, after?: {*: any} | null,
        arguments?: {*: any}, number?: integer, omitted?: string,
        removed?: {seq: integer, hash: string},
        who?: {realm: string, authid: string, authrole: string, authmethod: string, name?: string,
          session: integer, address: string | null, transport: string, listener: string}
      }
      """;

  private final NodeReports reports;
  private final @Nullable Path folder;

  /** The folder is null if this node keeps no audit log. */
  AuditProcedure(NodeReports reports, @Nullable Path folder) {
    this.reports = reports;
    this.folder = folder;
    reports.addQuery(REPORT, this::searchHere);
  }

  AdminProcedure declaration() {
    return AdminProcedure.ofMaster("audit.read", this::read)
        .returns(ENTRY_SHAPE + "[]")
        .keywords(text("search"), instant("before"), number("limit"), text("after"))
        .at("GET /audit");
  }

  private Object read(AdminCall call) {
    long limit = Math.min(call.numberKeyword("limit", ENTRIES_MAX), ENTRIES_MAX);
    String search = Objects.requireNonNullElse(call.textKeyword("search"), "");
    if (search.length() > SEARCH_LENGTH_MAX) {
      throw AdminException.invalid("search: at most " + SEARCH_LENGTH_MAX + " characters");
    }
    Instant before = call.instantKeyword("before", Instant.MAX);
    AuditCursor start = AuditCursor.of(call.textKeyword("after"), before);
    Map<String, Object> query =
        Map.of(
            "search",
            search,
            "before",
            start.before().toString(),
            "limit",
            start.seen() + limit + 1);
    List<Map<Object, Object>> entries = new ArrayList<>();
    for (Map<Object, Object> row : ClusterOverview.rows(call, reports.ask(REPORT, query))) {
      if (row.get(WARNING) instanceof String warning) {
        call.warn("node " + row.get("node") + " " + warning);
      } else {
        entries.add(row);
      }
    }
    entries.sort(
        Comparator.comparing(AuditProcedure::timeOf)
            .reversed()
            .thenComparing(entry -> String.valueOf(entry.get("node"))));
    List<Instant> times = entries.stream().map(AuditProcedure::timeOf).toList();
    int first = start.indexIn(times);
    int end = (int) Math.min(first + limit, entries.size());
    if (end < entries.size()) {
      call.continuesAfter(AuditCursor.after(times.subList(0, end)).text());
    }
    return entries.subList(first, end);
  }

  private static Instant timeOf(Map<Object, Object> entry) {
    return Instant.parse(String.valueOf(entry.get("time")));
  }

  /** Returns the entries, followed by a row with a warning if some may be missing. */
  private Object searchHere(Map<?, ?> query) {
    if (folder == null) {
      return List.of(Map.of(WARNING, "keeps no audit log; see security.audit"));
    }
    AuditSearch search =
        new AuditSearch(
            String.valueOf(query.get("search")),
            Instant.parse(String.valueOf(query.get("before"))),
            query.get("limit") instanceof Long limit ? limit.intValue() : ENTRIES_MAX);
    try {
      AuditSearch.Found found = search.in(folder);
      List<Object> rows = new ArrayList<>(found.entries());
      if (found.isCut()) {
        int mebibytes = AuditSearch.SCAN_BYTES >> 20;
        rows.add(
            Map.of(WARNING, "searched only the latest " + mebibytes + " MiB of its audit log"));
      }
      return rows;
    } catch (IOException e) {
      return List.of(Map.of(WARNING, "cannot read its audit log: " + FileTrouble.withFile(e)));
    }
  }
}
