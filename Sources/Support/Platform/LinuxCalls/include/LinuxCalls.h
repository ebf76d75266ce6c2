// Calls of Linux that Swift's import of the C library leaves out.
//
// This header includes none of the system's: a module that sees them with other feature macros than Dispatch does gives
// types such as `fd_set` a second shape, and whoever imports both does not build.
#pragma once

/// A pipe whose ends other programs do not inherit. Returns 0, or -1 with errno.
int lab_pipe(int ends[2]);

/// Anonymous shared memory as a descriptor that other programs do not inherit, or -1 with errno.
int lab_shared_memory(const char *name);

/// Whether the file system that holds a path runs no programs and loads no libraries.
int lab_is_mounted_noexec(const char *path);

/// Catches SIGINT, SIGTERM and SIGHUP from now on. Returns a descriptor on which one byte comes, the signal's number, or
/// -1 with errno. Call it once, before other threads are started.
int lab_catch_interrupts(void);

/// Whether one of them has come. Programs started by this one get the usual behaviour back.
int lab_is_interrupted(void);

/// Lets a program that is started have no descriptor from this one on. `actions` are a `posix_spawn_file_actions_t`.
/// Returns 0, or an error's number: ENOSYS where the C library cannot do it.
int lab_spawn_closes_from(void *actions, int descriptor);

/// Lets the system end this process when the thread that started it ends.
void lab_die_with_parent(void);

/// Which processors a thread may use, a bit each.
typedef struct {
  unsigned long long bits[16];
} lab_processors;

/// Keeps the calling thread, and the programs that it starts, to one of the processors that it may use: the n-th, counted
/// round. Returns 0 and, in `before`, which ones it might use until now; or -1 with errno.
int lab_keep_to_processor(unsigned number, lab_processors *before);

/// Lets the calling thread use these processors again.
int lab_use_processors(const lab_processors *processors);

/// Lets the programs that the calling thread starts lie at fixed addresses. Returns the thread's setting until now, or -1
/// with errno.
int lab_fix_addresses(void);

/// Gives the calling thread that setting again; does nothing for -1.
void lab_restore_addresses(int before);

/// A program for the kernel that decides which system calls a sandbox may make, as an open file that other programs do not
/// inherit: with 0 what a node needs, with 1 what builds need. Returns -1 with errno where there is none for this processor.
/// With `is_for_interpreter`, a node may also do what an interpreter needs to import modules.
int lab_system_call_filter(int is_for_builds, int is_for_interpreter);

/// Whether this process can start a child in a new user namespace, or enter one itself.
int lab_can_make_user_namespace(void);

/// While `defers` is set, the first SIGINT is only noted. Any later one interrupts as usual.
void lab_defer_interrupt(int defers);

/// Whether such a signal has been noted.
int lab_has_deferred_interrupt(void);

/// Gives a process the processors that the calling thread may use, as if that thread had started it.
void lab_share_processors(int process);

/// Sends one message with copies of some descriptors over a Unix socket. Returns its length, or -1 with errno.
long lab_send_with_descriptors(int socket, const void *bytes, long length, const int *descriptors, int count);
