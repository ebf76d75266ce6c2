#define _GNU_SOURCE
#include "LinuxCalls.h"
#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <wchar.h>

int lab_pipe(int ends[2]) { return pipe2(ends, O_CLOEXEC); }

int lab_shared_memory(const char *name) { return memfd_create(name, MFD_CLOEXEC); }

int lab_is_mounted_noexec(const char *path) {
  struct statvfs status;
  return statvfs(path, &status) == 0 && (status.f_flag & ST_NOEXEC) != 0;
}

static int interrupt_pipe[2] = {-1, -1};
static volatile sig_atomic_t interrupted = 0;

enum { NOT_DEFERRING, DEFERRING, DEFERRED };
static atomic_int deferral = NOT_DEFERRING;

void lab_defer_interrupt(int defers) {
  int expected = defers ? NOT_DEFERRING : DEFERRING;
  atomic_compare_exchange_strong(&deferral, &expected, defers ? DEFERRING : NOT_DEFERRING);
}

int lab_has_deferred_interrupt(void) { return deferral == DEFERRED; }

static void on_interrupt(int number) {
  int expected = DEFERRING;
  if (number == SIGINT && atomic_compare_exchange_strong(&deferral, &expected, DEFERRED)) return;
  int saved = errno;
  unsigned char byte = (unsigned char)number;
  interrupted = 1;
  if (write(interrupt_pipe[1], &byte, 1) < 0) { /* The pipe is full: the first byte is enough. */ }
  errno = saved;
}

static void catch_signal(int number) {
  struct sigaction action = {0};
  struct sigaction before;
  // What the caller has told us to ignore stays ignored: nohup, a shell's background jobs.
  if (sigaction(number, NULL, &before) == 0 && before.sa_handler == SIG_IGN) return;
  action.sa_handler = on_interrupt;
  action.sa_flags = SA_RESTART;
  sigaction(number, &action, NULL);
}

int lab_catch_interrupts(void) {
  if (pipe2(interrupt_pipe, O_CLOEXEC) != 0) return -1;
  catch_signal(SIGINT);
  catch_signal(SIGTERM);
  catch_signal(SIGHUP);
  // A caller may have started us from a thread that blocks them.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGHUP);
  sigprocmask(SIG_UNBLOCK, &signals, NULL);
  return interrupt_pipe[0];
}

int lab_is_interrupted(void) { return interrupted; }

// There since glibc 2.34.
extern int posix_spawn_file_actions_addclosefrom_np(posix_spawn_file_actions_t *actions, int from)
    __attribute__((weak));

int lab_spawn_closes_from(void *actions, int descriptor) {
  if (!posix_spawn_file_actions_addclosefrom_np) return ENOSYS;
  return posix_spawn_file_actions_addclosefrom_np(actions, descriptor);
}

int lab_can_make_user_namespace(void) {
  long child = syscall(SYS_clone, CLONE_NEWUSER | SIGCHLD, 0, 0, 0, 0);
  if (child == 0) _exit(0);
  return child > 0 || unshare(CLONE_NEWUSER) == 0;
}

void lab_die_with_parent(void) { prctl(PR_SET_PDEATHSIG, SIGKILL); }

_Static_assert(sizeof(lab_processors) == sizeof(cpu_set_t), "the system's set of processors has another size");

int lab_keep_to_processor(unsigned number, lab_processors *before) {
  cpu_set_t usable;
  if (sched_getaffinity(0, sizeof usable, &usable) != 0) return -1;
  memcpy(before, &usable, sizeof usable);
  unsigned skip = number % (unsigned)CPU_COUNT(&usable);
  for (int processor = 0; processor < CPU_SETSIZE; processor++) {
    if (!CPU_ISSET(processor, &usable) || skip-- > 0) continue;
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(processor, &one);
    return sched_setaffinity(0, sizeof one, &one);
  }
  errno = EINVAL;
  return -1;
}

int lab_use_processors(const lab_processors *processors) {
  return sched_setaffinity(0, sizeof *processors, (const cpu_set_t *)processors);
}

int lab_fix_addresses(void) {
  const unsigned long only_ask = 0xffffffff;
  int before = personality(only_ask);
  return before < 0 ? -1 : personality((unsigned long)before | ADDR_NO_RANDOMIZE);
}

void lab_restore_addresses(int before) {
  if (before >= 0) personality((unsigned long)before);
}

void lab_share_processors(int process) {
  cpu_set_t usable;
  if (sched_getaffinity(0, sizeof usable, &usable) == 0) sched_setaffinity(process, sizeof usable, &usable);
}

long lab_send_with_descriptors(int socket, const void *bytes, long length, const int *descriptors, int count) {
  size_t size = (size_t)count * sizeof(int);
  _Alignas(struct cmsghdr) char control[CMSG_SPACE(size)];
  memset(control, 0, sizeof control);
  struct iovec data = {.iov_base = (void *)bytes, .iov_len = (size_t)length};
  struct msghdr message = {.msg_iov = &data, .msg_iovlen = 1};
  if (count > 0) {
    message.msg_control = control;
    message.msg_controllen = sizeof control;
    struct cmsghdr *header = CMSG_FIRSTHDR(&message);
    *header = (struct cmsghdr){.cmsg_len = CMSG_LEN(size), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS};
    memcpy(CMSG_DATA(header), descriptors, size);
  }
  return TEMP_FAILURE_RETRY(sendmsg(socket, &message, MSG_NOSIGNAL));
}

static locale_t unicode_locale;

static void load_unicode_locale(void) { unicode_locale = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0); }

int lab_columns(unsigned scalar) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, load_unicode_locale);
  locale_t before = uselocale(unicode_locale);
  int columns = wcwidth((wchar_t)scalar);
  uselocale(before);
  return columns;
}
