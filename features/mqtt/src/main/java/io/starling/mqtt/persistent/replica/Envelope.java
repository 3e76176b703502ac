package io.starling.mqtt.persistent.replica;

import static io.starling.mqtt.persistent.replica.Fields.encode;
import static io.starling.mqtt.persistent.replica.Fields.readBytes;
import static io.starling.mqtt.persistent.replica.Fields.readList;
import static io.starling.mqtt.persistent.replica.Fields.readNumber;
import static io.starling.mqtt.persistent.replica.Fields.readVector;
import static io.starling.mqtt.persistent.replica.Fields.writeBytes;
import static io.starling.mqtt.persistent.replica.Fields.writeList;
import static io.starling.mqtt.persistent.replica.Fields.writeNumber;
import static io.starling.mqtt.persistent.replica.Fields.writeVector;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;

/**
 * A message between two nodes, with the header that reveals a lost message.
 *
 * @param round identifies one uninterrupted conversation between the two processes
 * @param counter numbers the sender's messages in the round, from 0
 * @param clock the sender's logical time
 */
record Envelope(long origin, long round, long counter, long clock, PeerMessage message) {

  /** A byte of each request that has no meaning, and that readers skip. */
  private static final int RESERVED = 3;

  private static final int FORMAT = 2;

  private static final int REQUEST = 1;
  private static final int CHANGES = 2;
  private static final int STATUS = 3;
  private static final int PROBE = 4;
  private static final int OFFER = 5;
  private static final int SETTLE = 6;
  private static final int FETCH = 7;
  private static final int FETCHED = 8;
  private static final int AGREEMENT = 9;
  private static final int REGISTER = 10;
  private static final int REGISTERED = 11;
  private static final int TAKEOVER = 12;
  private static final int TAKEN_OVER = 13;
  private static final int PULL = 14;
  private static final int HINT = 15;
  private static final int LEAVE = 16;
  private static final int LEAVE_CONFIRMED = 17;
  private static final int WILLS = 18;

  private static final List<PeerMessage.Stage> STAGES = List.of(PeerMessage.Stage.values());
  private static final List<PeerMessage.Verdict> VERDICTS = List.of(PeerMessage.Verdict.values());

  byte[] toBytes() {
    return encode(
        out -> {
          writeNumber(out.writeByte(FORMAT).writeLong(origin).writeLong(round), counter);
          writeMessage(out.writeLong(clock));
        });
  }

  private void writeMessage(ByteBuf out) {
    switch (message) {
      case PeerMessage.Request request -> {
        writeVector(out.writeByte(REQUEST).writeBoolean(request.isIntact()), request.position());
        Fields.writeString(out.writeByte(RESERVED), request.zone());
      }
      case PeerMessage.Changes changes ->
          writeBytes(
              out.writeByte(CHANGES).writeByte(STAGES.indexOf(changes.stage())), changes.batch());
      case PeerMessage.Status status -> {
        writeVector(out.writeByte(STATUS), status.stored());
        out.writeLong(status.receivedBytes()).writeLong(status.probe());
        out.writeLong(status.received()).writeBoolean(status.isPing());
      }
      case PeerMessage.Probe probe ->
          writeList(
              out.writeByte(PROBE).writeLong(probe.number()), probe.claims(), Envelope::writeClaim);
      case PeerMessage.Offer offer -> {
        out.writeByte(OFFER).writeLong(offer.group()).writeLong(offer.lease());
        out.writeLong(offer.member()).writeLong(offer.stamp()).writeLong(offer.ageMillis());
        ContentCodec.writeMessage(out, offer.message());
      }
      case PeerMessage.Fetch fetch ->
          out.writeByte(FETCH)
              .writeLong(fetch.queue())
              .writeLong(fetch.origin())
              .writeLong(fetch.sequence());
      case PeerMessage.Fetched fetched ->
          Fields.writeOptional(
              out.writeByte(FETCHED).writeLong(fetched.origin()).writeLong(fetched.sequence()),
              fetched.content(),
              ContentCodec::write);
      case PeerMessage.Settle settle ->
          out.writeByte(SETTLE)
              .writeLong(settle.group())
              .writeLong(settle.lease())
              .writeByte(VERDICTS.indexOf(settle.verdict()));
      case ClaimMessage.Agreement agreement ->
          out.writeByte(AGREEMENT)
              .writeLong(agreement.members())
              .writeBoolean(agreement.hasRegistered());
      case ClaimMessage.Register register -> {
        writeList(out.writeByte(REGISTER), register.claims(), Envelope::writeClaim);
        writeList(out, register.released(), Envelope::writeClaim);
      }
      case ClaimMessage.Registered registered -> {
        writeVector(out.writeByte(REGISTERED), registered.position());
        writeList(out, registered.answers(), Envelope::writeClaimants);
      }
      case ClaimMessage.Takeover takeover -> {
        writeList(out.writeByte(TAKEOVER), takeover.claims(), Envelope::writeClaim);
        out.writeBoolean(takeover.isForAll());
      }
      case ClaimMessage.TakenOver takenOver -> {
        writeVector(out.writeByte(TAKEN_OVER), takenOver.position());
        writeList(out, takenOver.stamps(), ByteBuf::writeLong);
      }
      case ClaimMessage.Wills wills -> {
        writeList(out.writeByte(WILLS), wills.ids(), ByteBuf::writeLong);
        out.writeBoolean(wills.haveArrived());
      }
      case PlacementMessage.Pull _ -> out.writeByte(PULL);
      case PlacementMessage.Hint hint -> writeVector(out.writeByte(HINT), hint.position());
      case PlacementMessage.Leave leave -> out.writeByte(LEAVE).writeBoolean(leave.isLeaving());
      case PlacementMessage.LeaveConfirmed _ -> out.writeByte(LEAVE_CONFIRMED);
    }
  }

