package io.starling.agents.offer;

import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;

/** Says what is wrong with a description before anybody is offered what it describes. */
public final class DescriptionFaults {

  private DescriptionFaults() {}

  /** Returns what is wrong, each with its place; nothing when it is sound. */
  public static List<String> of(Map<String, ?> document) {
    return new Offer(Uri.of("com.example"), document, false).faults;
  }
}
