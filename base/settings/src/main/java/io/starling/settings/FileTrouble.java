package io.starling.settings;

import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Describes file errors for users. Java's own messages often contain only the file name. */
public final class FileTrouble {
  private FileTrouble() {}

  /** Returns the reason alone, for a message that names the file. */
  public static String reason(Exception trouble) {
    return switch (trouble) {
      case NoSuchFileException _ -> "no such file";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "another file with this name exists";
      case CharacterCodingException _ -> "it is not UTF-8 text; save it as UTF-8";
      case FileSystemException known when known.getReason() != null -> known.getReason();
      default -> text(trouble);
    };
  }

  /** Returns the reason, prefixed with the file name if that is known. */
  public static String withFile(Exception trouble) {
    String file = trouble instanceof FileSystemException known ? known.getFile() : null;
    return file == null ? reason(trouble) : file + ": " + reason(trouble);
  }

  private static String text(Exception trouble) {
    @Nullable String message = trouble.getMessage();
    return message == null ? trouble.toString() : message;
  }
}
