import Glibc

/// Lets the programs that `body` starts receive an abort, as those of `lab`'s main thread do. Test threads block all signals,
/// and a program inherits that.
func withAbortUnblocked<Result>(_ body: () throws -> Result) rethrows -> Result {
  var (abort, before) = (sigset_t(), sigset_t())
  sigemptyset(&abort)
  sigaddset(&abort, SIGABRT)
  pthread_sigmask(SIG_UNBLOCK, &abort, &before)
  defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
  return try body()
}
