package io.starling.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeConditionsTest {
  private static final long GIB = 1 << 30;

  @Test
  void littleRoomIsATenthOfASmallDiskAndAGibibyteOfALargeOne() {
    assertThat(NodeConditions.isLittle(GIB / 10 - 1, GIB)).isTrue();
    assertThat(NodeConditions.isLittle(GIB / 10, GIB)).isFalse();
    assertThat(NodeConditions.isLittle(GIB - 1, 1_000 * GIB)).isTrue();
    assertThat(NodeConditions.isLittle(GIB, 1_000 * GIB)).isFalse();
  }
}
