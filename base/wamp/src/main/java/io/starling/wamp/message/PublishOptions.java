package io.starling.wamp.message;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options of PUBLISH.
 *
 * @param acknowledge whether the router must reply with PUBLISHED or ERROR
 * @param excludeMe whether the publisher is excluded; the default is true
 * @param discloseMe whether to disclose the publisher to subscribers
 * @param retain whether to retain the event for later subscribers
 * @param receivers the black and white lists
 * @param passthru payload passthru attributes, or null
 * @param attributes custom attributes ({@code _...} and {@code x_...}), usually empty
 * @param hidesMe whether {@code disclose_me} is false rather than absent
 */
public record PublishOptions(
    boolean acknowledge,
    boolean excludeMe,
    boolean discloseMe,
    boolean retain,
    Receivers receivers,
    @Nullable Passthru passthru,
    Map<String, Object> attributes,
    boolean hidesMe) {

  /** The shared instance for empty options. */
  public static final PublishOptions DEFAULT =
      new PublishOptions(false, true, false, false, Receivers.ALL, null, Map.of());

  /** Creates options without the distinctions that only Bondy makes. */
  public PublishOptions(
      boolean acknowledge,
      boolean excludeMe,
      boolean discloseMe,
      boolean retain,
      Receivers receivers,
      @Nullable Passthru passthru,
      Map<String, Object> attributes) {
    this(acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, false);
  }

  /** Returns a copy with {@code acknowledge} set or cleared. */
  public PublishOptions withAcknowledge(boolean acknowledge) {
    return new PublishOptions(
        acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, hidesMe);
  }

  /** Returns a copy with {@code exclude_me} set or cleared. */
  public PublishOptions withExcludeMe(boolean excludeMe) {
    return new PublishOptions(
        acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, hidesMe);
  }

  /** Returns a copy with {@code disclose_me} set or cleared. */
  public PublishOptions withDiscloseMe(boolean discloseMe) {
    return new PublishOptions(
        acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, hidesMe);
  }

  /** Returns a copy with {@code retain} set or cleared. */
  public PublishOptions withRetain(boolean retain) {
    return new PublishOptions(
        acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, hidesMe);
  }

  /** Returns these options with other black and white lists. */
  public PublishOptions withReceivers(Receivers receivers) {
    return new PublishOptions(
        acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, hidesMe);
  }

  /** Returns these options with other payload passthru attributes. */
  public PublishOptions withPassthru(@Nullable Passthru passthru) {
    return new PublishOptions(
        acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, hidesMe);
  }

  /** Returns these options with other custom attributes. */
  public PublishOptions withAttributes(Map<String, Object> attributes) {
    return new PublishOptions(
        acknowledge, excludeMe, discloseMe, retain, receivers, passthru, attributes, hidesMe);
  }
}
