/* For LD_PRELOAD: every sync fails while the file that BROKEN_DISK names exists. */
#define _GNU_SOURCE
#include <errno.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int file) {
  if (access(getenv("BROKEN_DISK"), F_OK) == 0) {
    errno = EIO;
    return -1;
  }
  return (int)syscall(SYS_fsync, file);
}

int fdatasync(int file) { return fsync(file); }
