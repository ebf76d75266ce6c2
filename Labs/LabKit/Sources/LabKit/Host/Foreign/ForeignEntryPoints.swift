// The C interface of LabKit as a shared library. Swift code has no use for it. `lab read languages` specifies it.

/// Registers the foreign runtime's two buffers, of `capacity` bytes each, and its callback.
@_cdecl("lab_connect") @_spi(Foreign)
public func connectForeignRuntime(
  _ request: UnsafeMutablePointer<Int>, _ result: UnsafeRawPointer, _ capacity: Int,
  _ callback: @escaping @convention(c) () -> Int
) {
  ForeignRuntime.current = ForeignRuntime(
    request: request, result: result, capacity: capacity, callback: callback)
}

/// Serves `lab` with the programs that are named, separated by spaces. It never returns.
@_cdecl("lab_serve") @_spi(Foreign)
public func serveForeignPrograms(_ names: UnsafePointer<CChar>) {
  let programs = String(cString: names).split(separator: " ").map { NodeProgram.foreign(named: String($0)) }
  if ForkServer.isAsked { try? ForeignRuntime.warmUp() }
  NodeHost.run(
    programs.flatMap { $0.name == ProjectManifest.program ? $0.asProject(ForeignProjectCode.init) : [$0] })
}

/// Prints UTF-8 text where `lab` looks for a node's prints.
@_cdecl("lab_print") @_spi(Foreign)
public func printForeignText(_ text: UnsafePointer<UInt8>, _ count: Int) {
  print(String(decoding: UnsafeBufferPointer(start: text, count: count), as: UTF8.self), terminator: "")
}

/// Creates a world of 1 to 64 nodes for a test that runs without `lab`. The first are those that the program is provided with.
@_cdecl("lab_open_world") @_spi(Foreign)
public func openForeignWorld(_ seed: UInt64, _ nodes: Int, _ members: Int, _ program: UnsafePointer<CChar>)
  -> UnsafeMutableRawPointer
{
  let world = ForeignWorld(
    of: .foreign(named: String(cString: program)), seed: seed, nodes: nodes, members: members)
  return Unmanaged.passRetained(world).toOpaque()
}

/// Performs encoded commands, and advances to a time. Returns why it stopped, as in a batch, or -1 for an invalid command.
@_cdecl("lab_advance_world") @_spi(Foreign)
public func advanceForeignWorld(
  _ handle: UnsafeRawPointer, _ commands: UnsafePointer<UInt8>, _ count: Int, _ time: Int
) -> Int {
  let world = Unmanaged<ForeignWorld>.fromOpaque(handle).takeUnretainedValue()
  let end = try? world.advance(after: Array(UnsafeBufferPointer(start: commands, count: count)), until: time)
  return end.map { Int($0.rawValue) } ?? -1
}

/// Frees a world.
@_cdecl("lab_close_world") @_spi(Foreign)
public func closeForeignWorld(_ handle: UnsafeRawPointer) {
  Unmanaged<ForeignWorld>.fromOpaque(handle).release()
}
