package io.starling.cluster.wire;

import io.netty.buffer.Unpooled;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.router.port.Route.Offering;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Encodes routes. Consecutive routes that one instance reads share equal options and features,
 * because the tables keep them.
 */
final class RouteFields {

  private static final Codes<MatchPolicy> MATCH =
      new Codes<>(
          MatchPolicy.class,
          List.of(MatchPolicy.EXACT, MatchPolicy.PREFIX, MatchPolicy.WILDCARD, MatchPolicy.FILTER));

  private static final Codes<InvocationPolicy> INVOKE =
      new Codes<>(
          InvocationPolicy.class,
          List.of(
              InvocationPolicy.SINGLE,
              InvocationPolicy.ROUNDROBIN,
              InvocationPolicy.RANDOM,
              InvocationPolicy.FIRST,
              InvocationPolicy.LAST,
              InvocationPolicy.JUMP_CONSISTENT_HASH,
              InvocationPolicy.QUEUE_LEAST_LOADED,
              InvocationPolicy.QUEUE_LEAST_LOADED_SAMPLE));

  private static final Codes<Feature> FEATURES =
      new Codes<>(
          Feature.class,
          List.of(
              Feature.PROGRESSIVE_CALL_RESULTS,
              Feature.PROGRESSIVE_CALL_INVOCATIONS,
              Feature.CALL_TIMEOUT,
              Feature.CALL_CANCELING,
              Feature.CALLER_IDENTIFICATION,
              Feature.CALL_TRUSTLEVELS,
              Feature.REGISTRATION_META_API,
              Feature.PATTERN_BASED_REGISTRATION,
              Feature.SHARED_REGISTRATION,
              Feature.REGISTRATION_REVOCATION,
              Feature.CALL_REROUTE,
              Feature.SUBSCRIBER_BLACKWHITE_LISTING,
              Feature.PUBLISHER_EXCLUSION,
              Feature.PUBLISHER_IDENTIFICATION,
              Feature.PUBLICATION_TRUSTLEVELS,
              Feature.SUBSCRIPTION_META_API,
              Feature.PATTERN_BASED_SUBSCRIPTION,
              Feature.EVENT_HISTORY,
              Feature.EVENT_RETENTION,
              Feature.SUBSCRIPTION_REVOCATION,
              Feature.SESSION_META_API,
              Feature.TESTAMENT_META_API,
              Feature.PAYLOAD_PASSTHRU_MODE,
              Feature.PAYLOAD_TRANSPARENCY));

  private static final int INTEREST = 0;
  private static final int OFFERING = 1;

  private static final int DISCLOSE_CALLER = 1;
  private static final int FORWARD_TIMEOUT = 2;
  private static final int HIDES_CALLER = 4;

  private RegisterOptions options = RegisterOptions.DEFAULT;
  private long featureBits;
  private Set<Feature> features = Set.of();

  static void write(Route route, FieldWriter out) {
    switch (route) {
      case Interest r -> {
        out.integer(1, INTEREST);
        out.integer(2, MATCH.of(r.match()));
        out.uri(3, r.uri());
        out.integer(4, r.created());
      }
      case Offering r -> {
        RegisterOptions options = r.options();
        out.integer(1, OFFERING);
        out.integer(2, MATCH.of(r.match()));
        out.uri(3, r.uri());
        out.integer(4, r.created());
        out.integer(5, INVOKE.of(options.invoke()));
        out.integer(
            6,
            (options.discloseCaller() ? DISCLOSE_CALLER : 0)
                | (options.forwardTimeout() ? FORWARD_TIMEOUT : 0)
                | (options.hidesCaller() ? HIDES_CALLER : 0));
        out.integer(7, r.order());
        out.integer(8, r.registration());
        out.integer(9, r.session());
        out.integer(10, FEATURES.bits(r.features()));
        if (!options.attributes().isEmpty()) {
          out.bytes(11, Values.encode(options.attributes()));
        }
      }
    }
  }

  /** Reads a route into a list. Skips kinds that only later versions know. */
  void read(FieldReader in, List<Route> routes) {
    long kind = INTEREST;
    MatchPolicy match = MatchPolicy.EXACT;
    Uri uri = null;
    long created = 0;
    InvocationPolicy invoke = InvocationPolicy.SINGLE;
    long flags = 0;
    long order = 0;
    long registration = 0;
    long session = 0;
    long announced = 0;
    Map<String, Object> attributes = Map.of();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> kind = in.integer();
        case 2 -> match = MATCH.constant(in.integer());
        case 3 -> uri = in.uri();
        case 4 -> created = in.integer();
        case 5 -> invoke = INVOKE.constant(in.integer());
        case 6 -> flags = in.integer();
        case 7 -> order = in.integer();
        case 8 -> registration = in.integer();
        case 9 -> session = in.integer();
        case 10 -> announced = in.integer();
        case 11 -> attributes = dict(in.bytes());
        default -> {}
      }
    }
    if (uri == null) {
      throw FieldReader.missing("the URI of a route");
    }
    if (kind == INTEREST) {
      routes.add(new Interest(match, uri, created));
    } else if (kind == OFFERING) {
      routes.add(
          new Offering(
              uri,
              options(match, invoke, flags, attributes),
              order,
              created,
              registration,
              session,
              features(announced)));
    }
  }

  private static Map<String, Object> dict(byte[] encoded) {
    return Values.dict(Unpooled.wrappedBuffer(encoded), 0, encoded.length);
  }

  private RegisterOptions options(
      MatchPolicy match, InvocationPolicy invoke, long flags, Map<String, Object> attributes) {
    RegisterOptions found =
        RegisterOptions.DEFAULT
            .withMatch(match)
            .withInvoke(invoke)
            .withDiscloseCaller((flags & DISCLOSE_CALLER) != 0)
            .withHidesCaller((flags & HIDES_CALLER) != 0)
            .withForwardTimeout((flags & FORWARD_TIMEOUT) != 0)
            .withAttributes(attributes);
    if (!found.equals(options)) {
      options = found;
    }
    return options;
  }

  private Set<Feature> features(long bits) {
    if (bits != featureBits) {
      featureBits = bits;
      features = FEATURES.set(bits);
    }
    return features;
  }
}
