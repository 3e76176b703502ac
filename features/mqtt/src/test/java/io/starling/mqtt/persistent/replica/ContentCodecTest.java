package io.starling.mqtt.persistent.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Provenance;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes with and without provenances read each other's messages. */
class ContentCodecTest {

  /** Two contents without provenance: {@code x} and {@code y} on the topic {@code t}, at QoS 1. */
  private static final String OLDER = "01740100000178000000" + "01740100000179000000";

  private static List<Content> read(String hex) {
    return ContentCodec.readAll(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)), 2);
  }

  @Test
  void contentsOfAnOlderNodeAdmitEveryRole() {
    assertThat(read(OLDER)).extracting(Content::provenance).containsOnly(Provenance.UNKNOWN);
    assertThat(read(OLDER).getLast().message().payload()).asString().isEqualTo("y");
  }

  @Test
  void provenancesFollowAllThatAnOlderNodeReads() {
    Provenance first = new Provenance(7, Set.of(), Set.of("guest"), true);
    Provenance second = new Provenance(1L << 53, Set.of("admin", "staff"), Set.of(), false);
    List<Content> contents =
        List.of(read(OLDER).getFirst().with(first), read(OLDER).getLast().with(second));

    String written =
        HexFormat.of().formatHex(Fields.encode(out -> ContentCodec.writeAll(out, contents)));

    assertThat(written).startsWith(OLDER);
    assertThat(read(written)).extracting(Content::provenance).containsExactly(first, second);
    assertThat(read(written.substring(0, written.length() - "0100".length())))
        .as("without the last two flags")
        .extracting(Content::provenance)
        .containsExactly(first, second.followingEvents(true));
  }
}
