package io.starling.node.admin;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.node.cluster.NodeReports;
import io.starling.node.host.DepartureFile;
import io.starling.node.storage.StorageStage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.cluster.*}. */
final class ClusterProcedures {

  private static final String MEMBER_SHAPE =
      """
      Member {
        name: string, id: string, self: boolean, state: string, replaced: boolean,
        address: string | null, started_at: integer, not_linked_to: string[]
      }
      """;

  private final NodeParts node;
  private final @Nullable ClusterNode cluster;
  private final StorageStage storage;

  ClusterProcedures(NodeParts node, ClientMover clients) {
    this.node = node;
    this.storage = node.storage();
    this.cluster = node.cluster().node();
    Departure departure =
        new Departure(clients, storage.data(), storage::isDiskFull, this::forgetSelf);
    node.cluster().reports().addAddressed(Departure.QUERY, departure::answer);
  }

  List<AdminProcedure> all() {
    return List.of(
        ofMaster("cluster.status", _ -> status()).returns(ClusterView.SHAPE).at("GET /cluster"),
        ofMaster("cluster.members", _ -> members())
            .returns(MEMBER_SHAPE + "[]")
            .at("GET /cluster/members"),
        ofMaster("cluster.forget", this::forget, text("name"))
            .returns("Member")
            .keywords(flag("force"))
            .tells("cluster.member_forgotten")
            .at("DELETE /cluster/members/{name}"),
        ofMaster("cluster.leave", this::leave)
            .returns("Member")
            .keywords(flag("force"))
            .selectsBy(text("node"))
            .tells("cluster.member_left")
            .withOwnTimeLimit()
            .at("POST /cluster/leave"),
        ofMaster("cluster.leave", this::leave, text("node").optional())
            .keywords(flag("force"))
            .selectsBy(text("node"))
            .tells("cluster.member_left")
            .onlyForBondy(),
        ofMaster("cluster.info", _ -> bondyInfo()).onlyForBondy());
  }

  private Map<String, @Nullable Object> status() {
    return cluster == null
        ? ClusterView.alone()
        : ClusterView.of(cluster.status(), cluster::behind);
  }

  private List<Map<String, @Nullable Object>> members() {
    return cluster == null
        ? List.of()
        : cluster.members().stream().map(ClusterProcedures::view).toList();
  }

  private Object bondyInfo() {
    List<Object> addresses = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (ClusterMember member : cluster == null ? List.<ClusterMember>of() : cluster.members()) {
      String address = member.address();
      int colon = address.lastIndexOf(':');
      if (member.self() && colon > 0) {
        addresses.add(
            Map.of(
                "ip",
                address.substring(0, colon),
                "port",
                Long.valueOf(address.substring(colon + 1))));
      } else if (!member.self() && member.up()) {
        others.add(member.name());
      }
    }
    return Map.of(
        "node_spec",
        Map.of("name", storage.nodeName(), "listen_addrs", addresses),
        "nodes",
        others);
  }

  private List<ClusterMember> named(String name) {
    List<ClusterMember> meant =
        joined().members().stream()
            .filter(member -> name.equals(member.name()) || name.equals(member.id().toString()))
            .toList();
    if (meant.isEmpty()) {
      throw NodeReports.unknownMember(name);
    }
    return meant;
  }

  private Object forget(AdminCall call) {
    String name = call.text(0);
    List<ClusterMember> down =
        named(name).stream().filter(Predicate.not(ClusterMember::up)).toList();
    if (down.isEmpty()) {
      throw AdminException.invalid(
          name + " is up; to remove it, run 'starling cluster leave " + name + "'");
    }
    if (down.size() > 1) {
      throw AdminException.invalid(
          "several members have this name; specify the id: "
              + String.join(", ", down.stream().map(member -> member.id().toString()).toList()));
    }
    removal(call, down.getFirst()).forget();
    return view(down.getFirst());
  }

  private Object leave(AdminCall call) {
    boolean isPositional = !call.call().args().isEmpty();
    if (isPositional && call.textKeyword("node") != null) {
      throw AdminException.invalid("name the node either as an argument or as a keyword");
    }
    String name =
        isPositional
            ? call.text(0)
            : Objects.requireNonNullElse(call.textKeyword("node"), storage.nodeName());
    ClusterMember member =
        named(name).stream()
            .filter(ClusterMember::up)
            .findFirst()
            .orElseThrow(
                () ->
                    AdminException.invalid(
                        name
                            + " is down; start it, or run 'starling cluster forget "
                            + name
                            + "'"));
    removal(call, member).leave();
    Map<String, @Nullable Object> removed = view(member);
    removed.put("state", "left");
    return removed;
  }

  private void forgetSelf() {
    String instance = storage.configuration().node().instance();
    if (instance != null) {
      DepartureFile.write(
          storage.path(), instance, storage.administration().nodeId(), storage.data().folders());
    }
    joined().forget(storage.administration().nodeId());
  }

  private ClusterNode joined() {
    if (cluster == null) {
      throw AdminException.invalid("this node is not in a cluster");
    }
    return cluster;
  }

  private MemberRemoval removal(AdminCall call, ClusterMember member) {
    call.about(member.name());
    return new MemberRemoval(node, call, member);
  }

  private static Map<String, @Nullable Object> view(ClusterMember member) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("name", member.name());
    view.put("id", member.id().toString());
    view.put("self", member.self());
    view.put("state", member.up() ? "up" : "down");
    view.put("replaced", member.replaced());
    view.put("address", member.address().isEmpty() ? null : member.address());
    view.put("started_at", member.startedMillis() / 1_000);
    view.put("not_linked_to", member.missing());
    return view;
  }
}
