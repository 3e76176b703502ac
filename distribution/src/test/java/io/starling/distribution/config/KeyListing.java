package io.starling.distribution.config;

import io.starling.settings.Applies;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.TextForm;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

/** All keys below a record, flat, for tests and for the reference page. */
public record KeyListing(List<Row> rows) {

  /**
   * One key.
   *
   * @param path with {@code <name>} for the keys of a map and {@code []} for items of a list
   * @param section the record that it is written in, or one whose keys stand there
   */
  public record Row(
      String path, String type, KeySpec spec, Class<? extends Record> section, Applies applies) {

    String fallback() {
      return spec.hasFallback() ? spec.key().fallback() : "none";
    }

    private String tableRow() {
      return "| `%s` | %s | %s | %s | %s |"
          .formatted(path, absent(), values(), change(), meaning());
    }

    private String change() {
      return switch (applies) {
        case AT_RELOAD -> "reload";
        case TO_FILE_CONTENT -> "content";
        case AT_RESTART, AT_RESTART_WITH_SECTION -> "restart";
      };
    }

    private String absent() {
      if (spec.hasFallback()) {
        return code(spec.key().fallback());
      }
      if (!spec.isOptional()) {
        return "required";
      }
      String unset = spec.key().unset().replace("inherited from the prototype", "inherited");
      return unset.startsWith("none") || unset.startsWith("inherited")
          ? unset
          : "not set: " + unset;
    }

    /** Returns the range, whose units show the type, or else the type. */
    private String values() {
      return spec.allowed().isEmpty() ? type : spec.allowed();
    }

    private String meaning() {
      String[] only = spec.key().onlyFor();
      return spec.key().doc()
          + (only.length == 0 ? "" : " Only for " + String.join(", ", only) + ".");
    }

    private static String code(String text) {
      return "`" + text + "`";
    }
  }

  static KeyListing of(Class<? extends Record> top) {
    KeyListing listing = new KeyListing(new ArrayList<>());
    listing.addSection(top, "", Applies.AT_RESTART);
    return listing;
  }

  /** One table for each top key. */
  String markdown() {
    StringBuilder page = new StringBuilder();
    String section = "";
    for (Row row : rows) {
      String top = row.path().replaceAll("[.\\[].*", "");
      if (!top.equals(section)) {
        section = top;
        page.append("\n### ").append(top).append("\n\n");
        page.append("| key | default | values | change | meaning |\n|---|---|---|---|---|\n");
      }
      page.append(row.tableRow()).append('\n');
    }
    return page.append('\n').toString();
  }

  private void addSection(Class<?> section, String prefix, Applies above) {
    Class<? extends Record> record = section.asSubclass(Record.class);
    for (KeySpec spec : Schema.of(record).keys()) {
      Applies applies = above.below(spec.key());
      if (!spec.key().inline()) {
        add(spec.type(), prefix + spec.name(), spec, record, applies);
      } else if (spec.type() instanceof Class<?> beside) {
        addSection(beside, prefix, applies);
      } else {
        spec.constants()
            .values()
            .forEach(
                key -> add(key.type(), prefix + key.name(), key, record, applies.below(key.key())));
      }
    }
  }

  private void add(
      Type type, String path, KeySpec spec, Class<? extends Record> section, Applies applies) {
    if (type instanceof ParameterizedType generic) {
      Type[] parameters = generic.getActualTypeArguments();
      Type inner = parameters[parameters.length - 1];
      boolean list = parameters.length == 1;
      if (inner instanceof Class<?> plain && Schema.isSection(plain)) {
        addSection(plain, path + (list ? "[]." : ".<name>."), applies);
      } else {
        rows.add(
            new Row(path, (list ? "list of " : "map to ") + noun(inner), spec, section, applies));
      }
    } else if (type instanceof Class<?> plain && Schema.isSection(plain)) {
      addSection(plain, path + ".", applies);
    } else {
      String noun = spec.key().bytes() ? spec.form().noun() : noun(type);
      rows.add(new Row(path, noun, spec, section, applies));
    }
  }

  private static String noun(Type type) {
    return switch (type) {
      case ParameterizedType _ -> "documents";
      case Class<?> any when any == Object.class -> "values";
      case Class<?> secret when secret == Secret.class -> "secret";
      default -> TextForm.of((Class<?>) type).noun();
    };
  }
}
