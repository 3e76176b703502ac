package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.cluster.link.Greeting.Agreed;
import io.starling.cluster.link.Greeting.Introduced;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.LinkWanted;
import io.starling.cluster.link.Greeting.Proven;
import io.starling.cluster.link.Greeting.Ready;
import io.starling.cluster.link.Greeting.Refused;
import io.starling.cluster.link.Greeting.Tally;
import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.link.Hello.Versions;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.port.Generation;
import io.starling.cluster.port.NodeIdentity;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.FieldReader;
import io.starling.cluster.wire.FieldWriter;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Encodes a greeting as a type and numbered fields, without the length prefix. Unknown fields are
 * skipped. Any malformed input causes a {@link WireViolation}.
 */
final class GreetingCodec {

  private static final int INTRODUCED = 1;
  private static final int PROVEN = 2;
  private static final int AGREED = 3;
  private static final int REFUSED = 4;
  private static final int LANE_OPENED = 5;
  private static final int READY = 6;
  private static final int TUNNEL_WANTED = 7;
  private static final int LINK_WANTED = 8;

  private static final int NUMBER_MAX = (1 << 16) - 1;
  private static final int TEXT_MAX = 512;
  private static final List<Generation.Kind> GENERATION_KINDS = List.of(Generation.Kind.values());

  private GreetingCodec() {}

  static byte[] write(Greeting greeting) {
    ByteBuf out = Unpooled.buffer();
    FieldWriter fields = new FieldWriter(out);
    switch (greeting) {
      case Introduced m -> {
        out.writeByte(INTRODUCED);
        write(m.hello(), fields);
        fields.bytes(13, m.nonce().bytes());
      }
      case Proven m -> {
        out.writeByte(PROVEN);
        m.proofs().forEach(proof -> fields.bytes(1, proof.bytes()));
      }
      case Agreed m -> {
        out.writeByte(AGREED);
        fields.bytes(1, m.ticket().bytes());
        Tally last = m.last();
        if (last != null) {
          fields.integer(2, last.link());
          fields.integer(3, last.events());
        }
        if (m.carrier() != null) {
          fields.text(4, m.carrier());
        }
        Ids ids = m.ids();
        if (ids != null) {
          fields.fields(5, nested -> ControlCodec.writeIds(ids, nested));
        }
      }
      case Refused m -> {
        out.writeByte(REFUSED);
        fields.integer(1, m.refusal().reason().code());
        fields.text(2, m.refusal().text());
      }
      case LaneOpened m -> {
        out.writeByte(LANE_OPENED);
        fields.bytes(1, m.ticket().bytes());
        fields.integer(2, m.number());
      }
      case LinkWanted m -> {
        out.writeByte(LINK_WANTED);
        fields.integer(1, m.link());
      }
      case Ready _ -> out.writeByte(READY);
      case TunnelWanted m -> {
        out.writeByte(TUNNEL_WANTED);
        fields.bytes(1, m.pass().bytes());
        fields.uuid(2, m.node());
      }
    }
    return ByteBufUtil.getBytes(out);
  }

  private static void write(Hello hello, FieldWriter out) {
    out.integer(1, hello.versions().min());
    out.integer(2, hello.versions().max());
    out.text(3, hello.cluster());
    out.text(4, hello.node().name());
    out.uuid(5, hello.node().id());
    out.integer(6, hello.node().start());
    out.text(7, hello.node().version());
    out.uuid(8, hello.process());
    out.integer(9, hello.startedMillis());
    out.integer(10, hello.loops());
    if (hello.advertised() != null) {
      out.text(11, hello.advertised().toString());
    }
    out.integer(12, hello.port());
    if (!hello.node().zone().isEmpty()) {
      out.text(14, hello.node().zone());
    }
    out.fields(15, fields -> write(hello.generation(), fields));
  }

  private static void write(Generation generation, FieldWriter out) {
    out.integer(1, GENERATION_KINDS.indexOf(generation.kind()));
    out.integer(2, generation.id());
    out.integer(3, generation.sinceMillis());
  }

  static Greeting read(byte[] greeting) {
    if (greeting.length == 0) {
      throw new WireViolation("expected a greeting, found an empty frame");
    }
    FieldReader fields = new FieldReader(Unpooled.wrappedBuffer(greeting), 1, greeting.length - 1);
    try {
      return switch (greeting[0]) {
        case INTRODUCED -> introduced(fields);
        case PROVEN -> proven(fields);
        case AGREED -> agreed(fields);
        case REFUSED -> refused(fields);
        case LANE_OPENED -> laneOpened(fields);
        case READY -> new Ready();
        case LINK_WANTED -> linkWanted(fields);
        case TUNNEL_WANTED -> tunnelWanted(fields);
        default -> throw new WireViolation("expected a greeting, found type " + greeting[0]);
      };
    } catch (IllegalArgumentException wrong) {
      throw new WireViolation("expected a greeting, found " + wrong.getMessage());
    }
  }

