package io.starling.client;

import io.starling.wamp.message.ReceiverLists;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The options that a request can get by name. A router ignores all others, so a misspelt
 * restriction would have no effect.
 */
enum FurtherOptions {
  CALL("timeout|receive_progress|progress|disclose_me|rkey|runmode"),
  PUBLISH(
      "acknowledge|exclude_me|disclose_me|retain|rkey|" + String.join("|", ReceiverLists.NAMES)),
  REGISTER("match|invoke|concurrency|disclose_caller|force_reregister|forward_timeout"),
  SUBSCRIBE("match|get_retained|nkey");

  private final Pattern names;

  FurtherOptions(String own) {
    this.names = Pattern.compile(own + "|transaction_hash|forward_for|(x|ppt|enc)?_.*");
  }

  /**
   * Returns the given options.
   *
   * @throws IllegalArgumentException if one is unknown, or a receiver list is null
   */
  Map<String, Object> checked(Map<String, Object> options) {
    options.forEach(
        (name, value) -> {
          if (!names.matcher(name).matches()) {
            throw new IllegalArgumentException(
                this + " has no option " + name + "; custom options start with x_ or _");
          }
          if (value == null && ReceiverLists.NAMES.contains(name)) {
            throw new IllegalArgumentException(name + " is null; use an empty list for no one");
          }
        });
    return options;
  }
}
