package io.starling.bridge;

import io.starling.administration.Check;
import io.starling.administration.Explainer;
import io.starling.bridge.document.Share;
import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.SpanId;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.document.Document;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.Fate;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;

/** Names the bridge that should provide a procedure without a callee, for {@code why call}. */
record BridgeExplainer(Bridges bridges) implements Explainer {

  @Override
  public List<Check> onMissingCallee(Uri realm, Uri procedure) {
    List<Check> checks = new ArrayList<>();
    for (Document<StoredBridge> bridge : bridges.documents().all()) {
      for (SpanDocument shared : bridge.content().bridge().realms()) {
        if (shared.realm().equals(realm)
            && bridges.serves(bridge, realm)
            && imports(shared, procedure)) {
          checks.add(check(bridge, shared));
        }
      }
    }
    return checks;
  }

  private static boolean imports(SpanDocument shared, Uri procedure) {
    return shared.procedures().stream()
        .filter(share -> share.direction().isIn())
        .map(Share::names)
        .anyMatch(names -> TopicMatch.matches(names.match(), Uri.of(names.from()), procedure));
  }

  private Check check(Document<StoredBridge> bridge, SpanDocument shared) {
    String text = "the procedure comes from bridge " + bridge.id() + ", which ";
    if (bridge.isPaused()) {
      return fails(text + "is paused", "starling bridge resume " + bridge.id());
    }
    BridgeStatus status = new BridgeStatus(bridges);
    SpanId span = bridge.content().id(shared);
    return status.isOpen(span) || status.hasRefusedEntries(span)
        ? fails(text + "has not registered it", "see REFUSED in `starling bridge status`")
        : fails(text + "is down", "see PROBLEM in `starling bridge status`");
  }

  private static Check fails(String text, String remedy) {
    return Check.fails("bridge", text, remedy).causedBy(Fate.NO_SUCH_PROCEDURE);
  }
}
