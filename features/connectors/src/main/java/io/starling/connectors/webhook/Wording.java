package io.starling.connectors.webhook;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Rewrites messages about a webhook's connector, consumer and histories, so that they name what its
 * administrator has typed. A message can be plain, or be inside the JSON of {@code --json}.
 */
public final class Wording {

  /** The start of a line, in plain text or in a JSON string. */
  private static final String LINE_START = "(?m)(?<=^|\\[\"|\\\\n)";

  private record Rule(Pattern inner, String typed) {

    static Rule of(String inner, String typed) {
      return new Rule(Pattern.compile(inner), typed);
    }

    static Rule ofKey(String inner, String typed) {
      return of(LINE_START + inner + ":", typed + ":");
    }
  }

  private static final List<Rule> RULES =
      List.of(
          Rule.of("(?:the )?(?:connector|consumer) webhook-", "webhook "),
          Rule.of("the consumer's", "the webhook's"),
          Rule.ofKey("/base_url", "the URL"),
          Rule.ofKey("/procedures/0/webhook/keys/\\d+", "the signing secret"),
          Rule.ofKey("/procedures/0/webhook/keys", "the signing keys"),
          Rule.ofKey("(?:uri|/?topic)", "the topic"),
          Rule.ofKey("/?key", "the key"),
          Rule.of(
              "dead_letter: matches the webhook's topic, so it",
              "the topic: includes the webhook's dead-letter topic, so the webhook"),
          Rule.of("under 'login'", "under 'login' in the webhook's connector"),
          // An edit of a webhook cannot be forced.
          Rule.of(
              "(this edit would discard .*)\\. Use --force to do it anyway",
              "$1. Wait until they are delivered, or remove the webhook"));

  private Wording() {}

  /** Returns a message in the terms of {@code starling webhook}. */
  public static String of(String message) {
    String text = message;
    for (Rule rule : RULES) {
      text = rule.inner.matcher(text).replaceAll(rule.typed);
    }
    return text;
  }
}