  private static void writeClaim(ByteBuf out, PeerMessage.Claim claim) {
    out.writeLong(claim.id()).writeLong(claim.stamp());
    out.writeLong(claim.routerSession()).writeBoolean(claim.isWaiting());
  }

  private static void writeClaimants(ByteBuf out, ClaimMessage.Claimants claimants) {
    out.writeLong(claimants.stamp()).writeBoolean(claimants.isOutdated());
    writeList(out, claimants.nodes(), Fields::writeString);
  }

  /** Decodes a message. Bad input causes a runtime exception. */
  static Envelope of(byte[] bytes) {
    ByteBuf in = Unpooled.wrappedBuffer(bytes);
    int format = in.readByte();
    if (format != FORMAT) {
      throw new IllegalArgumentException("unknown format: " + format);
    }
    return new Envelope(in.readLong(), in.readLong(), readNumber(in), in.readLong(), read(in));
  }

  private static PeerMessage read(ByteBuf in) {
    int kind = in.readByte();
    return switch (kind) {
      case REQUEST -> {
        boolean isIntact = in.readBoolean();
        var position = readVector(in);
        in.skipBytes(1); // Reserved.
        yield new PeerMessage.Request(position, isIntact, Fields.readString(in));
      }
      case CHANGES -> new PeerMessage.Changes(STAGES.get(in.readByte()), readBytes(in));
      case STATUS ->
          new PeerMessage.Status(
              readVector(in), in.readLong(), in.readLong(), in.readLong(), in.readBoolean());
      case PROBE -> new PeerMessage.Probe(in.readLong(), readClaims(in));
      case OFFER ->
          new PeerMessage.Offer(
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              ContentCodec.readMessage(in));
      case FETCH -> new PeerMessage.Fetch(in.readLong(), in.readLong(), in.readLong());
      case FETCHED ->
          new PeerMessage.Fetched(
              in.readLong(), in.readLong(), Fields.readOptional(in, ContentCodec::read));
      case SETTLE ->
          new PeerMessage.Settle(in.readLong(), in.readLong(), VERDICTS.get(in.readByte()));
      case AGREEMENT -> new ClaimMessage.Agreement(in.readLong(), in.readBoolean());
      case REGISTER -> new ClaimMessage.Register(readClaims(in), readClaims(in));
      case REGISTERED ->
          new ClaimMessage.Registered(readVector(in), readList(in, Envelope::readClaimants));
      case TAKEOVER -> new ClaimMessage.Takeover(readClaims(in), in.readBoolean());
      case TAKEN_OVER ->
          new ClaimMessage.TakenOver(readVector(in), readList(in, ByteBuf::readLong));
      case WILLS -> new ClaimMessage.Wills(readList(in, ByteBuf::readLong), in.readBoolean());
      case PULL -> new PlacementMessage.Pull();
      case HINT -> new PlacementMessage.Hint(readVector(in));
      case LEAVE -> new PlacementMessage.Leave(in.readBoolean());
      case LEAVE_CONFIRMED -> new PlacementMessage.LeaveConfirmed();
      default -> throw new IllegalArgumentException("unknown kind of message: " + kind);
    };
  }

  private static List<PeerMessage.Claim> readClaims(ByteBuf in) {
    return readList(
        in,
        from ->
            new PeerMessage.Claim(
                from.readLong(), from.readLong(), from.readLong(), from.readBoolean()));
  }

  private static ClaimMessage.Claimants readClaimants(ByteBuf in) {
    return new ClaimMessage.Claimants(
        in.readLong(), in.readBoolean(), readList(in, Fields::readString));
  }
}
