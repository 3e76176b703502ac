/* A clock that goes a day ahead while the file /clock/tomorrow exists: a container has that of its machine. */
#define _GNU_SOURCE
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *now) {
  int result = (int)syscall(SYS_clock_gettime, clock, now);
  if (clock == CLOCK_REALTIME && access("/clock/tomorrow", F_OK) == 0) {
    now->tv_sec += 24 * 60 * 60;
  }
  return result;
}
