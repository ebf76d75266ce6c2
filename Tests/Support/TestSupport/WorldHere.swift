import LabKit
import Runner

/// A world in this process, driven as `lab` drives one that is in another.
package final class WorldHere<Message: NodeMessage>: SimulatedWorld {
  private let world: World<Message>

  package init(_ world: World<Message>) { self.world = world }

  package func run(
    _ commands: [WorldCommand], until timeMicroseconds: Int, stopsOnReply: Bool, stepMicroseconds: Int,
    consume: ([UInt8]) throws -> Void
  ) throws -> Advance {
    for command in commands { try world.perform(command) }
    let reason = try world.advance(
      until: timeMicroseconds, stopsOnReply: stopsOnReply, step: stepMicroseconds)
    try consume(world.takeTrace())
    return Advance(reason: reason, nowMicroseconds: world.now, calls: world.calls, hit: world.hit)
  }
}
