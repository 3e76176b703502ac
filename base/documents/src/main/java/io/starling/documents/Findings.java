package io.starling.documents;

import io.starling.settings.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems of a document: faults, which keep it from being served, and warnings.
 *
 * <p>Threads: not thread-safe.
 */
public final class Findings {

  private static final int MOST = 100;
  private static final int PARENTS_MAX = 5;

  /** Pointers with their messages, so that a problem that several paths reach is reported once. */
  private final Set<String> seen;

  private final Map<String, List<String>> faults;
  private final Map<String, List<String>> warnings;
  private final Map<String, List<String>> ineffective;

  /** Where a document comes from. A stricter check must not stop what already runs. */
  private enum Source {
    CALLER,
    CONFIGURATION,
    STORE
  }

  private final Source source;

  /** The pointer of the document that is being read, if the text has a list of them. */
  private final String root;

  /** Creates empty findings for a caller's document. */
  public Findings() {
    this(Source.CALLER);
  }

  private Findings(Source source) {
    this.source = source;
    this.root = "";
    this.seen = new HashSet<>();
    this.faults = new LinkedHashMap<>();
    this.warnings = new LinkedHashMap<>();
    this.ineffective = new LinkedHashMap<>();
  }

  private Findings(Findings whole, String root) {
    this.source = whole.source;
    this.root = root;
    this.seen = whole.seen;
    this.faults = whole.faults;
    this.warnings = whole.warnings;
    this.ineffective = whole.ineffective;
  }

  /** Returns a view of these findings whose pointers are relative to {@code pointer}. */
  public Findings below(String pointer) {
    return new Findings(this, root + pointer);
  }

  /**
   * Creates findings for a configuration file. {@link #unusable} values are only warnings, so that
   * a node still starts after an upgrade.
   */
  public static Findings ofFile() {
    return new Findings(Source.CONFIGURATION);
  }

  /** Creates findings for a document that is already served. Its mistakes are only warnings. */
  public static Findings ofStored() {
    return new Findings(Source.STORE);
  }

  /** Reports an error at a JSON pointer. */
  public void fault(String pointer, String text) {
    add(faults, pointer, text);
  }

  /**
   * Reports a fault that may open what was meant to be closed. A stored document gets a warning.
   */
  public void mistake(String pointer, String text) {
    add(source == Source.STORE ? warnings : faults, pointer, text);
  }

  /** Reports a value that fails the requests that need it. Only a caller's document is refused. */
  public void unusable(String pointer, String text) {
    add(source == Source.CALLER ? faults : warnings, pointer, text);
  }

  /**
   * Reports a part that has no effect, or not the intended one. It is a fault, unless the document
   * is already stored. Such a document keeps running, and raises an alarm.
   */
  public void ineffective(String pointer, String text) {
    add(source == Source.STORE ? ineffective : faults, pointer, text);
  }

  /** Reports a warning at a JSON pointer. */
  public void warn(String pointer, String text) {
    add(warnings, pointer, text);
  }

  void report(Severity severity, String pointer, String text) {
    switch (severity) {
      case ERROR -> fault(pointer, text);
      case MISTAKE -> mistake(pointer, text);
      case INEFFECTIVE -> ineffective(pointer, text);
      case UNUSABLE -> unusable(pointer, text);
      case WARNING, REMARK -> warn(pointer, text);
    }
  }

  boolean hasFaultAt(String pointer) {
    return faults.containsKey(root + pointer);
  }

  private void add(Map<String, List<String>> to, String pointer, String text) {
    // The first fault is always kept, so that many warnings cannot hide it.
    if ((seen.size() < MOST || to.isEmpty()) && seen.add(root + pointer + " " + text)) {
      to.computeIfAbsent(root + pointer, _ -> new ArrayList<>()).add(text);
    }
  }

  /** Returns whether the document must be refused. */
  public boolean hasFaults() {
    return !faults.isEmpty();
  }

  /** Returns one line per fault, with its position in the source text. */
  public List<String> faults(String source) {
    return told(faults, source);
  }

  /** Returns the warnings, as {@link #faults}. */
  public List<String> warnings(String source) {
    return told(warnings, source);
  }

  /** Returns the parts of a stored document that have no effect, one line each. */
  public List<String> ineffectiveParts() {
    return told(ineffective, "");
  }

  /** Returns the faults with their lines in the source text. */
  public List<Problem> faultsIn(String source) {
    return located(faults, source);
  }

  /** Returns the warnings with their lines in the source text. */
  public List<Problem> warningsIn(String source) {
    return located(warnings, source);
  }

  private List<String> told(Map<String, List<String>> found, String source) {
    return located(found, source).stream().map(Problem::toString).toList();
  }

  /** A key that the text lacks gets the line of the nearest object around it. */
  private List<Problem> located(Map<String, List<String>> found, String source) {
    if (found.isEmpty()) {
      return List.of();
    }
    Set<String> wanted =
        found.keySet().stream().flatMap(Findings::withParents).collect(Collectors.toSet());
    Map<String, Integer> lines = DocumentText.linesOf(source, wanted);
    List<Problem> problems = new ArrayList<>();
    found.forEach(
        (pointer, texts) -> {
          int line =
              withParents(pointer).map(lines::get).filter(Objects::nonNull).findFirst().orElse(0);
          texts.forEach(text -> problems.add(new Problem(line, pointer, text)));
        });
    problems.sort(Comparator.comparingInt(Problem::line));
    return problems;
  }

  private static Stream<String> withParents(String pointer) {
    return Stream.iterate(pointer, it -> it.substring(0, Math.max(0, it.lastIndexOf('/'))))
        .limit(PARENTS_MAX);
  }
}
