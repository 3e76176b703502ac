package io.starling.store.disk;

import java.nio.file.FileSystems;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Attributes that restrict new files and folders to their owner. */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** Returns the attributes of a new file. */
  public static FileAttribute<?>[] file() {
    return attributes("rw-------");
  }

  /** Returns the attributes of a new folder. */
  public static FileAttribute<?>[] folder() {
    return attributes("rwx------");
  }

  private static FileAttribute<?>[] attributes(String permissions) {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
