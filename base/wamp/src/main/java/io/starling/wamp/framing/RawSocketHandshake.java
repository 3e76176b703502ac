package io.starling.wamp.framing;

import io.starling.wamp.message.SerializerFormat;
import org.jspecify.annotations.Nullable;

/**
 * The raw socket handshake (WAMP, "RawSocket Transport"): four bytes from the client and four from
 * the router, each as one big-endian {@code int}.
 *
 * <pre>
 *   request   0x7F | LLLL SSSS | 0 | 0    L: I receive up to 2^(9+L) octets, S: the serializer
 *   accepted  0x7F | LLLL SSSS | 0 | 0    L: of the router, S: as requested
 *   refused   0x7F | EEEE 0000 | 0 | 0
 * </pre>
 */
public final class RawSocketHandshake {

  /** The length of a request or reply, in bytes. */
  public static final int LENGTH = 4;

  /** The first byte, which no HTTP request starts with. */
  public static final int MAGIC = 0x7F;

  /** The exponent of the smallest message size limit, 512 bytes. */
  public static final int EXPONENT_MIN = 9;

  /** The exponent of the largest message size limit, 16 MiB. */
  public static final int EXPONENT_MAX = 24;

  /** Why a router refuses a client. */
  public enum Refusal {
    /** The serializer is unknown. */
    SERIALIZER_UNSUPPORTED(1),
    /** The message size limit is unacceptable. */
    LENGTH_UNACCEPTABLE(2),
    /** Reserved bits are set. */
    RESERVED_BITS(3),
    /** There are too many connections. */
    TOO_MANY_CONNECTIONS(4);

    private final int code;

    Refusal(int code) {
      this.code = code;
    }

    /** Returns the number on the wire, 1 to 15. */
    public int code() {
      return code;
    }

    private static @Nullable Refusal of(int code) {
      for (Refusal refusal : values()) {
        if (refusal.code == code) {
          return refusal;
        }
      }
      return null;
    }
  }

  /** A client's parsed handshake. */
  public sealed interface Request permits Offer, Refused, Foreign {}

  /** A router's parsed handshake reply. */
  public sealed interface Reply permits Offer, Refused, Foreign {}

  /**
   * A request, or a reply that accepts it.
   *
   * @param format the serializer
   * @param exponent the base-2 logarithm of the sender's message size limit, 9 to 24
   */
  public record Offer(SerializerFormat format, int exponent) implements Request, Reply {

    /** Checks the exponent. */
    public Offer {
      if (exponent < EXPONENT_MIN || exponent > EXPONENT_MAX) {
        throw new IllegalArgumentException(
            "the length exponent is " + exponent + ", but must be from 9 to 24");
      }
    }

    /** Returns the size of the largest message that the sender accepts, in bytes. */
    public int lengthMax() {
      return 1 << exponent;
    }
  }

  /**
   * A request that must be refused, or a reply that refuses one.
   *
   * @param refusal the reason; null if the router sent an unknown code
   */
  public record Refused(@Nullable Refusal refusal) implements Request, Reply {}

  /** Not a raw socket handshake: the connection is broken, or uses another protocol. */
  public record Foreign() implements Request, Reply {}

  private static final Foreign FOREIGN = new Foreign();

  private RawSocketHandshake() {}

  /** Reads a client's request. */
  public static Request parseRequest(int octets) {
    if (octets >>> 24 != MAGIC) {
      return FOREIGN;
    }
    if ((octets & 0xFFFF) != 0) {
      return new Refused(Refusal.RESERVED_BITS);
    }
    SerializerFormat format = SerializerFormat.ofRawSocketId(low(octets));
    return format == null
        ? new Refused(Refusal.SERIALIZER_UNSUPPORTED)
        : new Offer(format, EXPONENT_MIN + high(octets));
  }

  /** Reads a router's reply to a request for a format. */
  public static Reply parseReply(int octets, SerializerFormat requested) {
    if (octets >>> 24 != MAGIC || (octets & 0xFFFF) != 0) {
      return FOREIGN;
    }
    if (low(octets) == 0) {
      return new Refused(Refusal.of(high(octets)));
    }
    return low(octets) == requested.rawSocketId()
        ? new Offer(requested, EXPONENT_MIN + high(octets))
        : FOREIGN;
  }

  /** Encodes a request, or a reply that accepts one. */
  public static int compose(Offer offer) {
    return octets(offer.exponent() - EXPONENT_MIN, offer.format().rawSocketId());
  }

  /** Encodes a refusal. */
  public static int compose(Refusal refusal) {
    return octets(refusal.code, 0);
  }

  private static int octets(int high, int low) {
    return (MAGIC << 24) | (high << 20) | (low << 16);
  }

  private static int high(int octets) {
    return (octets >>> 20) & 0x0F;
  }

  private static int low(int octets) {
    return (octets >>> 16) & 0x0F;
  }
}
