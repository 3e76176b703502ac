package io.starling.wamp.text;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Says why something failed, without the names of exception classes and system calls. It recognizes
 * exceptions by name, because this module must not depend on Netty's channels or on sockets.
 */
public final class FailureText {

  /** The name of a wrapped exception inside a message. */
  private static final Pattern CLASS_NAME =
      Pattern.compile("\\b(?:[a-z]\\w*\\.){2,8}[A-Z][\\w$]*(?:Exception|Error): ");

  /** How Netty's native transports begin, as in {@code recvAddress(..) failed with error(-104)}. */
  private static final Pattern SYSTEM_CALL =
      Pattern.compile("\\w+\\(\\.\\.\\) failed(?: with error\\(-?\\d+\\))?: ");

  private static final Pattern WORD_BOUNDARY =
      Pattern.compile("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

  /** The message of these is only a host or a path. */
  private static final Set<String> NAMED_BY_CLASS =
      Set.of("UnknownHostException", "NoSuchFileException", "AccessDeniedException");

  /** Netty's message for any certificate that is refused during a BoringSSL handshake. */
  private static final String OPENSSL_WRAPPER = "General OpenSslEngine problem";

  private static final int WRAPPERS_MAX = 16;

  private FailureText() {}

  /** Returns the reason for a failure. */
  public static String of(@Nullable Throwable failure) {
    if (failure == null) {
      return "unknown error";
    }
    Throwable cause = unwrap(failure);
    String type = cause.getClass().getSimpleName();
    String message = cause.getMessage();
    if (type.equals("NotSslRecordException")) {
      return "the peer does not speak TLS"; // The message is a hex dump.
    }
    if (message == null || message.isBlank()) {
      return type.endsWith("ClosedChannelException") ? "the connection was closed" : words(type);
    }
    String plain = SYSTEM_CALL.matcher(CLASS_NAME.matcher(message).replaceAll("")).replaceAll("");
    return NAMED_BY_CLASS.contains(type) ? words(type) + ": " + plain : plain;
  }

  /** Skips the exceptions that add nothing to their cause. */
  private static Throwable unwrap(Throwable failure) {
    Throwable current = failure;
    for (int i = 0; i < WRAPPERS_MAX; i++) {
      Throwable cause = current.getCause();
      String message = current.getMessage();
      // Netty appends the address to a connect error's message, even if that is null.
      boolean isEmpty =
          message == null || message.startsWith("null: ") || message.equals(OPENSSL_WRAPPER);
      if (cause == null || !(isEmpty || cause.toString().equals(message))) {
        break;
      }
      current = cause;
    }
    return current;
  }

  /** Turns {@code ReadTimeoutException} into {@code read timeout}. */
  private static String words(String type) {
    String name = type.replaceFirst("Exception$", "");
    return name.isEmpty()
        ? "unknown error"
        : WORD_BOUNDARY.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT);
  }
}
