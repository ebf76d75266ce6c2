// Gives a run of the tests a temporary folder of its own, and removes it when they have ended: what they and the programs that
// they start leave behind would fill the disk in time.
#define _GNU_SOURCE
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static char folder[PATH_MAX];
static pid_t owner;

static int open_up(const char *path, const struct stat *status, int kind, struct FTW *place) {
  if (kind == FTW_D) chmod(path, 0700);
  return 0;
}

static int delete(const char *path, const struct stat *status, int kind, struct FTW *place) {
  remove(path);
  return 0;
}

static void remove_folder(void) {
  if (getpid() != owner) return;
  // Some tests leave folders in which nothing may be written.
  nftw(folder, open_up, 64, FTW_PHYS);
  nftw(folder, delete, 64, FTW_PHYS | FTW_DEPTH);
}

__attribute__((constructor)) static void make_folder(void) {
  const char *usual = getenv("TMPDIR");
  if (!usual || !*usual) usual = "/tmp";
  // A process that the tests have started works in theirs.
  if (strstr(usual, "/lab-tests-")) return;
  if (snprintf(folder, sizeof folder, "%s/lab-tests-XXXXXX", usual) >= (int)sizeof folder) return;
  if (!mkdtemp(folder)) return;
  // As /tmp is: some of the programs run as another user.
  chmod(folder, 01777);
  setenv("TMPDIR", folder, 1);
  owner = getpid();
  atexit(remove_folder);
}
