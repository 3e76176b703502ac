package io.starling.documents;

import io.starling.documents.expression.Sizes;
import io.starling.documents.json.SyntaxException;
import io.starling.settings.binding.TextKeys;
import io.starling.settings.binding.YamlException;
import io.starling.settings.binding.YamlLoader;
import io.starling.settings.binding.YamlNode;
import java.io.StringReader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the same values from YAML as from JSON, and charges their memory.
 *
 * <p>Threads: not thread-safe; an instance reads one input.
 */
final class Yaml extends YamlLoader<@Nullable Object> {

  private static final int LENGTH_MAX = 16 << 20;

  /** A line that starts with {@code //} is read as one that starts with this YAML comment. */
  private static final String COMMENT = "#\uE000";

  private static final Pattern SLASHES = Pattern.compile("(?m)^([ \\t]*+)//");
  private static final Pattern INTEGER = Pattern.compile("-?(?:0|[1-9]\\d{0,99})");
  private static final Pattern REAL =
      Pattern.compile("-?(?:0|[1-9]\\d{0,99})(?:\\.\\d{1,99})?(?:[eE][-+]?\\d\\d?)?");

  /** Empty lines at the start of a block scalar. YAML forbids them to be indented further. */
  private static final Pattern LEADING_BLANKS =
      Pattern.compile("[|>][-+]? *+(?:\\r?\\n *+(?=[\\r\\n]))++");

  private final boolean isForeign;
  private final TextKeys textKeys;
  private final LongConsumer memory;
  private final List<Object> documents = new ArrayList<>();

  /** The wanted lines, by a path that starts with the document's index; 0 until it is read. */
  private final Map<List<String>, Integer> lines = new HashMap<>();

  /** The bytes that aliases may still add, so that short input cannot become a large document. */
  private long aliasRoom;

  private Yaml(String source, TextKeys textKeys, LongConsumer memory, boolean isForeign) {
    super(new StringReader(source), LENGTH_MAX);
    this.isForeign = isForeign;
    this.textKeys = textKeys;
    this.memory = memory;
    this.aliasRoom = (isForeign ? 64 : 1) * (1L << 20) + 4L * source.length();
  }

  /** Returns a reader that charges the size of each value to {@code memory}, which can throw. */
  static Yaml of(String text, TextKeys textKeys, LongConsumer memory) {
    return new Yaml(
        SLASHES.matcher(unmarked(text)).replaceAll("$1" + COMMENT), textKeys, memory, false);
  }

  /** Returns a reader that also accepts tags, repeated keys and indented empty lines. */
  static Yaml foreign(String text, LongConsumer memory) {
    String source =
        LEADING_BLANKS.matcher(unmarked(text)).replaceAll(lines -> lines.group().replace(" ", ""));
    return new Yaml(source, TextKeys.NONE, memory, true);
  }

  private static String unmarked(String text) {
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  /** Returns the only document, or a list of several. */
  Object read() {
    try {
      load(document -> Optional.ofNullable(document).ifPresent(documents::add));
    } catch (YamlException e) {
      throw new SyntaxException("is not valid YAML: " + e.getMessage(), e.line(), e.column());
    }
    if (documents.isEmpty()) {
      throw new IllegalArgumentException("is empty");
    }
    return documents.size() == 1 ? documents.getFirst() : documents;
  }

  /** Returns the line of each JSON pointer that the text has. */
  Map<String, Integer> linesOf(Set<String> pointers) {
    for (String pointer : pointers) {
      lines.put(path(pointer), 0);
      lines.put(path("/0" + pointer), 0);
    }
    read();
    String prefix = documents.size() == 1 ? "/0" : "";
    Map<String, Integer> found = new HashMap<>();
    pointers.forEach(pointer -> found.put(pointer, lines.getOrDefault(path(prefix + pointer), 0)));
    found.values().removeIf(line -> line == 0);
    return found;
  }

  private static List<String> path(String pointer) {
    return Stream.of(pointer.split("/", -1))
        .skip(1)
        .map(it -> it.replace("~1", "/").replace("~0", "~"))
        .toList();
  }

  @Override
  protected @Nullable Object placed(YamlNode node, @Nullable Object value) {
    if (!lines.isEmpty()) {
      Stream<Object> steps = Stream.concat(Stream.of(documents.size()), node.steps().stream());
      lines.replace(steps.map(String::valueOf).toList(), node.key().line());
    }
    return value;
  }

  /** Only what JSON would call a number becomes one, so {@code 007} and {@code 0x1F} stay text. */
  @Override
  protected @Nullable Object scalar(YamlNode node, String written) {
    String text = written.replace(COMMENT, "//"); // Restores slashes inside a string.
    if (!node.isPlain() || node.tag().orElse("").equals("tag:yaml.org,2002:str")) {
      return text;
    }
    refuseTag(node);
    if (REAL.matcher(text).matches()) {
      Number number = number(text);
      return textKeys.isText(node.keys(), number) ? text : number;
    }
    return switch (text) {
      case "", "~", "null", "Null", "NULL" -> null;
      case "true", "True", "TRUE" -> true;
      case "false", "False", "FALSE" -> false;
      default -> text;
    };
  }

  private static Number number(String text) {
    if (!INTEGER.matcher(text).matches()) {
      return Double.valueOf(text);
    }
    BigInteger number = new BigInteger(text);
    return number.bitLength() < Long.SIZE ? (Number) number.longValue() : number;
  }

  @Override
  protected Object list(YamlNode node, List<@Nullable Object> items) {
    refuseTag(node);
    return items;
  }

  @Override
  protected Object mapping(YamlNode node, Map<String, @Nullable Object> members) {
    refuseTag(node);
    return members;
  }

  private void refuseTag(YamlNode node) {
    if (node.tag().isPresent() && !isForeign) {
      throw new YamlException(
          "tags such as " + node.tag().get() + " are not supported; quote the value", node);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // This class has built the maps.
  protected Stream<@Nullable Map<String, @Nullable Object>> mappings(@Nullable Object value) {
    List<?> all = value instanceof List<?> list ? list : Collections.singletonList(value);
    return all.stream()
        .<@Nullable Map<String, @Nullable Object>>map(
            it -> it instanceof Map ? (Map<String, @Nullable Object>) it : null);
  }

  @Override
  protected String complexKey(YamlNode key, Supplier<@Nullable Object> value) {
    throw new YamlException("a key must be a string; put quotes around an {{expression}}", key);
  }

  @Override
  protected @Nullable Object duplicate(
      YamlNode node, @Nullable Object first, @Nullable Object second) {
    if (!isForeign) {
      throw new YamlException("duplicate key '" + node.steps().getLast() + "'", node.key());
    }
    return second;
  }

  @Override
  protected long sizeOf(@Nullable Object value) {
    return value instanceof Map || value instanceof List
        ? Sizes.object(1)
        : Sizes.MEMBER + Sizes.of(value);
  }

  @Override
  protected long sizeOfKey(String name) {
    return Sizes.text(name.length());
  }

  @Override
  protected void charge(YamlNode node, long bytes) {
    aliasRoom -= node.isAlias() ? bytes : 0;
    if (aliasRoom < 0) {
      throw new YamlException(
          "the document is too large after its YAML aliases are expanded", node);
    }
    memory.accept(bytes);
  }
}
