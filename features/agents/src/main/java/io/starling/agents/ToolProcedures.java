package io.starling.agents;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.tool.*}: what agents are told of procedures and topics. */
final class ToolProcedures {

  private final WrittenDescriptions documents;

  ToolProcedures(WrittenDescriptions documents) {
    this.documents = documents;
  }

  /** Returns the procedures. */
  List<AdminProcedure> all() {
    return List.of(
        ofRealm("tool.load", this::load, document("descriptions")).tells("tool.loaded"),
        ofRealm("tool.list", this::list).inPages(),
        ofRealm("tool.delete", this::delete, text("uri")).tells("tool.deleted"));
  }

  private Object list(AdminCall call) {
    return Pages.ofFew(call, documents.list(call.realm().uri()), "procedure", "topic");
  }

  private Object load(AdminCall call) {
    List<String> uris = documents.load(call.realm().uri(), call.value(0));
    call.about(String.join(", ", uris));
    return uris;
  }

  private @Nullable Object delete(AdminCall call) {
    if (!documents.delete(call.realm().uri(), call.text(0))) {
      throw new AdminException("no_such_tool", "nothing is written of " + call.text(0));
    }
    return null;
  }
}
