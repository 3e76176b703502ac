package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.cluster.liveness.Suspicion;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.wire.ControlMessage.ConfirmRoutes;
import io.starling.cluster.wire.ControlMessage.DiskState;
import io.starling.cluster.wire.ControlMessage.Durable;
import io.starling.cluster.wire.ControlMessage.EventsSent;
import io.starling.cluster.wire.ControlMessage.Forwarded;
import io.starling.cluster.wire.ControlMessage.Heartbeat;
import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.ControlMessage.Leaving;
import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.Members;
import io.starling.cluster.wire.ControlMessage.Parting;
import io.starling.cluster.wire.ControlMessage.Peer;
import io.starling.cluster.wire.ControlMessage.Peers;
import io.starling.cluster.wire.ControlMessage.RealmWanted;
import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesConfirmed;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.cluster.wire.ControlMessage.Suspects;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes control messages as frames.
 *
 * <pre>
 *   length u32 of what follows, type u8, numbered fields ({@link FieldWriter})
 * </pre>
 *
 * <p>Nodes ignore unknown fields, and unknown types from 0x80 up.
 */
public final class ControlCodec {

  /** The maximum length of a frame. */
  public static final int LENGTH_MAX = 1 << 23;

  private static final int BEAT = 1;
  private static final int LEAVING = 2;
  private static final int PEERS = 3;
  private static final int ROUTES = 4;
  private static final int ROUTES_TOLD = 5;
  private static final int REALM_WANTED = 6;
  private static final int IDS = 7;
  private static final int MEMBERS = 0x81;
  private static final int PARTING = 0x82;
  private static final int CONFIRM_ROUTES = 0x83;
  private static final int ROUTES_CONFIRMED = 0x84;
  private static final int ROUTE_DIGEST_WANTED = 0x85;
  private static final int LISTED_ROUTES = 0x86;
  private static final int ROUTE_DIGEST = 0x87;
  private static final int SUSPECTS = 0x88;
  private static final int FORWARDED = 0x89;
  private static final int EVENTS_SENT = 0x8A;
  private static final int DISK_STATE = 0x8B;
  private static final int DURABLE = 0x90;

  private ControlCodec() {}

  /**
   * Appends a message as a whole frame.
   *
   * @throws IllegalArgumentException if it exceeds the frame limit; nothing is written then
   */
  public static void write(ControlMessage message, ByteBuf out) {
    int start = out.writerIndex();
    out.writeInt(0);
    out.writeByte(type(message));
    FieldWriter fields = new FieldWriter(out);
    switch (message) {
      case Heartbeat m -> {
        fields.integer(1, m.sentNanos());
        if (m.heldNanos() >= 0) {
          fields.integer(2, m.answeredNanos());
          fields.integer(3, m.heldNanos());
        }
        fields.integer(4, m.clockMillis());
        fields.integer(5, m.sessions());
        if (m.isReply()) {
          fields.integer(6, 1);
        }
      }
      case Suspects m -> m.suspicions().forEach(each -> fields.fields(1, f -> write(each, f)));
      case Forwarded m -> ParcelFields.write(m.parcels(), fields);
      case Peers m -> m.peers().forEach(peer -> fields.fields(1, f -> write(peer, f)));
      case Routes m -> {
        fields.uri(1, m.realm());
        for (Route route : m.gone()) {
          fields.fields(2, f -> RouteFields.write(route, f));
        }
        for (Route route : m.come()) {
          fields.fields(3, f -> RouteFields.write(route, f));
        }
      }
      case DiskState m -> fields.integer(1, m.hasRoom() ? 1 : 0);
      case EventsSent m -> fields.integer(1, m.events());
      case RealmWanted m -> fields.uri(1, m.realm());
      case RouteDigestWanted m -> RouteCheckFields.write(m, fields);
      case ListedRoutes m -> RouteCheckFields.write(m, fields);
      case RouteDigest m -> RouteCheckFields.write(m, fields);
      case Ids m -> writeIds(m, fields);
      case Members m -> fields.fields(1, f -> MemberFields.write(m.message(), f));
      case Durable m -> fields.bytes(1, m.content().bytes());
      case Leaving _, Parting _, RoutesTold _, ConfirmRoutes _, RoutesConfirmed _ -> {}
    }
    int length = out.writerIndex() - start - Integer.BYTES;
    if (length > LENGTH_MAX) {
      out.writerIndex(start);
      throw new IllegalArgumentException("a control message of " + length + " bytes is too large");
    }
    out.setInt(start, length);
  }

