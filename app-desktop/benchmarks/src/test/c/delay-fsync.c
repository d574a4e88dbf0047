// Usage: delay-fsync MILLISECONDS COMMAND [ARGUMENT...]
//
// Becomes COMMAND, in which every fsync, fdatasync and msync first waits for the given time. A seccomp filter reports the
// calls to a background process. Unlike a preloaded library, the filter also applies to programs that bypass the C
// library, as nats-server does, and every descendant of COMMAND inherits it. Needs Linux 5.19.
#define _GNU_SOURCE
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

// How many calls can wait at the same time.
enum { THREADS = 64 };

static struct timespec delay;
static int listener;

static void fail(const char *operation) {
  perror(operation);
  _exit(1);
}

static int install_filter(void) {
  struct sock_filter rules[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 3, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 2, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_msync, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog program = {.len = sizeof rules / sizeof *rules, .filter = rules};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)) return -1;
  // Without WAIT_KILLABLE_RECV, each signal of Go's scheduler would restart the delay.
  int flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program);
}

static void *delay_calls(void *unused) {
  for (;;) {
    struct seccomp_notif call = {0};
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call)) {
      if (errno == EINTR || errno == ENOENT) continue;
      fail("delay-fsync: cannot receive a call");
    }
    nanosleep(&delay, NULL);
    struct seccomp_notif_resp response = {.id = call.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    // ENOENT: the caller was killed meanwhile.
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response) && errno != ENOENT) fail("delay-fsync: cannot resume a call");
  }
  return unused;
}

// Ends with the command, and not on Ctrl-C: servers still fsync while they stop.
static void serve(pid_t command) {
  signal(SIGINT, SIG_IGN);
  signal(SIGTERM, SIG_IGN);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != command) _exit(0);
  prctl(PR_SET_TIMERSLACK, 1);
  for (int i = 1; i < THREADS; i++) {
    pthread_t thread;
    if ((errno = pthread_create(&thread, NULL, delay_calls, NULL))) fail("delay-fsync: cannot start a thread");
  }
  delay_calls(NULL);
}

int main(int argc, char **argv) {
  int millis = argc < 3 ? 0 : atoi(argv[1]);
  if (millis < 1 || millis > 999) {
    fputs("Usage: delay-fsync MILLISECONDS COMMAND [ARGUMENT...], with 1 to 999 milliseconds\n", stderr);
    return 2;
  }
  delay.tv_nsec = millis * 1000000L;
  listener = install_filter();
  if (listener < 0) fail("delay-fsync: cannot install a seccomp filter, which needs Linux 5.19");
  pid_t command = getpid();
  pid_t child = fork();
  if (child < 0) fail("delay-fsync: cannot fork");
  if (child == 0) serve(command);
  execvp(argv[2], argv + 2);
  fail(argv[2]);
}
