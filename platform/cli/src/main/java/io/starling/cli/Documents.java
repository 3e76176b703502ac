package io.starling.cli;

import io.starling.kit.RealmFormat;
import io.starling.settings.ConfigException;
import io.starling.settings.FileTrouble;
import io.starling.settings.VisibleText;
import io.starling.settings.binding.RealmFile;
import io.starling.settings.binding.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads and writes realms and their objects as YAML or JSON. */
public final class Documents {
  private Documents() {}

  /** Returns the text of a file, or of standard input for {@code -}. */
  static String text(Path file) throws IOException {
    return file.equals(TextFile.STANDARD_INPUT) ? TextFile.read(System.in) : TextFile.read(file);
  }

  /**
   * Returns the text of a command's input file.
   *
   * @throws CommandFailure if it cannot be read
   */
  public static String read(Path file) {
    try {
      return text(file);
    } catch (IOException e) {
      throw new CommandFailure("starling: " + file + " cannot be read: " + FileTrouble.reason(e));
    }
  }

  /** An operation on an open realm file. */
  @FunctionalInterface
  public interface Use<T> {
    T of(RealmFile realms) throws IOException;
  }

  /**
   * Opens a realm file, and passes it to {@code use}.
   *
   * @throws CommandFailure if it is empty or cannot be read
   */
  public static <T> T with(Path file, Use<T> use) {
    try (RealmFile realms = RealmFile.open(file, RealmFormat::isText)) {
      if (realms.realms().isEmpty()) {
        throw new CommandFailure("starling: " + file + " has no document: it is empty");
      }
      return use.of(realms);
    } catch (IOException e) {
      throw new CommandFailure("starling: " + file + " cannot be read: " + FileTrouble.reason(e));
    } catch (ConfigException e) {
      throw new CommandFailure("starling: " + e.getMessage());
    }
  }

  /**
   * Reads a file that must contain exactly one document.
   *
   * @throws CommandFailure if it cannot be read
   */
  public static Map<String, @Nullable Object> one(Path file) {
    return with(
        file,
        documents -> {
          if (documents.realms().size() != 1) {
            throw new CommandFailure(
                "starling: "
                    + file
                    + " has "
                    + documents.realms().size()
                    + " documents, but only one is expected");
          }
          List<Map<String, @Nullable Object>> whole = new ArrayList<>();
          documents.read(_ -> true, new Upload(Integer.MAX_VALUE, (part, _) -> whole.add(part)));
          return whole.getFirst();
        });
  }

  /** Returns a value as block-style YAML. */
  public static String yaml(@Nullable Object value) {
    DumpSettings settings =
        DumpSettings.builder()
            .setSchema(new CoreSchema())
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .build();
    return new Dump(settings, new QuotingRepresenter(settings)).dumpToString(value);
  }

  /**
   * Quotes the strings that common parsers read as dates or numbers, although YAML 1.2 does not.
   * Also quotes those that {@link Terminal} escapes, because YAML has escapes only in double
   * quotes.
   */
  private static final class QuotingRepresenter extends StandardRepresenter {

    private static final Pattern AMBIGUOUS =
        Pattern.compile("\\d{4}-\\d\\d?-\\d\\d?(?:[Tt ].*)?|[-+]?0[box]\\p{XDigit}+");

    QuotingRepresenter(DumpSettings settings) {
      super(settings);
    }

    @Override
    protected Node representScalar(Tag tag, String value, ScalarStyle style) {
      if (!VisibleText.lines(value).equals(value)) {
        return super.representScalar(tag, value, ScalarStyle.DOUBLE_QUOTED);
      }
      boolean needsQuotes = Tag.STR.equals(tag) && AMBIGUOUS.matcher(value).matches();
      return super.representScalar(tag, value, needsQuotes ? ScalarStyle.SINGLE_QUOTED : style);
    }
  }
}
