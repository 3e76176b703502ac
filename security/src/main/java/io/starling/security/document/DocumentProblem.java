package io.starling.security.document;

import io.starling.settings.UrlSecrets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An error or warning in a document.
 *
 * @param path such as {@code users[3].groups[0]}; empty for the whole document
 * @param message what was found and what is expected; never a secret
 */
public record DocumentProblem(String path, String message) {

  private static final Pattern ITEM = Pattern.compile("(\\w+)\\[(\\d{1,9})]");

  /** Hides secrets in the URLs that the message quotes. */
  public DocumentProblem {
    message = UrlSecrets.hiddenIn(message);
  }

  /** Omits the index of an item if its list has no other item, or if the message quotes it. */
  DocumentProblem shortenedFor(Map<String, ?> object) {
    Matcher item = ITEM.matcher(path);
    if (!item.matches()) {
      return this;
    }
    int index = Integer.parseInt(item.group(2));
    boolean needsIndex =
        object.get(item.group(1)) instanceof List<?> list
            && list.size() > Math.max(1, index)
            && !message.contains(String.valueOf(list.get(index)));
    return needsIndex ? this : new DocumentProblem(item.group(1), message);
  }

  @Override
  public String toString() {
    return path.isEmpty() ? message : path + ": " + message;
  }
}
