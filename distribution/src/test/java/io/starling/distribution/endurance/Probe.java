package io.starling.distribution.endurance;

import static io.starling.distribution.endurance.Quantity.Kind.ACCOUNTED_BYTES;
import static io.starling.distribution.endurance.Quantity.Kind.EVIDENCE;
import static io.starling.distribution.endurance.Quantity.Kind.FILES;
import static io.starling.distribution.endurance.Quantity.Kind.HEAP_BYTES;
import static io.starling.distribution.endurance.Quantity.Kind.OBJECTS;
import static io.starling.distribution.endurance.Quantity.Kind.SERIES;
import static io.starling.distribution.endurance.Quantity.Kind.STORED_BYTES;
import static io.starling.distribution.endurance.Quantity.Kind.STORE_ENTRIES;
import static io.starling.distribution.endurance.Quantity.Kind.TIMERS;

import io.starling.distribution.endurance.Readings.Reading;
import io.starling.distribution.load.ClassHistogram;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns heaps, metrics and folders into readings. The values of all nodes are added up. */
final class Probe {

  static final String NEWEST_BACKUP = "newest backup";
  static final String OLDEST_BACKUP = "oldest backup";

  /** The collector's padding, and the simulator's own objects. */
  private static final Pattern NOT_OF_NODES = Pattern.compile("Filler|starling\\.simulator\\.");

  /** The timers of the router, Netty and the JDK. */
  private static final Pattern TIMER = Pattern.compile("[.$](Timer|Scheduled\\w+Task)$");

  private static final Pattern METRIC = Pattern.compile("(?m)^(starling_\\w+)\\S*.* (\\S+)$");

  /** The folders of events that are measured alone, because {@link Upkeep} watches them. */
  private static final List<String> EVENT_FOLDERS =
      List.of("events/lasting/retained", "events/lasting/prefix-com.journal.");

  private Probe() {}

  static void addHeap(ClassHistogram histogram, Reading reading) {
    ClassHistogram heap = histogram.without(NOT_OF_NODES);
    reading.add(HEAP_BYTES.of("in all"), heap.totalBytes());
    heap.objects()
        .forEach(
            (type, count) -> {
              // The name of a lambda's class ends with an address, which differs between nodes.
              String name = type.replaceFirst("/0x.*", "");
              reading.add((TIMER.matcher(name).find() ? TIMERS : OBJECTS).of(name), count);
            });
  }

  static void addMetrics(String text, Reading reading) {
    for (var sample : METRIC.matcher(text).results().toList()) {
      String name = sample.group(1);
      long value = (long) Double.parseDouble(sample.group(2));
      reading.add(SERIES.of(name), 1);
      reading.add(EVIDENCE.of(name), value);
      if (name.endsWith("_bytes")) {
        reading.add(ACCOUNTED_BYTES.of(name), value);
      } else if (name.equals("starling_store_entries")) {
        reading.add(STORE_ENTRIES.of("in all"), value);
      }
    }
  }

  static void addDataDirectory(Path data, Reading reading) throws IOException {
    walk(
        data,
        (file, bytes) -> {
          Path path = data.relativize(file);
          String folder =
              EVENT_FOLDERS.stream()
                  .filter(path::startsWith)
                  .findFirst()
                  .orElse(path.getName(0).toString());
          reading.add(FILES.of(folder), 1);
          reading.add(STORED_BYTES.of(folder), bytes);
        });
  }

  static void addBackups(Path folder, Reading reading) throws IOException {
    walk(
        folder,
        (_, bytes) -> {
          reading.add(FILES.of("backups"), 1);
          reading.add(STORED_BYTES.of("backups"), bytes);
        });
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> backups = files.filter(it -> it.toString().endsWith(".backup")).sorted().toList();
      // The first backup can have another id, from before the cluster formed. No node deletes it.
      LongSummaryStatistics times =
          backups.stream()
              .filter(backup -> clusterId(backup).equals(clusterId(backups.getLast())))
              .mapToLong(backup -> backup.toFile().lastModified())
              .filter(time -> time > 0) // Otherwise it was just deleted.
              .summaryStatistics();
      if (times.getCount() > 0) {
        reading.add(EVIDENCE.of(OLDEST_BACKUP), times.getMin());
        reading.add(EVIDENCE.of(NEWEST_BACKUP), times.getMax());
      }
    }
  }

  private static String clusterId(Path backup) {
    String name = backup.toString();
    return name.substring(name.lastIndexOf('-'));
  }

  /** Visits files and folders with their sizes, while a node may delete some of them. */
  private static void walk(Path root, BiConsumer<Path, Long> visitor) throws IOException {
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            if (!folder.equals(root)) {
              visitor.accept(folder, 0L);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            visitor.accept(file, attributes.size());
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        });
  }
}
