#define _GNU_SOURCE
#include "LinuxCalls.h"
#include <asm/ioctls.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#if defined(__x86_64__)
#define LAB_AUDIT_ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define LAB_AUDIT_ARCHITECTURE AUDIT_ARCH_AARCH64
#endif

// What the dynamic loader, Swift's runtime and the fork server call. Everything else is refused: sockets, shared memory,
// queues, keys, tracing, and whatever could leave a trace in the kernel that the next process finds.
static const int node_calls[] = {
    SYS_read, SYS_write, SYS_readv, SYS_writev, SYS_pread64, SYS_close, SYS_fstat, SYS_newfstatat, SYS_statx,
    SYS_lseek, SYS_mmap, SYS_mprotect, SYS_munmap, SYS_mremap, SYS_madvise, SYS_brk, SYS_rt_sigaction,
    SYS_rt_sigprocmask, SYS_rt_sigreturn, SYS_sigaltstack, SYS_futex, SYS_sched_yield, SYS_sched_getaffinity,
    SYS_getpid, SYS_getppid, SYS_gettid, SYS_tgkill, SYS_kill, SYS_exit, SYS_exit_group, SYS_clock_gettime,
    SYS_clock_getres, SYS_gettimeofday, SYS_nanosleep, SYS_clock_nanosleep, SYS_getrandom, SYS_uname,
    SYS_faccessat, SYS_openat, SYS_readlinkat, SYS_getcwd, SYS_ppoll, SYS_getuid, SYS_geteuid, SYS_getgid,
    SYS_getegid, SYS_set_tid_address, SYS_set_robust_list, SYS_rseq, SYS_getrusage, SYS_sysinfo,
    SYS_wait4, SYS_execve,
#if defined(__x86_64__)
    SYS_access, SYS_open, SYS_stat, SYS_lstat, SYS_readlink, SYS_poll, SYS_arch_prctl, SYS_getrlimit,
    SYS_setrlimit, SYS_time,
#endif
};

// What the bridge needs for its child, and Go's runtime for its timers. A child's pipes are its own, and end with its boot.
static const int bridge_calls[] = {
    SYS_pipe2, SYS_dup3, SYS_epoll_create1, SYS_epoll_ctl, SYS_epoll_pwait, SYS_eventfd2, SYS_restart_syscall,
#if defined(__x86_64__)
    SYS_dup2,
#endif
};

// Nothing that compiles needs these, and holes in kernels were found behind them.
static const int refused_build_calls[] = {
    SYS_ptrace, SYS_process_vm_readv, SYS_process_vm_writev, SYS_keyctl, SYS_add_key, SYS_request_key, SYS_bpf,
    SYS_perf_event_open, SYS_userfaultfd, SYS_mount, SYS_umount2, SYS_pivot_root, SYS_unshare, SYS_setns,
    SYS_kexec_load, SYS_init_module, SYS_finit_module, SYS_delete_module, SYS_io_uring_setup,
    SYS_io_uring_enter, SYS_io_uring_register, SYS_open_by_handle_at, SYS_name_to_handle_at, SYS_socket,
    SYS_reboot, SYS_swapon, SYS_swapoff, SYS_quotactl,
};

#define COUNT(list) (sizeof(list) / sizeof(list)[0])
#define DATA(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define REFUSE BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM)

struct program {
  struct sock_filter steps[256];
  size_t count;
};

static void add(struct program *program, struct sock_filter step) { program->steps[program->count++] = step; }

/// Goes on behind the next `skipped` steps unless the loaded value is this one.
static void unless_equal(struct program *program, unsigned value, unsigned char skipped) {
  add(program, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, skipped));
}

/// Allows a call where the lower half of an argument is one of the values, and refuses it otherwise.
static void allow_where(struct program *program, int call, size_t argument, const unsigned *values, size_t count) {
  unless_equal(program, (unsigned)call, (unsigned char)(2 + 2 * count));
  add(program, (struct sock_filter)BPF_STMT(
                   BPF_LD | BPF_W | BPF_ABS,
                   (unsigned)(offsetof(struct seccomp_data, args) + argument * sizeof(unsigned long long))));
  for (size_t index = 0; index < count; index++) {
    unless_equal(program, values[index], 1);
    add(program, (struct sock_filter)ALLOW);
  }
  add(program, (struct sock_filter)REFUSE);
}

