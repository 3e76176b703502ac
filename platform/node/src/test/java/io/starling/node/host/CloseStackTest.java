package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.node.host.CloseStack.Layer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloseStackTest {
  private final CloseStack stack = new CloseStack();
  private final List<String> closed = new ArrayList<>();

  @Test
  void partsCloseOnceByLayerAndThenInReverse() {
    push(Layer.BASE, "lock");
    push(Layer.BASE, "store");
    push(Layer.CLUSTER, "links");
    push(Layer.FEATURE_STORAGE, "events");
    push(Layer.FEATURES, "bridges");
    push(Layer.TRANSPORT, "loops");
    push(Layer.MONITORING, "alarms");

    stack.close();
    stack.close();

    assertThat(closed)
        .containsExactly("alarms", "bridges", "links", "loops", "events", "store", "lock");
  }

  @Test
  void aFailureLeavesNoOtherPartOpen() {
    RuntimeException first = new IllegalStateException("first");
    RuntimeException second = new IllegalStateException("second");
    push(Layer.BASE, "store");
    stack.push(
        Layer.CLUSTER,
        () -> {
          throw second;
        });
    stack.push(
        Layer.FEATURES,
        () -> {
          throw first;
        });

    assertThatThrownBy(stack::close).isSameAs(first).hasSuppressedException(second);
    assertThat(closed).containsExactly("store");
  }

  private void push(Layer layer, String name) {
    stack.push(layer, () -> closed.add(name));
  }
}
