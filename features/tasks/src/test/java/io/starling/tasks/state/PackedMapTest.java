package io.starling.tasks.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.heap.HeapSize;
import io.starling.tasks.state.PackedMap.Row;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PackedMapTest {

  private static final int[] LENGTHS = {0, 50, 50, 50, 50, 254, 255, 256, 5_000};

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final PackedMap map = new PackedMap();

  @Test
  void itBehavesLikeASortedMap() {
    Map<UUID, byte[]> model = new TreeMap<>();
    for (int step = 1; step <= 3_500; step++) {
      UUID id = new UUID((long) random.nextInt(32) << 59, (long) random.nextInt(16) << 60);
      assertThat(map.get(id)).as("replay with -Dseed=%d", seed).isEqualTo(model.get(id));
      assertThat(map.remove(id)).isEqualTo(model.remove(id));
      if (random.nextInt(4) > 0) {
        map.add(new Row(id, model.computeIfAbsent(id, _ -> anyValue())));
      }
      if (step % 1_000 == 0) {
        model.keySet().removeIf(_ -> random.nextBoolean());
        model.replaceAll((_, _) -> anyValue());
        map.replaceAll(row -> model.get(row.id()));
      }
    }

    assertThat(map.size()).isEqualTo(model.size());
    assertThat(map.rows().map(row -> map.remove(row.id())).toList())
        .containsExactlyElementsOf(model.values());
  }

  @Test
  void theChargeCoversTheHeapAfterGrowthAndAfterDeletions() {
    byte[] value = new byte[55];
    for (int i = 0; i < 10_000; i++) {
      map.add(new Row(new UUID(random.nextLong(), i), value));
    }
    assertThat(HeapSize.of(map) / map.size()).isLessThanOrEqualTo(PackedMap.memoryOf(value));

    map.replaceAll(_ -> random.nextInt(10) == 0 ? value : null);
    assertThat(HeapSize.of(map) / map.size()).isLessThanOrEqualTo(PackedMap.memoryOf(value));
  }

  private byte[] anyValue() {
    byte[] value = new byte[LENGTHS[random.nextInt(LENGTHS.length)]];
    random.nextBytes(value);
    return value;
  }
}
