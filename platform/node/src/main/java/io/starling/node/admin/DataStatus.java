package io.starling.node.admin;

import static io.starling.administration.AdminProcedure.ofMaster;

import io.starling.administration.AdminProcedure;
import io.starling.kit.data.DataReport;
import io.starling.node.cluster.DataRisks;
import io.starling.node.cluster.DataSurvey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The procedure that shows the {@link DataReport}, for {@code safe-to-stop} and the console. */
record DataStatus(String node, Supplier<Set<String>> members, DataSurvey data) {

  private static final String SHAPE =
      """
      DataStatus {
        nodes: DataHolder {name: string, self: boolean, safe_to_stop: boolean, risks: string[]}[],
        subjects: DataSubject {realm: string, subject: string, copies: integer, replicas: integer,
          items: integer, unit: string, under_replicated: integer, unreachable: integer,
          uncertain: boolean}[]
      }
      """;

  AdminProcedure declaration() {
    return ofMaster("data.status", _ -> view(data.report())).returns(SHAPE).at("GET /cluster/data");
  }

  private Object view(DataReport report) {
    Set<String> names = members.get();
    return Map.of(
        "nodes",
        names.stream().sorted().map(name -> view(report, name)).toList(),
        "subjects",
        report.subjects().stream().map(row -> view(row, report, names.size())).toList());
  }

  private Object view(DataReport report, String name) {
    List<String> risks = new ArrayList<>(DataRisks.without(report, name));
    if (!risks.isEmpty() && report.unknown().isEmpty() && report.answered().equals(Set.of(name))) {
      risks.add(
          "no other node is up, so waiting does not help; start another node, or stop "
              + name
              + " and keep its data directory");
    } else if (report.subjects().stream()
        .anyMatch(row -> row.copies() == 1 && row.onlyOn().getOrDefault(name, 0L) > 0)) {
      risks.add(
          "data with copies: 1 gets no second replica; to move it and remove the node, run"
              + " 'starling cluster leave "
              + name
              + "'");
    }
    if (data.members().mayHaveRunAlone(name)) {
      risks.add(name + " is down, and may have accepted data while it was unreachable");
    }
    if (report.answered().contains(name) && report.hasPartialReplicas()) {
      for (String failed : justFailed(report)) {
        risks.add(
            "the cluster has not yet checked its replicas without "
                + failed
                + (DataSurvey.isStopping(report, failed)
                    ? ", which is stopping"
                    : ", which does not answer"));
      }
    }
    return new TreeMap<>(
        Map.of(
            "name",
            name,
            "self",
            name.equals(node),
            "safe_to_stop",
            risks.isEmpty(),
            "risks",
            risks));
  }

  /**
   * Returns the nodes whose failure the others may not have noticed. If a further node stopped now,
   * they would see both fail together, and could never rule out that the two held all replicas of
   * an item.
   */
  private Set<String> justFailed(DataReport report) {
    Set<String> names = new TreeSet<>(report.unknown().keySet());
    data.members().justFailed().forEach(member -> names.add(member.name()));
    return names;
  }

  /**
   * The report asks for no more replicas than nodes have answered, since no repair could make them.
   * An operator also needs to see the replicas that are missing because a member is down.
   */
  private static Object view(DataReport.Row row, DataReport report, int members) {
    int wanted = Math.min(row.copies(), members);
    int fewest = row.unreachable() > 0 ? 0 : Math.min(wanted, report.answered().size());
    long underReplicated = 0;
    for (Map.Entry<Integer, Long> items : row.byReplicas().entrySet()) {
      fewest = Math.min(fewest, items.getKey());
      underReplicated += items.getKey() < wanted ? items.getValue() : 0;
    }
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("realm", row.subject().realm().text());
    view.put("subject", row.subject().label());
    view.put("copies", row.copies());
    view.put("replicas", fewest);
    view.put("items", row.items());
    view.put("unit", row.subject().itemNoun(row.items()));
    view.put("under_replicated", underReplicated);
    view.put("unreachable", row.unreachable());
    view.put("uncertain", row.isUncertain());
    return view;
  }
}
