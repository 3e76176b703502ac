package io.starling.distribution.load;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/** The number and the size of a JVM's live objects, by class name. */
public record ClassHistogram(Map<String, Long> objects, Map<String, Long> bytes) {

  private static final Pattern ROW = Pattern.compile("\\d+: +(\\d+) +(\\d+) +(\\S+)");

  /** Collects the garbage first. */
  public static ClassHistogram ofThisJvm() throws JMException {
    return parse(
        (String)
            ManagementFactory.getPlatformMBeanServer()
                .invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"),
                    "gcClassHistogram",
                    new Object[] {new String[0]},
                    new String[] {String[].class.getName()}));
  }

  /** Reads the output of the diagnostic command {@code GC.class_histogram}. */
  public static ClassHistogram parse(String output) {
    ClassHistogram histogram = new ClassHistogram(new HashMap<>(), new HashMap<>());
    for (var row : ROW.matcher(output).results().toList()) {
      histogram.objects.merge(row.group(3), Long.valueOf(row.group(1)), Long::sum);
      histogram.bytes.merge(row.group(3), Long.valueOf(row.group(2)), Long::sum);
    }
    return histogram;
  }

  /** Omits the classes whose names contain a match. */
  public ClassHistogram without(Pattern classes) {
    ClassHistogram rest = new ClassHistogram(new HashMap<>(objects), new HashMap<>(bytes));
    rest.objects.keySet().removeIf(classes.asPredicate());
    rest.bytes.keySet().removeIf(classes.asPredicate());
    return rest;
  }

  /** Returns the size of all objects. */
  public long totalBytes() {
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }
}
