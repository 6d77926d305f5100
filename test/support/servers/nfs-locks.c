// A library for LD_PRELOAD that gives files under /data the lock rules of NFSv4: an exclusive lock
// needs a descriptor that is open for writing, and a shared lock one that is open for reading.

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/syscall.h>
#include <unistd.h>

static int is_on_volume(int descriptor) {
  char link[64];
  char path[64] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  return readlink(link, path, sizeof path - 1) > 0 && strncmp(path, "/data/", 6) == 0;
}

static int has_wrong_mode(int descriptor, int operation) {
  int mode = fcntl(descriptor, F_GETFL) & O_ACCMODE;
  if (operation & LOCK_EX) return mode == O_RDONLY;
  if (operation & LOCK_SH) return mode == O_WRONLY;
  return 0;
}

int flock(int descriptor, int operation) {
  if (is_on_volume(descriptor) && has_wrong_mode(descriptor, operation)) {
    errno = EBADF;
    return -1;
  }
  return syscall(SYS_flock, descriptor, operation);
}
