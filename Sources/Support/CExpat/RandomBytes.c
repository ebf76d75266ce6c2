#include <errno.h>
#include <stdlib.h>
#include <sys/random.h>

// Debian's static Expat salts its hash tables with this function. Taking it from glibc would make
// lab need glibc 2.36, which Ubuntu 22.04 does not have.
__attribute__((visibility("hidden"))) void arc4random_buf(void *buffer, size_t size) {
  for (size_t filled = 0; filled < size;) {
    ssize_t count = getrandom((char *)buffer + filled, size - filled, 0);
    if (count < 0 && errno != EINTR) abort();
    if (count > 0) filled += (size_t)count;
  }
}
