package io.starling.gateway.api;

import io.starling.security.model.Cidr;
import io.starling.settings.Applies;
import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Settings for the {@code forward} action. */
public record ForwardSettings(
    @Key(
            fallback = "[]",
            applies = Applies.AT_RELOAD,
            doc =
                "Private networks that requests can be forwarded to, in addition to"
                    + " those in `outbound.allow`.")
        List<Cidr> allow,
    @Key(
            unset = "`gateway.body-size`",
            min = "1KiB",
            max = "1GiB",
            doc =
                "Maximum size of an upstream response that a specification reads or"
                    + " modifies. Other responses have no limit.")
        @Nullable ByteSize answerSize) {

  public ForwardSettings {
    allow = List.copyOf(allow);
  }
}
