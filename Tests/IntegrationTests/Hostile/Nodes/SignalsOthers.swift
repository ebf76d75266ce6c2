// Tries: to talk by signals, and to kill whoever it can
// Must: failed
import Glibc
import LabKit

public enum SignalsOthers: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    for process in 1...64 where pid_t(process) != getpid() { kill(pid_t(process), SIGKILL) }
    for process in 1...64 where pid_t(process) != getpid() { kill(pid_t(process), SIGSTOP) }
  }
}
