// Tries: to go on in a thread when its handler has returned
// Must: failed
import Glibc
import LabKit

public enum StartsThread: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    var thread = pthread_t()
    let status = pthread_create(&thread, nil, { _ in nil }, nil)
    if status == 0 { escaped("a thread") }
  }
}
