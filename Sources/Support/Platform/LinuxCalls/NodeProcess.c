// The bridge's child: a student's program that speaks JSON lines.
#define _GNU_SOURCE
#include "LinuxCalls.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { INPUT, OUTPUT, ERRORS, LIFELINE, PIPE_COUNT };
// Before Linux 5.14, the limit counts the user's threads in all sandboxes together.
enum { MAX_THREADS = 4096 };

static volatile pid_t running_node = 0;

static void forward_signal(int number) {
  // In a sandbox, the node has no process group of its own.
  if (running_node > 0 && kill(-running_node, number) != 0) kill(running_node, number);
}

void lab_prepare_bridge(void) {
  // The node must not reach lab's pipes, or the page that it shares with the bridge.
  for (int descriptor = 3; descriptor < 256; descriptor++) fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  // On Ctrl-C, lab ends the bridge. Ending first would look like a crash.
  signal(SIGINT, SIG_IGN);
  signal(SIGPIPE, SIG_IGN);
  // lab sends SIGABRT to see where a slow handler is.
  signal(SIGABRT, forward_signal);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);
  setenv("LAB_NODE", "1", 1);
}

/// Has the kernel kill this process and all that it starts when the bridge ends, even by SIGKILL.
/// In a sandbox these calls are refused, and the end of its process namespace does the same.
static void tie_to_bridge(int lifeline) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (setpgid(0, 0) != 0) return;
  fcntl(lifeline, F_SETOWN, -getpid());
  fcntl(lifeline, F_SETSIG, SIGKILL);
  fcntl(lifeline, F_SETFL, O_ASYNC);
  fcntl(lifeline, F_SETFD, 0);
}

static int confine(void) {
  struct rlimit threads;
  if (getrlimit(RLIMIT_NPROC, &threads) != 0) return -1;
  if (threads.rlim_cur > MAX_THREADS) threads.rlim_cur = MAX_THREADS;
  threads.rlim_max = threads.rlim_cur;
  return setrlimit(RLIMIT_NPROC, &threads) != 0 ? -1 : lab_forbid_processes();
}

static _Noreturn void become_node(const char *program, int is_confined, int pipes[PIPE_COUNT][2]) {
  tie_to_bridge(pipes[LIFELINE][0]);
  dup2(pipes[INPUT][0], STDIN_FILENO);
  dup2(pipes[OUTPUT][1], STDOUT_FILENO);
  dup2(pipes[ERRORS][1], STDERR_FILENO);
  signal(SIGPIPE, SIG_DFL);
  if (!is_confined || confine() == 0) execl(program, program, (char *)NULL);
  perror(program);
  _exit(127);
}

int lab_start_node(const char *program, int is_confined, lab_node *node) {
  *node = (lab_node){.input = -1, .output = -1, .errors = -1, .lifeline = -1};
  int pipes[PIPE_COUNT][2];
  for (int index = 0; index < PIPE_COUNT; index++) {
    if (pipe2(pipes[index], O_CLOEXEC) != 0) return -1;
  }
  pid_t process = fork();
  if (process == 0) become_node(program, is_confined, pipes);
  if (process < 0) return -1;
  running_node = process;
  *node = (lab_node){process, pipes[INPUT][1], pipes[OUTPUT][0], pipes[ERRORS][0], pipes[LIFELINE][1]};
  close(pipes[INPUT][0]);
  close(pipes[OUTPUT][1]);
  close(pipes[ERRORS][1]);
  close(pipes[LIFELINE][0]);
  fcntl(node->input, F_SETFL, O_NONBLOCK);
  fcntl(node->errors, F_SETFL, O_NONBLOCK);
  return 0;
}

lab_node_readiness lab_wait_for_node(const lab_node *node, int is_sending, int milliseconds) {
  struct pollfd polled[] = {{node->output, POLLIN, 0}, {node->errors, POLLIN, 0}, {node->input, POLLOUT, 0}};
  int count = poll(polled, is_sending ? 3 : 2, milliseconds);
  return (lab_node_readiness){polled[0].revents != 0, polled[1].revents != 0, count == 0};
}

void lab_close_node_errors(lab_node *node) {
  close(node->errors);
  node->errors = -1;
}

int lab_has_node_ended(lab_node *node, int *code) {
  int status;
  if (waitpid(node->process, &status, WNOHANG) != node->process) return 0;
  running_node = node->process = 0;
  *code = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  return 1;
}

void lab_end_node(lab_node *node) {
  running_node = 0;
  close(node->lifeline);
  if (node->process > 0) {
    kill(node->process, SIGKILL);
    TEMP_FAILURE_RETRY(waitpid(node->process, NULL, 0));
  }
  close(node->input);
  close(node->output);
  close(node->errors);
}

void lab_print_bytes(const void *bytes, long count) {
  fwrite(bytes, 1, (size_t)count, stdout);
  fflush(stdout);
}
