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

/// The columns that a Unicode scalar takes on a terminal, whatever the user's locale is; -1 if it is not printable.
int lab_columns(unsigned scalar);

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

/// What runs in a sandbox.
typedef enum {
  /// A compiled node.
  lab_profile_node,
  /// A node whose interpreter also lists folders, to find its modules.
  lab_profile_interpreter,
  /// The bridge with its child, whose runtime has threads.
  lab_profile_bridge,
  /// A compiler.
  lab_profile_build,
} lab_profile;

/// A program for the kernel that decides which system calls a sandbox may make, as an open file that other programs do not
/// inherit. Returns -1 with errno where there is none for this processor.
int lab_system_call_filter(lab_profile profile);

/// In a sandbox, lets this process start only threads from now on. Returns 0, or -1 with errno.
int lab_forbid_processes(void);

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

/// The bridge's child, and the bridge's ends of its pipes.
typedef struct {
  int process, input, output, errors;
  /// When it is closed, the kernel kills the child and all that it has started.
  int lifeline;
} lab_node;

/// What a wait for the child has found.
typedef struct {
  int has_output, has_errors, has_timed_out;
} lab_node_readiness;

/// Sets up the bridge's signals and descriptors, before its first child.
void lab_prepare_bridge(void);

/// Starts a program. With `is_confined`, it may start no process. Returns 0, or -1 with errno.
int lab_start_node(const char *program, int is_confined, lab_node *node);

/// Waits until the child has written something, or with `is_sending`, until it can take more input.
lab_node_readiness lab_wait_for_node(const lab_node *node, int is_sending, int milliseconds);

/// Stops reading the child's standard error, which it has closed.
void lab_close_node_errors(lab_node *node);

/// Whether the child has ended, and if so, the code that a shell would report.
int lab_has_node_ended(lab_node *node, int *code);

/// Kills the child, waits for its end, and closes its pipes.
void lab_end_node(lab_node *node);

/// Writes to standard output's stream, which tells the engine that the program has printed.
void lab_print_bytes(const void *bytes, long count);
