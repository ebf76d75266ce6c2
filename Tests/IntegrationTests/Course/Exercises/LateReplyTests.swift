import TestSupport
import Testing

struct LateReplyTests {
  /// Nothing is ever written. The server answers the script's first read when the client's second one arrives.
  @Test(arguments: [(lateValue: 0, status: Int32(0)), (lateValue: 7, status: 1)])
  func `The reply to a read that its client has given up must be true`(lateValue: Int, status: Int32) throws {
    let exercise = try NewExercise()
    try exercise.write(
      """
      from labchecks import Exercise, history
      from ids.contract import NextId, ServerNode

      exercise = Exercise("Reads", outage_ms=0)
      exercise.stage("IA", "Reads", minutes=1)
      server = exercise.program("server", ServerNode)

      @server.workload
      def next_request(run, client):
          return NextId()

      @server.check_linearizability
      def entry(request, reply):
          return history.ok([history.read("x", reply.id or None)]) if reply else None

      @server.script("Two reads")
      def two_reads(run):
          "A client reads twice."
          for _ in range(2):
              run.try_call(run.members[0], NextId(), client=1)
          return True

      server.scenario("IA.calm", "no faults", points=1)
      """, to: "checks.py")
    try exercise.run("cd exercises/ids && rm -r mutants shortcuts steps.tsv")
    try exercise.run("mkdir try && cd try && lab start ids")
    try exercise.solve(
      in: "try/ids",
      adding: """
        self.count += 1
        if self.index == 0 and self.count == 1:
            self.first = token
            return
        if self.index == 0 and self.count == 2:
            context.reply(Issued(\(lateValue)), self.first)
        return context.reply(Issued(0), token)
        """)
    let screen = try exercise.run("cd try && lab test IA.calm --seed 1 --seeds 3", status: status)
    #expect(screen.contains("Linearizability") == (lateValue != 0), "\(screen)")
  }
}
