package io.starling.cluster.wire;

import io.starling.cluster.relay.Parcel;
import io.starling.cluster.relay.Parcel.Kind;
import io.starling.cluster.relay.Relay;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The fields of a batch of parcels. Each content and node id is written once, and then numbered.
 */
final class ParcelFields {

  private static final Kind[] KINDS = Kind.values();

  private ParcelFields() {}

  @SuppressWarnings("EnumOrdinal") // The enum documents that its order is part of the protocol.
  static void write(List<Parcel<Octets>> parcels, FieldWriter out) {
    Map<Octets, Integer> contents = new HashMap<>();
    Map<UUID, Integer> nodes = new HashMap<>();
    for (Parcel<Octets> parcel : parcels) {
      for (UUID node : parcel.path()) {
        if (nodes.putIfAbsent(node, nodes.size()) == null) {
          out.uuid(3, node);
        }
      }
      Octets content = parcel.content();
      if (content != null && contents.putIfAbsent(content, contents.size()) == null) {
        out.bytes(2, content.bytes());
      }
      out.fields(
          1,
          fields -> {
            fields.integer(1, parcel.kind().ordinal());
            fields.integer(2, parcel.link());
            parcel.path().forEach(node -> fields.integer(3, nodes.getOrDefault(node, 0)));
            fields.integer(4, parcel.sequence());
            fields.integer(5, parcel.acknowledged());
            if (content != null) {
              fields.integer(6, contents.getOrDefault(content, 0));
            }
          });
    }
  }

  static List<Parcel<Octets>> read(FieldReader in) {
    List<Octets> contents = new ArrayList<>();
    List<UUID> nodes = new ArrayList<>();
    List<Parcel<Octets>> parcels = new ArrayList<>();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> parcels.add(parcel(in.fields(), contents, nodes));
        case 2 -> contents.add(Octets.of(in.bytes()));
        case 3 -> nodes.add(in.uuid());
        default -> {}
      }
    }
    if (parcels.size() > Relay.BATCH_MAX) {
      throw new WireViolation(
          "expected at most " + Relay.BATCH_MAX + " parcels, found " + parcels.size());
    }
    return parcels;
  }

  private static Parcel<Octets> parcel(FieldReader in, List<Octets> contents, List<UUID> nodes) {
    Kind kind = Kind.ACK;
    long link = 0;
    List<UUID> path = new ArrayList<>();
    long sequence = 0;
    long acknowledged = 0;
    long content = -1;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> kind = KINDS[in.integer(KINDS.length - 1)];
        case 2 -> link = in.integer();
        case 3 -> path.add(numbered(nodes, in.integer(), "a node in the relay path"));
        case 4 -> sequence = in.integer();
        case 5 -> acknowledged = in.integer();
        case 6 -> content = in.integer();
        default -> {}
      }
    }
    if (path.size() < 2 || Set.copyOf(path).size() < path.size()) {
      throw new WireViolation("expected a path of two or more different nodes, found " + path);
    }
    Octets message =
        kind == Kind.MESSAGE ? numbered(contents, content, "a parcel's content") : null;
    return new Parcel<>(kind, link, path, sequence, acknowledged, message);
  }

  private static <T> T numbered(List<T> values, long number, String what) {
    if (number < 0 || number >= values.size()) {
      throw FieldReader.missing(what);
    }
    return values.get((int) number);
  }
}
