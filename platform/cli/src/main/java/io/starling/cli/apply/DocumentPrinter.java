package io.starling.cli.apply;

import io.starling.cli.Documents;
import io.starling.cli.Terminal;
import io.starling.documents.json.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Streams realm documents as one YAML or JSON list, part by part. */
final class DocumentPrinter {

  /** The start of a line. YAML 1.2 treats other Unicode line separators as ordinary characters. */
  private static final Pattern LINE =
      Pattern.compile("^(?=.)", Pattern.MULTILINE | Pattern.UNIX_LINES);

  private final Terminal terminal;
  private final boolean isJson;
  private boolean hasPrinted;

  /** The key of the current list; empty before the document's first list. */
  private String list = "";

  DocumentPrinter(Terminal terminal, boolean isJson) {
    this.terminal = terminal;
    this.isJson = isJson;
  }

  /** Starts a document with the realm's definition, without its lists. */
  void begin(Map<?, ?> definition) {
    if (isJson) {
      terminal.append((hasPrinted ? endOfDocument() + "," : "[") + open(Json.write(definition)));
    } else {
      terminal.append(Documents.yaml(List.of(definition)));
    }
    hasPrinted = true;
    list = "";
  }

  /** Appends items to a list. All calls for one key must be consecutive. */
  void add(String key, List<?> items) {
    if (items.isEmpty()) {
      return;
    }
    boolean isNew = !key.equals(list);
    if (isJson) {
      String begin = (list.isEmpty() ? "" : "]") + ",\"" + key + "\":[";
      terminal.append((isNew ? begin : ",") + open(Json.write(items)).substring(1));
    } else {
      String text = (isNew ? key + ":\n" : "") + Documents.yaml(items);
      terminal.append(LINE.matcher(text).replaceAll("  "));
    }
    list = key;
  }

  /** Ends the last document. */
  void end() {
    if (isJson) {
      terminal.print(hasPrinted ? endOfDocument() + "]" : "[]");
    }
  }

  private String endOfDocument() {
    return list.isEmpty() ? "}" : "]}";
  }

  /** Removes the closing bracket of a JSON array or object. */
  private static String open(String json) {
    return json.substring(0, json.length() - 1);
  }
}