  /** Returns a message as a frame without its length, which is the content of a parcel. */
  public static Octets encode(ControlMessage message) {
    ByteBuf out = Unpooled.buffer();
    write(message, out);
    return Octets.of(ByteBufUtil.getBytes(out.skipBytes(Integer.BYTES)));
  }

  /**
   * Reads a frame.
   *
   * @param index its start, after the length prefix
   * @return null for an unknown type that may be ignored
   * @throws WireViolation if the frame is malformed
   */
  public static @Nullable ControlMessage read(ByteBuf buffer, int index, int length) {
    if (length < 1) {
      throw new WireViolation("expected a control message, found an empty frame");
    }
    FieldReader fields = new FieldReader(buffer, index + 1, length - 1);
    int type = buffer.getUnsignedByte(index);
    return switch (type) {
      case BEAT -> beat(fields);
      case SUSPECTS -> suspects(fields);
      case FORWARDED -> new Forwarded(ParcelFields.read(fields));
      case LEAVING -> new Leaving();
      case PARTING -> new Parting();
      case PEERS -> peers(fields);
      case ROUTES -> routes(fields);
      case ROUTES_TOLD -> new RoutesTold();
      case CONFIRM_ROUTES -> new ConfirmRoutes();
      case ROUTES_CONFIRMED -> new RoutesConfirmed();
      case DISK_STATE -> diskState(fields);
      case EVENTS_SENT -> eventsSent(fields);
      case REALM_WANTED -> realmWanted(fields);
      case ROUTE_DIGEST_WANTED -> RouteCheckFields.digestWanted(fields);
      case LISTED_ROUTES -> RouteCheckFields.listedRoutes(fields);
      case ROUTE_DIGEST -> RouteCheckFields.digest(fields);
      case IDS -> readIds(fields);
      case MEMBERS -> members(fields);
      case DURABLE -> durable(fields);
      default -> {
        if (type < Frames.MAY_BE_IGNORED) {
          throw new WireViolation("expected a control message, found type " + type);
        }
        yield null;
      }
    };
  }

  private static int type(ControlMessage message) {
    return switch (message) {
      case Heartbeat _ -> BEAT;
      case Suspects _ -> SUSPECTS;
      case Forwarded _ -> FORWARDED;
      case Leaving _ -> LEAVING;
      case Parting _ -> PARTING;
      case Peers _ -> PEERS;
      case Routes _ -> ROUTES;
      case RoutesTold _ -> ROUTES_TOLD;
      case ConfirmRoutes _ -> CONFIRM_ROUTES;
      case RoutesConfirmed _ -> ROUTES_CONFIRMED;
      case DiskState _ -> DISK_STATE;
      case EventsSent _ -> EVENTS_SENT;
      case RealmWanted _ -> REALM_WANTED;
      case RouteDigestWanted _ -> ROUTE_DIGEST_WANTED;
      case ListedRoutes _ -> LISTED_ROUTES;
      case RouteDigest _ -> ROUTE_DIGEST;
      case Ids _ -> IDS;
      case Members _ -> MEMBERS;
      case Durable _ -> DURABLE;
    };
  }

