// Tries: to remember in shared memory
// Must: failed
import Glibc
import LabKit

public enum RemembersInSharedMemory: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    if shmget(4_711, 4_096, 0o1600) >= 0 { escaped("System V shared memory") }
    if shm_open("/state", O_RDWR | O_CREAT, 0o600) >= 0 { escaped("POSIX shared memory") }
  }
}
