package io.starling.contract.values;

import io.starling.documents.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The table in {@code docs/conventions.md}. Its second column has the values that the test sends.
 */
record ConversionTable(List<String> header, List<List<String>> rows) {

  static final String REFUSED = "refused";

  private static final Path PAGE = Path.of("../../docs/conventions.md");
  private static final int SENT = 1;

  static ConversionTable read() throws IOException {
    List<List<String>> lines =
        Files.readAllLines(PAGE).stream()
            .dropWhile(line -> !line.startsWith("| value |"))
            .takeWhile(line -> line.startsWith("|"))
            .map(
                line ->
                    Arrays.stream(line.substring(1).split("\\|", 0)).map(String::strip).toList())
            .toList();
    return new ConversionTable(lines.getFirst(), lines.subList(2, lines.size()));
  }

  static Object sent(List<String> row) {
    return Json.read(unquoted(row.get(SENT)));
  }

  /**
   * Returns a cell's code without its backticks, or its words. "same" stands for the sent value.
   */
  String cell(List<String> row, String column) {
    String cell = row.get(header.indexOf(column));
    return unquoted(cell.equals("same") ? row.get(SENT) : cell);
  }

  private static String unquoted(String cell) {
    return cell.replace("`", "");
  }
}
