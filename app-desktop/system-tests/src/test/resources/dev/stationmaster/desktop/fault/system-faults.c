// Preloaded into the processes of a test cluster. SystemFaults.java compiles it and writes the settings.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

enum { DISK_WORKS, FSYNCS_HANG, WRITES_HANG_TOO };

struct settings {
  _Atomic int clock_offset_seconds;
  _Atomic int disk;
  _Atomic int trap_count;
  struct {
    int bytes_min;
    char path_part[124];
  } traps[4];
  _Atomic int fsync_delay_millis;
};

static const struct settings no_faults;
static const struct settings *settings = &no_faults;
static char directory[PATH_MAX / 2];
static char node_directory[32];
static int node; // 0 in a process that is not a node

__attribute__((constructor)) static void map_settings(int argc, char **argv) {
  const char *variable = getenv("SYSTEM_FAULTS_DIRECTORY");
  if (!variable) return;
  snprintf(directory, sizeof directory, "%s", variable);
  for (int i = 1; i < argc; i++) {
    const char *config = strstr(argv[i], "/run/node-");
    if (config) sscanf(config, "/run/node-%d", &node);
  }
  snprintf(node_directory, sizeof node_directory, "/node-%d/", node);
  char name[PATH_MAX];
  snprintf(name, sizeof name, "%s/settings-%d", directory, node);
  int file = open(name, O_RDONLY);
  settings = mmap(NULL, sizeof *settings, PROT_READ, MAP_SHARED, file, 0);
  if (settings == MAP_FAILED) {
    perror(name);
    _exit(1);
  }
  close(file);
}

// Also returns the file's path.
static int is_node_file(int file, char path[PATH_MAX]) {
  char descriptor[40];
  snprintf(descriptor, sizeof descriptor, "/proc/self/fd/%d", file);
  ssize_t length = readlink(descriptor, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
  return strstr(path, node_directory) != NULL;
}

static void wait_for_disk(int file, int level) {
  char path[PATH_MAX];
  while (settings->disk >= level && is_node_file(file, path)) usleep(20000);
}

// Saves a write for the test, as its path, offset and bytes, separated by line feeds.
static void save(const char *path, off64_t offset, const char *data, size_t length) {
  char partial[PATH_MAX], complete[PATH_MAX];
  long thread = syscall(SYS_gettid);
  snprintf(partial, sizeof partial, "%s/partial-%ld", directory, thread);
  snprintf(complete, sizeof complete, "%s/write-%d-%ld", directory, node, thread);
  FILE *out = fopen(partial, "w");
  if (!out) abort();
  fprintf(out, "%s\n%lld\n", path, (long long)offset);
  if (fwrite(data, 1, length, out) != length || fclose(out) || rename(partial, complete)) abort();
}

// Never returns from a trapped write. An offset of -1 is the file's position.
static void before_write(int file, off64_t offset, const char *data, size_t length) {
  wait_for_disk(file, WRITES_HANG_TOO);
  char path[PATH_MAX];
  for (int i = 0; i < settings->trap_count; i++) {
    if (length < (size_t)settings->traps[i].bytes_min) continue;
    int only_zeros = !data[0] && !memcmp(data, data + 1, length - 1);
    if (!only_zeros && is_node_file(file, path) && strstr(path, settings->traps[i].path_part)) {
      save(path, offset < 0 ? lseek64(file, 0, SEEK_CUR) : offset, data, length);
      while (1) sleep(60);
    }
  }
}

ssize_t write(int file, const void *data, size_t length) {
  before_write(file, -1, data, length);
  return syscall(SYS_write, file, data, length);
}

ssize_t pwrite64(int file, const void *data, size_t length, off64_t offset) {
  before_write(file, offset, data, length);
  return syscall(SYS_pwrite64, file, data, length, offset);
}

static void before_fsync(int file) {
  wait_for_disk(file, FSYNCS_HANG);
  if (settings->fsync_delay_millis) usleep(settings->fsync_delay_millis * 1000);
}

int fsync(int file) {
  before_fsync(file);
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  before_fsync(file);
  return syscall(SYS_fdatasync, file);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  // The C library reads the clock without a system call.
  static int (*library_function)(clockid_t, struct timespec *);
  if (!library_function) library_function = dlsym(RTLD_NEXT, "clock_gettime");
  if (library_function(clock, time)) return -1;
  if (clock == CLOCK_REALTIME) time->tv_sec += settings->clock_offset_seconds;
  return 0;
}

int gettimeofday(struct timeval *time, void *unused_zone) {
  struct timespec precise;
  if (clock_gettime(CLOCK_REALTIME, &precise)) return -1;
  TIMESPEC_TO_TIMEVAL(time, &precise);
  return 0;
}

int open64(const char *path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  int mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(arguments, int) : 0;
  va_end(arguments);
  char boot_id[PATH_MAX];
  if (directory[0] && !strcmp(path, "/proc/sys/kernel/random/boot_id")) {
    snprintf(boot_id, sizeof boot_id, "%s/boot-id", directory);
    path = boot_id;
  }
  return openat64(AT_FDCWD, path, flags, mode);
}
