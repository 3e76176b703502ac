package io.starling.router.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.history.api.Place;
import io.starling.router.protocol.NodeRequest.ConfirmRetained;
import io.starling.router.protocol.NodeRequest.Done;
import io.starling.router.protocol.NodeRequest.Epochs;
import io.starling.router.protocol.NodeRequest.FindEvents;
import io.starling.router.protocol.NodeRequest.FindPlace;
import io.starling.router.protocol.NodeRequest.Gaps;
import io.starling.router.protocol.NodeRequest.Guard;
import io.starling.router.protocol.NodeRequest.HistoryPart;
import io.starling.router.protocol.NodeRequest.ListCallees;
import io.starling.router.protocol.NodeRequest.MissingRetained;
import io.starling.router.protocol.NodeRequest.PartOptions;
import io.starling.router.protocol.NodeRequest.ReadAfter;
import io.starling.router.protocol.NodeRequest.RetainedSums;
import io.starling.router.protocol.NodeRequest.Vacancy;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the bytes of the requests, so that nodes of two releases can share a cluster. */
class NodeRequestTest {

  private static final Path SAMPLES = Path.of("src/test/resources/node-requests/c000d3fd.txt");
  private static final int SAMPLED_REQUESTS = 36;

  private final ValueCodec cbor = new ValueCodec(SerializerFormat.CBOR);

  private record Sample(Class<?> request, boolean isReply, String hex) {
    static Sample of(String line) {
      String[] words = line.split(" ", 3);
      Class<?> request =
          declared()
              .filter(it -> RequestType.of(it).name().text().equals(words[0]))
              .findAny()
              .orElseThrow(() -> new AssertionError(words[0] + " is not declared"));
      return new Sample(request, words[1].equals("reply"), words[2]);
    }
  }

  static Stream<Class<?>> declared() {
    return Stream.of(NodeRequest.class.getPermittedSubclasses());
  }

  private static List<Sample> samples() throws IOException {
    return Files.readAllLines(SAMPLES).stream()
        .filter(line -> !line.startsWith("#"))
        .map(Sample::of)
        .toList();
  }

  @Test
  void releasedMessagesKeepTheirBytes() throws IOException {
    for (Sample sample : samples()) {
      Type type = sample.isReply ? RequestType.of(sample.request).reply() : sample.request;
      List<?> sent = (List<?>) cbor.read(HexFormat.of().parseHex(sample.hex), new ValueBound());

      Object message = RecordCodec.decode(type, (List<?>) sent.get(0), (Map<?, ?>) sent.get(1));
      ValuePayload written = (ValuePayload) RecordCodec.encode(type, message);

      assertThat(HexFormat.of().formatHex(cbor.write(List.of(written.args(), written.kwargs()))))
          .as("%s", message)
          .isEqualTo(sample.hex);
    }
  }

  @Test
  void everyReleasedRequestAndReplyHasASample() throws IOException {
    List<Class<?>> released =
        samples().stream().filter(it -> !it.isReply).<Class<?>>map(Sample::request).toList();

    assertThat(released.stream().distinct()).hasSize(SAMPLED_REQUESTS);
    assertThat(samples().stream().filter(Sample::isReply).<Class<?>>map(Sample::request))
        .containsAll(
            released.stream().filter(it -> RequestType.of(it).reply() != Done.class).toList());
  }

  @Test
  void namesAreUnique() {
    assertThat(declared().map(it -> RequestType.of(it).name())).doesNotHaveDuplicates();
  }

  @Test
  void optionalFieldsCanBeMissing() {
    assertThat(read(MissingRetained.class, List.of(1L), null))
        .isEqualTo(new MissingRetained(List.of(1L), Optional.empty(), null));
    assertThat(read(MissingRetained.Tombstone.class, "a", 1L, 2L).revision()).isNull();
    assertThat(read(FindEvents.Scope.class, 1L, 2L))
        .isEqualTo(new FindEvents.Scope(1, 2, null, null, null));
    assertThat(read(HistoryContents.class, "exact a", 1L, 2L, List.of()).extents()).isNull();
    assertThat(read(HistoryPart.class, new byte[1]).announcesEvents()).isNull();
    assertThat(read(ListCallees.Prospect.class, 1L, "busy").facts()).isEqualTo(List.of("busy"));
    assertThat(read(ReadAfter.class, "exact", "a", Place.START.text(), 1L).options())
        .isEqualTo(new PartOptions(null, null, null, null));
  }

  @Test
  void newerNodesCanAddFieldsAndKeys() {
    assertThat(read(ConfirmRetained.class, "a", Map.of("stamp", 1L, "new", 2L), "new"))
        .isEqualTo(new ConfirmRetained(Uri.of("a"), new ConfirmRetained.Written(1L)));
    assertThat(read(RetainedSums.All.class, List.of("shop", 1L, "new")).realms())
        .containsExactly(new RetainedSums.OfRealm(Uri.of("shop"), 1));
    assertThat(RecordCodec.decode(Long.class, List.of(1L, "new"), Map.of())).isEqualTo(1L);
  }

  @Test
  void malformedValuesAreRefusedBeforeAHandlerSeesThem() {
    assertRefused(Vacancy.class, 1L);
    assertRefused(Vacancy.class, 1L, null);
    assertRefused(Vacancy.class, 1L, "2");
    assertRefused(Vacancy.class, 1L, 2.5);
    assertRefused(FindPlace.class, "best", "a", 1L);
    assertRefused(Epochs.class, "a");
    assertRefused(ConfirmRetained.class, "a", List.of(1L));
    assertRefused(Guard.class, 0L, 1L, true, List.of("1"), List.of());
    assertRefused(Gaps.Page.class, Map.of());
    assertRefused(Long.class);
  }

  private static void assertRefused(Class<?> type, Object... args) {
    assertThatThrownBy(() -> read(type, args))
        .isInstanceOf(ProtocolViolation.class)
        .hasMessageContaining(type.getSimpleName());
  }

  private static <T> T read(Class<T> type, Object... args) {
    return type.cast(RecordCodec.decode(type, Arrays.asList(args), Map.of()));
  }
}
