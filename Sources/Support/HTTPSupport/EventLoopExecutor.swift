import NIOCore

/// Runs tasks on an event loop, beside the connection that they serve: an answer waits for nobody who keeps the usual threads
/// busy, and changes threads less often.
package final class EventLoopExecutor: TaskExecutor {
  private let loop: any EventLoop

  package init(_ loop: any EventLoop) { self.loop = loop }

  package func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    loop.execute { [self] in job.runSynchronously(on: asUnownedTaskExecutor()) }
  }
}