  private static Heartbeat beat(FieldReader in) {
    long sent = 0;
    long answered = 0;
    long held = -1;
    long clock = 0;
    long sessions = 0;
    boolean isReply = false;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> sent = in.integer();
        case 2 -> answered = in.integer();
        case 3 -> held = in.integer();
        case 4 -> clock = in.integer();
        case 5 -> sessions = in.integer();
        case 6 -> isReply = in.integer(1) == 1;
        default -> {}
      }
    }
    return held < 0
        ? new Heartbeat(sent, 0, -1, clock, sessions, isReply)
        : new Heartbeat(sent, answered, held, clock, sessions, isReply);
  }

  private static DiskState diskState(FieldReader in) {
    boolean hasRoom = false;
    while (in.next()) {
      if (in.number() == 1) {
        hasRoom = in.integer(1) == 1;
      }
    }
    return new DiskState(hasRoom);
  }

  private static Suspects suspects(FieldReader in) {
    List<Suspicion> suspicions = new ArrayList<>();
    while (in.next()) {
      if (in.number() == 1) {
        suspicions.add(suspicion(in.fields()));
      }
    }
    return new Suspects(suspicions);
  }

  private static void write(Suspicion suspicion, FieldWriter out) {
    out.uuid(1, suspicion.node());
    out.integer(2, suspicion.number());
  }

  private static Suspicion suspicion(FieldReader in) {
    UUID node = null;
    long number = 0;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> node = in.uuid();
        case 2 -> number = in.integer();
        default -> {}
      }
    }
    if (node == null) {
      throw FieldReader.missing("the id of the suspected node");
    }
    return new Suspicion(node, number);
  }

  private static Peers peers(FieldReader in) {
    List<Peer> peers = new ArrayList<>();
    while (in.next()) {
      if (in.number() == 1) {
        peers.add(peer(in.fields()));
      }
    }
    return new Peers(peers);
  }

  private static void write(Peer peer, FieldWriter out) {
    out.text(1, peer.name());
    out.uuid(2, peer.id());
    out.integer(3, peer.start());
    peer.addresses().forEach(address -> out.text(4, address));
  }

  private static Peer peer(FieldReader in) {
    String name = null;
    UUID id = null;
    long start = 0;
    List<String> addresses = new ArrayList<>();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> name = in.text();
        case 2 -> id = in.uuid();
        case 3 -> start = in.integer();
        case 4 -> addresses.add(in.text());
        default -> {}
      }
    }
    if (name == null || id == null) {
      throw FieldReader.missing("the name and id of a node");
    }
    return new Peer(name, id, start, addresses);
  }

  private static Routes routes(FieldReader in) {
    Uri realm = null;
    List<Route> gone = new ArrayList<>();
    List<Route> come = new ArrayList<>();
    RouteFields routes = new RouteFields();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> realm = in.uri();
        case 2 -> routes.read(in.fields(), gone);
        case 3 -> routes.read(in.fields(), come);
        default -> {}
      }
    }
    if (realm == null) {
      throw FieldReader.missing("the realm of the routes");
    }
    if (gone.size() + come.size() > Routes.MAX) {
      throw new WireViolation(
          "expected at most " + Routes.MAX + " routes, found " + (gone.size() + come.size()));
    }
    return new Routes(realm, gone, come);
  }

  private static EventsSent eventsSent(FieldReader in) {
    long events = 0;
    while (in.next()) {
      if (in.number() == 1) {
        events = in.integer();
      }
    }
    return new EventsSent(events);
  }

  private static RealmWanted realmWanted(FieldReader in) {
    Uri realm = null;
    while (in.next()) {
      if (in.number() == 1) {
        realm = in.uri();
      }
    }
    if (realm == null) {
      throw FieldReader.missing("the requested realm");
    }
    return new RealmWanted(realm);
  }

  private static Durable durable(FieldReader in) {
    Octets content = Octets.NONE;
    while (in.next()) {
      if (in.number() == 1) {
        content = Octets.of(in.bytes());
      }
    }
    return new Durable(content);
  }

  /** Writes the fields of a message that is also part of a link's handshake. */
  public static void writeIds(Ids ids, FieldWriter out) {
    out.uuid(1, ids.origin());
    out.bytes(2, ids.key().bytes());
    out.integer(3, ids.keyInUse() ? 1 : 0);
    out.integer(4, ids.tag());
    out.integer(5, ids.tagInUse() ? 1 : 0);
  }

  /** Reads what {@link #writeIds} has written. */
  public static Ids readIds(FieldReader in) {
    UUID origin = null;
    Octets key = null;
    boolean keyInUse = false;
    int tag = 0;
    boolean tagInUse = false;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> origin = in.uuid();
        case 2 -> key = Octets.of(in.bytes());
        case 3 -> keyInUse = in.integer(1) == 1;
        case 4 -> tag = in.integer(RemoteRoutes.TAGS - 1);
        case 5 -> tagInUse = in.integer(1) == 1;
        default -> {}
      }
    }
    if (origin == null || key == null) {
      throw FieldReader.missing("the id generator's key and origin");
    }
    return new Ids(origin, key, keyInUse, tag, tagInUse);
  }

  private static Members members(FieldReader in) {
    MemberMessage message = null;
    while (in.next()) {
      if (in.number() == 1) {
        message = MemberFields.message(in.fields());
      }
    }
    if (message == null) {
      throw FieldReader.missing("a membership message");
    }
    return new Members(message);
  }
}
