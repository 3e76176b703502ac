package io.starling.settings.binding;

import java.io.Reader;
import java.util.Iterator;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Reads YAML 1.2, of which JSON is a part, as far as anybody could have written it: what is longer,
 * deeper or of more values is refused where it begins to be. The library composes with recursion,
 * and keeps everything until the end.
 */
final class BoundedYaml {

  /** The longest text, in bytes. */
  static final int BYTES_MAX = 64 << 20;

  /** The deepest nesting of lists and mappings. */
  static final int NESTING_MAX = 64;

  /** The most values. */
  static final int VALUES_MAX = 1_000_000;

  private BoundedYaml() {}

  /** Settings for texts of this size; what aliases repeat is for the reader of nodes to bound. */
  static LoadSettingsBuilder settings() {
    return LoadSettings.builder()
        .setCodePointLimit(BYTES_MAX)
        .setMaxAliasesForCollections(VALUES_MAX)
        .setLabel("");
  }

  /**
   * Composes the documents of a text, of which {@code ---} separates several.
   *
   * @throws org.snakeyaml.engine.v2.exceptions.YamlEngineException when it is not YAML, or too much
   */
  static Iterator<Node> compose(LoadSettings settings, Reader text) {
    return new Composer(settings, events(settings, text));
  }

  /** Returns what documents are composed of. */
  static Bounded events(LoadSettings settings, Reader text) {
    return new Bounded(new ParserImpl(settings, new StreamReader(settings, text)));
  }

  /** Events that end where there are too many. */
  static final class Bounded implements Parser {

    private final Parser events;
    private int depth;
    private int values;

    private Bounded(Parser events) {
      this.events = events;
    }

    /** Nobody keeps the values that were read so far. */
    void forget() {
      values = 0;
    }

    @Override
    public boolean hasNext() {
      return events.hasNext();
    }

    @Override
    public boolean checkEvent(Event.ID choice) {
      return events.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
      return events.peekEvent();
    }

    @Override
    public Event next() {
      Event event = events.next();
      switch (event.getEventId()) {
        case SequenceStart, MappingStart -> {
          depth++;
          values++;
        }
        case SequenceEnd, MappingEnd -> depth--;
        case Scalar, Alias -> values++;
        default -> {}
      }
      if (depth > NESTING_MAX) {
        throw new ComposerException(
            "nested deeper than " + NESTING_MAX + " levels", event.getStartMark());
      }
      if (values > 2 * VALUES_MAX) { // Keys are scalars, too.
        throw new ComposerException("more than " + VALUES_MAX + " values", event.getStartMark());
      }
      return event;
    }
  }
}