  private static Introduced introduced(FieldReader in) {
    int versionMin = 0;
    int versionMax = 0;
    String cluster = "";
    String name = "";
    UUID id = null;
    long start = 0;
    String program = "";
    String zone = "";
    UUID process = null;
    long started = 0;
    int loops = 0;
    Endpoint advertised = null;
    int port = 0;
    Generation generation = Generation.ORIGINAL;
    Octets nonce = Octets.NONE;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> versionMin = in.integer(NUMBER_MAX);
        case 2 -> versionMax = in.integer(NUMBER_MAX);
        case 3 -> cluster = text(in);
        case 4 -> name = text(in);
        case 5 -> id = in.uuid();
        case 6 -> start = in.integer();
        case 7 -> program = text(in);
        case 8 -> process = in.uuid();
        case 9 -> started = in.integer();
        case 10 -> loops = in.integer(NUMBER_MAX);
        case 11 -> advertised = Endpoint.parse(text(in));
        case 12 -> port = in.integer(NUMBER_MAX);
        case 13 -> nonce = Octets.of(in.bytes());
        case 14 -> zone = text(in);
        case 15 -> generation = generation(in.fields());
        default -> {}
      }
    }
    if (id == null || process == null || port == 0 || loops == 0 || nonce.length() == 0) {
      throw new WireViolation("expected the node's identity, found incomplete data");
    }
    return new Introduced(
        new Hello(
            new Versions(versionMin, versionMax),
            cluster,
            new NodeIdentity(name, id, start, program, zone),
            process,
            started,
            loops,
            advertised,
            port,
            generation),
        nonce);
  }

  private static Generation generation(FieldReader in) {
    Generation.Kind kind = Generation.Kind.EMPTY;
    long id = 0;
    long since = 0;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> kind = GENERATION_KINDS.get(in.integer(GENERATION_KINDS.size() - 1));
        case 2 -> id = in.integer();
        case 3 -> since = in.integer();
        default -> {}
      }
    }
    return new Generation(kind, id, since);
  }

  private static Proven proven(FieldReader in) {
    List<Octets> proofs = new ArrayList<>();
    while (in.next()) {
      if (in.number() == 1) {
        proofs.add(Octets.of(in.bytes()));
      }
    }
    return new Proven(proofs);
  }

  private static Agreed agreed(FieldReader in) {
    Octets ticket = Octets.NONE;
    Long link = null;
    long events = 0;
    String carrier = null;
    Ids ids = null;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> ticket = Octets.of(in.bytes());
        case 2 -> link = in.integer();
        case 3 -> events = in.integer();
        case 4 -> carrier = text(in);
        case 5 -> ids = ControlCodec.readIds(in.fields());
        default -> {}
      }
    }
    return new Agreed(ticket, link == null ? null : new Tally(link, events), carrier, ids);
  }

  private static Refused refused(FieldReader in) {
    Reason reason = Reason.FOREIGN;
    String text = "";
    while (in.next()) {
      switch (in.number()) {
        case 1 -> reason = Reason.of(in.integer(NUMBER_MAX));
        case 2 -> text = text(in);
        default -> {}
      }
    }
    return new Refused(new Refusal(reason, text));
  }

  private static LaneOpened laneOpened(FieldReader in) {
    Octets ticket = Octets.NONE;
    int number = 0;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> ticket = Octets.of(in.bytes());
        case 2 -> number = in.integer(NUMBER_MAX);
        default -> {}
      }
    }
    return new LaneOpened(ticket, number);
  }

  private static LinkWanted linkWanted(FieldReader in) {
    long link = 0;
    while (in.next()) {
      if (in.number() == 1) {
        link = in.integer();
      }
    }
    return new LinkWanted(link);
  }

  private static TunnelWanted tunnelWanted(FieldReader in) {
    Octets pass = Octets.NONE;
    UUID node = null;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> pass = Octets.of(in.bytes());
        case 2 -> node = in.uuid();
        default -> {}
      }
    }
    if (node == null) {
      throw new WireViolation("expected a tunnel destination, found nothing");
    }
    return new TunnelWanted(pass, node);
  }

  /** Reads one short line, because unauthenticated text can end up in logs and tables. */
  private static String text(FieldReader in) {
    String text = in.text();
    if (text.length() > TEXT_MAX || text.chars().anyMatch(Character::isISOControl)) {
      throw new WireViolation("expected a line of text, found " + text.length() + " characters");
    }
    return text;
  }
}
