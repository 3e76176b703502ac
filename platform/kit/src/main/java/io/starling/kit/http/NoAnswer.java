package io.starling.kit.http;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A service was reached, but sent no usable response. The message says why. */
public final class NoAnswer extends IOException {

  private static final long serialVersionUID = 1;

  NoAnswer(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
