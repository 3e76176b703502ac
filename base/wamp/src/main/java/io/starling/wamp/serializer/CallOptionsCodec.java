package io.starling.wamp.serializer;

import io.starling.wamp.message.CallOptions;
import org.jspecify.annotations.Nullable;

/** CALL.Options. */
final class CallOptionsCodec extends DictCodec<CallOptions> {

  private static final String PARTITION = "partition";

  CallOptionsCodec() {
    super("Options", CallOptions.DEFAULT);
  }

  @Override
  CallOptions read(DictReader in) {
    long timeoutMillis = -1;
    boolean isPartitioned = false;
    boolean receiveProgress = false;
    boolean progress = false;
    Boolean discloseMe = null;
    @Nullable String routingKey = null;
    for (Key key = in.nextKey(); key != null; key = in.nextKey()) {
      switch (key) {
        case TIMEOUT -> timeoutMillis = in.level();
        case RUNMODE -> isPartitioned = in.is(PARTITION);
        case RECEIVE_PROGRESS -> receiveProgress = in.flag();
        case PROGRESS -> progress = in.flag();
        case DISCLOSE_ME -> discloseMe = in.optionalFlag();
        case RKEY -> routingKey = in.scalar();
        case PPT_SCHEME, PPT_SERIALIZER, PPT_CIPHER, PPT_KEYID, ENC_ALGO, ENC_SERIALIZER, ENC_KEY ->
            in.passthru(key);
        default -> in.ignore();
      }
    }
    return new CallOptions(
        Math.max(0, timeoutMillis),
        receiveProgress,
        progress,
        Boolean.TRUE.equals(discloseMe),
        routingKey,
        in.passthru(),
        in.attributes(),
        Boolean.FALSE.equals(discloseMe),
        timeoutMillis == 0,
        isPartitioned);
  }

  @Override
  void write(CallOptions options, DictWriter out) {
    if (options.hasZeroTimeout()) {
      out.level(Key.TIMEOUT, options.timeoutMillis());
    } else {
      out.number(Key.TIMEOUT, options.timeoutMillis());
    }
    out.flag(Key.RECEIVE_PROGRESS, options.receiveProgress());
    out.flag(Key.PROGRESS, options.progress());
    out.optionalFlag(Key.DISCLOSE_ME, options.discloseMe(), options.hidesMe());
    out.string(Key.RKEY, options.routingKey());
    out.string(Key.RUNMODE, options.isPartitioned() ? PARTITION : null);
    out.passthru(options.passthru());
    out.attributes(options.attributes());
  }
}
