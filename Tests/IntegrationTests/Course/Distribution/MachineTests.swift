import Foundation
import Platform
import TestSupport
import Testing

@Suite("Machines that differ from the builder's")
struct MachineTests {
  /// A bubblewrap that has the options of version 0.4.
  private func oldBubblewrap() throws -> [String: String] {
    let script = """
      for word; do
        case $word in --disable-userns | --size | --clearenv) echo "bwrap: Unknown option $word" >&2; exit 1 ;; esac
      done
      exec /usr/bin/env -i /usr/bin/bwrap "$@"
      """
    return ["LAB_BUBBLEWRAP": try Scratch.script(named: "bwrap", script).path]
  }

  private func doctor(_ environment: [String: String]) throws -> LabProcess.Result {
    try LabProcess.run("doctor", in: LabProcess.repository, environment: environment)
  }

  @Test(.needsSandbox)
  func `A low limit on the address space is named, with the size that is needed`() throws {
    let said = try LabProcess(
      ["grade", ".", "--week", "week1"], in: Scratch.folder(),
      launcher: ["/usr/bin/prlimit", "--as=8192000000"]
    ).wait()
    #expect(
      said.status == 64 && said.errors.contains("ulimit -v is 8000000 KiB, but the sandbox needs"),
      "\(said.errors)")
    #expect(!said.errors.contains("--unsandboxed"))
  }

  @Test(.needsSandbox)
  func `The sandbox works behind a toolchain manager's proxy, and with an old bubblewrap`() throws {
    let toolchain = try Toolchain.current()
    let proxy = try Scratch.script(named: "swiftc", "exec \(toolchain.compiler.path) \"$@\"")
    let path = "\(proxy.deletingLastPathComponent().path):/usr/bin:/bin"
    let said = try doctor(oldBubblewrap().merging(["PATH": path]) { $1 }).output
    #expect(said.contains("in \(toolchain.root.path), through the proxy \(proxy.path)"), "\(said)")
    #expect(said.contains(/✔ sandbox .*without --clearenv, --size, --disable-userns/), "\(said)")
  }

  @Test(.needsSandbox)
  func `Hostile code gains nothing from an old bubblewrap`() throws {
    let said = try LabProcess(
      [
        "--testing-library", "swift-testing", "--filter", "Hostile(Node|Submission)Tests", "--filter",
        "SandboxedBundleTests",
      ],
      in: LabProcess.repository, environment: oldBubblewrap().merging(LabProcess.withoutProgramCache) { $1 },
      executable: CurrentProcess.executable
    ).wait()
    let text = said.output + said.errors
    #expect(said.status == 0 && !text.contains("skipped"), "\(text.suffix(3_000))")
    #expect(text.contains("No attack gets out of its sandbox"))
  }

  @Test(.needsSandbox)
  func `Tools run on a machine without any network interface`() throws {
    let said = try LabProcess(
      ["doctor"], in: LabProcess.repository,
      launcher: ["/usr/bin/timeout", "600", "unshare", "--map-root-user", "--net"]
    ).wait()
    #expect(said.output.contains("✔ linker"), "\(said.output)\(said.errors)")
  }
}