/// Allows `clone` except into a new user namespace, which grants the rights to make all other kinds. Bubblewrap before 0.8
/// cannot forbid that itself.
static void refuse_new_namespaces(struct program *program) {
  unless_equal(program, SYS_clone, 4);
  add(program, (struct sock_filter)DATA(args));
  add(program, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_NEWUSER, 0, 1));
  add(program, (struct sock_filter)REFUSE);
  add(program, (struct sock_filter)ALLOW);
  // A filter cannot see the flags of `clone3`. The C library falls back to `clone` where it is missing.
  unless_equal(program, SYS_clone3, 1);
  add(program, (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS));
}

static void allow_all(struct program *program, const int *calls, size_t count) {
  for (size_t index = 0; index < count; index++) {
    unless_equal(program, (unsigned)calls[index], 1);
    add(program, (struct sock_filter)ALLOW);
  }
}

// The sandbox's own filter has already refused other architectures, and every other call that makes a process.
int lab_forbid_processes(void) {
  struct program program = {.count = 0};
  add(&program, (struct sock_filter)DATA(nr));
  unless_equal(&program, SYS_clone, 3);
  add(&program, (struct sock_filter)DATA(args));
  add(&program, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_THREAD, 1, 0));
  add(&program, (struct sock_filter)REFUSE);
  add(&program, (struct sock_filter)ALLOW);
  struct sock_fprog filter = {.len = (unsigned short)program.count, .filter = program.steps};
  return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter);
}

int lab_system_call_filter(lab_profile profile) {
#ifndef LAB_AUDIT_ARCHITECTURE
  errno = ENOSYS;
  return -1;
#else
  struct program program = {.count = 0};
  add(&program, (struct sock_filter)DATA(arch));
  unless_equal(&program, LAB_AUDIT_ARCHITECTURE, 1);
  add(&program, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JA, 1, 0, 0));
  add(&program, (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS));
  add(&program, (struct sock_filter)DATA(nr));
#if defined(__x86_64__)
  // The numbers of the 32-bit interface on top of this one.
  add(&program, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, 0x40000000, 0, 1));
  add(&program, (struct sock_filter)REFUSE);
#endif
  refuse_new_namespaces(&program);
  if (profile == lab_profile_build) {
    for (size_t index = 0; index < COUNT(refused_build_calls); index++) {
      unless_equal(&program, (unsigned)refused_build_calls[index], 1);
      add(&program, (struct sock_filter)REFUSE);
    }
    add(&program, (struct sock_filter)ALLOW);
  } else {
    allow_all(&program, node_calls, COUNT(node_calls));
    const int interpreter_calls[] = {SYS_getdents64};
    if (profile == lab_profile_interpreter) allow_all(&program, interpreter_calls, COUNT(interpreter_calls));
    if (profile == lab_profile_bridge) {
      allow_all(&program, bridge_calls, COUNT(bridge_calls));
      const unsigned filter_calls[] = {PR_SET_SECCOMP};
      allow_where(&program, SYS_prctl, 0, filter_calls, COUNT(filter_calls));
    }
    // A pipe's size and flags belong to all who hold it, the processes of later boots among them. So only a bridge, whose
    // child has pipes of its own, gets the last of these.
    const unsigned descriptor_calls[] = {F_DUPFD, F_DUPFD_CLOEXEC, F_GETFD, F_SETFD, F_GETFL, F_SETFL};
    size_t descriptor_count = COUNT(descriptor_calls) - (profile == lab_profile_bridge ? 0 : 1);
    allow_where(&program, SYS_fcntl, 1, descriptor_calls, descriptor_count);
    const unsigned terminal_calls[] = {TCGETS};
    allow_where(&program, SYS_ioctl, 1, terminal_calls, COUNT(terminal_calls));
    // Limits of another process would be inherited by those that it starts.
    const unsigned itself[] = {0};
    allow_where(&program, SYS_prlimit64, 0, itself, 1);
    add(&program, (struct sock_filter)REFUSE);
  }
  int file = memfd_create("lab-filter", MFD_CLOEXEC);
  if (file < 0) return -1;
  size_t size = program.count * sizeof program.steps[0];
  if (write(file, program.steps, size) != (ssize_t)size || lseek(file, 0, SEEK_SET) != 0) {
    close(file);
    return -1;
  }
  return file;
#endif
}
