/* For LD_PRELOAD: syncs and log output wait while the file that BROKEN_DISK names exists. */
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static void await_disk(void) {
  while (access(getenv("BROKEN_DISK"), F_OK) == 0) {
    usleep(100000);
  }
}

int fsync(int file) {
  await_disk();
  return (int)syscall(SYS_fsync, file);
}

int fdatasync(int file) { return fsync(file); }

ssize_t write(int file, const void *bytes, size_t count) {
  if (file == STDOUT_FILENO || file == STDERR_FILENO) {
    await_disk();
  }
  return syscall(SYS_write, file, bytes, count);
}
