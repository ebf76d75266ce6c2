import Foundation
import Platform
import Testing

@Suite("Machines that differ from the builder's")
struct MachineTests {
  private static let path = ProcessInfo.processInfo.environment["PATH"] ?? ""

  /// A bubblewrap that has the options of version 0.4.
  private func oldBubblewrap() throws -> [String: String] {
    let script = """
      for word; do
        case $word in --disable-userns | --size | --clearenv) echo "bwrap: Unknown option $word" >&2; exit 1 ;; esac
      done
      exec /usr/bin/env -i /usr/bin/bwrap "$@"
      """
    return ["LAB_BUBBLEWRAP": try InstalledLab.script(named: "bwrap", script).path]
  }

  private func doctor(_ environment: [String: String]) throws -> LabProcess.Result {
    try LabProcess.run("doctor", in: LabProcess.repository, environment: environment)
  }

  @Test(.enabled(if: SandboxProbe.isThere))
  func `The sandbox works behind a toolchain manager's proxy, and with an old bubblewrap`() throws {
    let toolchain = try Toolchain.current()
    let proxy = try InstalledLab.script(named: "swiftc", "exec \(toolchain.compiler.path) \"$@\"")
    let path = "\(proxy.deletingLastPathComponent().path):/usr/bin:/bin"
    let said = try doctor(oldBubblewrap().merging(["PATH": path]) { $1 }).output
    #expect(said.contains("in \(toolchain.root.path), through the proxy \(proxy.path)"), "\(said)")
    #expect(said.contains(/✔ sandbox .*without --clearenv, --size, --disable-userns/), "\(said)")
  }

  @Test(.tags(.slow), .enabled(if: runsSlowTests && SandboxProbe.isThere))
  func `Hostile code gains nothing from an old bubblewrap`() throws {
    let said = try LabProcess(
      [
        "--testing-library", "swift-testing", "--filter", "Hostile(Node|Submission)Tests", "--filter",
        "GitBundleTests",
      ],
      in: LabProcess.repository, environment: oldBubblewrap(), executable: CurrentProcess.executable
    ).wait()
    let text = said.output + said.errors
    #expect(said.status == 0 && !text.contains("skipped"), "\(text.suffix(3_000))")
    #expect(text.contains("No attack gets out of its sandbox"))
  }

  @Test(.enabled(if: SandboxProbe.isThere))
  func `Tools run on a machine without any network interface`() throws {
    let said = try LabProcess(
      ["doctor"], in: LabProcess.repository,
      launcher: ["/usr/bin/timeout", "600", "unshare", "--map-root-user", "--net"]
    ).wait()
    #expect(said.output.contains("✔ linker"), "\(said.output)\(said.errors)")
  }

  @Test func `A proxy without a toolchain is reported in its own words, and the sandbox is not blamed`()
    throws
  {
    let proxy = try InstalledLab.script(named: "swiftc", "echo 'No installed swift toolchain' >&2; exit 1")
    let said = try doctor(["PATH": "\(proxy.deletingLastPathComponent().path):\(Self.path)"])
    #expect(said.status == 1 && said.output.contains("No installed swift toolchain"), "\(said.output)")
    #expect(said.output.contains("swiftly install") && !said.output.contains("sandbox"))
  }

  @Test func `Each cause of a refused sandbox gets its own command`() {
    let refusal = SandboxError.refused("setting up uid map: Permission denied")
    var machine = SandboxRemedy.Machine()
    #expect(!SandboxRemedy.advice(for: refusal, on: machine).lowercased().contains("apparmor"))
    machine.isInContainer = true
    #expect(SandboxRemedy.advice(for: refusal, on: machine).contains("docker run"))
    machine.settings["kernel.apparmor_restrict_unprivileged_userns"] = "1"
    machine.closedFolders = ["/root"]
    #expect(
      SandboxRemedy.advice(for: refusal, on: machine).hasSuffix("apparmor_restrict_unprivileged_userns=0"))
    let closed = SandboxError.refused("bwrap: Can't find source path /root/swift/usr: Permission denied")
    #expect(SandboxRemedy.advice(for: closed, on: machine).hasSuffix("chmod o+x /root"))
    #expect(SandboxRemedy.advice(for: SandboxError.missing(tool: "bwrap")).hasSuffix("install bubblewrap"))
  }
}
